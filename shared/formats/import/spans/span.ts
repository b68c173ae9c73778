/**
 * A span, whatever format it was read from. Readers only translate; what a span means is decided in this folder.
 *
 * A file may hold a million spans, so readers share what repeats: one resource object for the spans of a process, and
 * `none` and `noAttributes` for what is empty.
 */
import type { Detail } from "../../../events/event.ts";
import type { FileLocation } from "../problems.ts";

export type SpanKind = "internal" | "server" | "client" | "producer" | "consumer";

/** Ids are in lower-case hexadecimal. */
export interface SpanId {
  readonly trace: string;
  readonly id: string;
}

export interface SpanEvent {
  readonly name: string;
  /** NaN when it is not known. */
  readonly at: number;
  readonly attributes: Detail;
}

export interface Span extends SpanId {
  /** The id of its parent in the same trace. Empty, or all zeros, for a root. */
  readonly parent: string;
  /** Other spans that caused it: OpenTelemetry's links, and Jaeger's further references. */
  readonly links: readonly SpanId[];
  readonly kind: SpanKind;
  readonly name: string;
  /** Milliseconds since 1970 on the clock of its process. A span whose start is NaN is left out, with a note. */
  readonly start: number;
  /** NaN when it is not known. */
  readonly end: number;
  /** Null unless its status is an error. Then the message, which may be empty. */
  readonly error: string | null;
  /** Under the names that the file has. */
  readonly attributes: Detail;
  readonly events: readonly SpanEvent[];
  /** The attributes of its process: `service.name`, Jaeger's process tags, and `ipv4`, `ipv6`, `port` of Zipkin. */
  readonly resource: Detail;
  /** Zipkin's mark on the server's side of a call, which has the id of the client's side. */
  readonly shared: boolean;
  /** Notes about what the file has of the span, or once had, and this does not. */
  readonly omitted?: readonly string[];
  readonly place: FileLocation;
}

export const none: readonly never[] = [];
export const noAttributes: Detail = {};
