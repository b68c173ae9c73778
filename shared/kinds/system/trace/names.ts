/**
 * The events of real servers, with the fields of their `detail`. The lab sees them from outside, so they have no clock.
 *
 * A "send" means that the lab has read bytes from a node, and a "receive" that it has delivered them. Their name is that
 * of the first message in them that is not a heartbeat, or "DATA" without a decoder. Bytes that a cut holds have their
 * "receive" after the heal. They are "lost" only when their connection ends first, or as a datagram.
 */
import type { Json } from "../../../trace/event.ts";

/** @public */
export interface SystemEventDetails {
  /**
   * `messages`: how many it has, when more than one. `held`: a cut or a pause kept it waiting from the start.
   * `chunks`: under load, it stands for this many transfers, of which it was the last.
   */
  send: {
    port: string;
    bytes: number;
    chunks?: number;
    text?: string;
    messages?: number;
    heartbeat?: true;
    held?: true;
  };
  /** On the receiver's lane: the lab has read bytes whose sender it could not find. `first` is the name of a send. */
  "unknown-sender": SystemEventDetails["send"] & { first: string };
  /** Each life of a node begins with it. */
  start: Record<string, never>;
  /** A sample of what the node believes. Recorded when it differs from the last one. Null: it does not answer. */
  role: { role: string | null };
  /** On the lane of the client's location. The op is "get" for "get" and "read", "delete" for "delete", otherwise "put". */
  request: { client: string; f: string; value?: Json };
  /** `servedBy`: the node that the client has dialled, when that is not its location. `size`: of a value that was cut. */
  reply: {
    client: string;
    ok: boolean;
    value?: Json;
    size?: number;
    error?: string;
    definite?: boolean;
    servedBy?: string;
  };
  /** A line of a process's output. It arrives late, so it is never a cause. `note`: the part that `log.show` chose. */
  log: { process: string; text: string; note?: string; more?: number };
  /** `text` is a sentence that says what to do. Kinds include "bypass", "unknown-sender", "ended" and "driver-hangs". */
  misbehaved: { kind: string; text: string; isFatal?: true };
  /**
   * From here on, the recording lacks something, until an event with the same `what` and `isOver`. "excerpt": the page
   * of a long run leaves out messages, operations and log lines.
   */
  limited: { what: "messages" | "log" | "excerpt"; text: string; isOver?: true };
}
