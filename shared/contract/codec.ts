/**
 * Frames as bytes, for transports that move bytes: plain MessagePack maps, without the extensions of msgpackr.
 *
 * msgpackr's records (shared structures) are off. Both ends would have to keep the same state for the life of the
 * connection, and their reader compiles code at run time, which the window's content security policy forbids.
 */
import { Packr } from "msgpackr";
import type { ClientFrame, HostFrame } from "./contract.ts";

const packr = new Packr({ useRecords: false });

export function encodeFrame(frame: ClientFrame | HostFrame): Uint8Array<ArrayBuffer> {
  return packr.pack(frame) as Uint8Array<ArrayBuffer>;
}

/** Decodes a frame without checking its content. Returns null when the bytes are not MessagePack. */
export function decodeFrame(bytes: Uint8Array): unknown {
  try {
    return packr.unpack(bytes) as unknown;
  } catch {
    return null;
  }
}

/**
 * The query with which a window asks for lists of events as JSON text within the frames. `JSON.parse` makes them twice
 * as fast, and in less than half of the memory: clocks of many nodes do not become hash tables, and names are shared.
 */
export const jsonEventsQuery = "?events=json";

interface Body {
  readonly events?: unknown;
  readonly eventsJson?: string;
}

function withBody(frame: HostFrame, has: (body: Body) => boolean, change: (body: Body) => Body): HostFrame {
  for (const name of ["result", "payload"]) {
    const body = (frame as Record<string, Body | null | undefined> | null)?.[name];
    if (body != null && has(body)) return { ...frame, [name]: change(body) };
  }
  return frame;
}

export const eventsToJson = (frame: HostFrame): HostFrame =>
  withBody(
    frame,
    ({ events }) => Array.isArray(events),
    ({ events, ...rest }) => ({ ...rest, eventsJson: JSON.stringify(events) }),
  );

export const eventsFromJson = (frame: HostFrame): HostFrame =>
  withBody(
    frame,
    ({ eventsJson }) => eventsJson !== undefined,
    ({ eventsJson, ...rest }) => ({ ...rest, events: JSON.parse(eventsJson!) }),
  );
