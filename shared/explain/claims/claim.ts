/**
 * Claims: the facts about a trace that a sentence of an explanation may rest on. Events are named by their ids.
 *
 * An explainer searches, guesses and uses indexes, so it can be wrong. A claim is plain data, which ./checker.ts tests
 * against the recorded events alone.
 */
import type { Detail, EventType, Json } from "../../events/event.ts";

/**
 * A sort of event. The content of an event is its JSON `body` if it has one, and otherwise its detail. A "receive" and a
 * "lost" also have the content of their "send".
 */
export interface Pattern {
  /** One of these lanes. */
  readonly node?: string | readonly string[] | undefined;
  readonly peer?: string | readonly string[] | undefined;
  readonly type?: EventType | undefined;
  readonly name?: string | readonly string[] | undefined;
  readonly key?: string | undefined;
  readonly request?: string | undefined;
  /** Fields of the detail or the body. An object may have more fields than are named. */
  readonly has?: Detail | undefined;
  /** Values that all occur somewhere in the content. A number also occurs as a key or a text of its digits. */
  readonly mentions?: readonly Json[] | undefined;
  /** Values that occur nowhere in it. */
  readonly lacks?: readonly Json[] | undefined;
}

/** The time between two events, without them. A missing end is that of the recording. */
export interface Span {
  readonly after?: number | undefined;
  readonly before?: number | undefined;
}

/** From the moment of one event until that of another, without a break. */
export interface Lasting {
  readonly at: number;
  readonly until?: number | undefined;
}

/** A chain of messages from one event to another. */
export interface Chain {
  readonly cause: number;
  readonly effect: number;
}

export type Claim =
  /** The event is of this sort: for example a message from a to b that mentions a value. */
  | ({ readonly kind: "is"; readonly event: number } & Pattern)
  /** The network dropped the message of this "send". */
  | { readonly kind: "dropped"; readonly send: number; readonly reason?: string | undefined }
  /** The message arrived, or did not: before an event, or at all. */
  | { readonly kind: "arrived" | "unarrived"; readonly send: number; readonly before?: number | undefined }
  /** The link from one node to the other was blocked. `by` is the lab's "partition" or "link" that blocked it. */
  | ({
      readonly kind: "cut";
      readonly from: string;
      readonly to: string;
      readonly by?: number | undefined;
    } & Lasting)
  | ({ readonly kind: "uncut"; readonly from: string; readonly to: string } & Lasting)
  | ({ readonly kind: "down" | "paused" | "running"; readonly node: string } & Lasting)
  /** The events came in this order of time. */
  | { readonly kind: "order"; readonly events: readonly number[] }
  /** `cause` happened before `effect`, or it did not: no chain of messages leads there. */
  | ({ readonly kind: "reached" | "unreached" } & Chain)
  /** No event of this sort lies in the span. */
  | ({ readonly kind: "none"; readonly of: Pattern } & Span)
  /** At least so many do, and at most so many. */
  | ({ readonly kind: "count"; readonly of: Pattern; readonly least: number; readonly most?: number } & Span);

function namedBy(claim: Claim): readonly (number | undefined)[] {
  switch (claim.kind) {
    case "is":
      return [claim.event];
    case "dropped":
      return [claim.send];
    case "arrived":
    case "unarrived":
      return [claim.send, claim.before];
    case "cut":
      return [claim.by, claim.at, claim.until];
    case "uncut":
    case "down":
    case "paused":
    case "running":
      return [claim.at, claim.until];
    case "order":
      return claim.events;
    case "reached":
    case "unreached":
      return [claim.cause, claim.effect];
    case "none":
    case "count":
      return [claim.after, claim.before];
  }
}

/** The ids of the events that some claims rest on, each once. */
export const eventsOf = (claims: readonly Claim[]): number[] => [
  ...new Set(claims.flatMap(namedBy).filter((id) => id !== undefined)),
];
