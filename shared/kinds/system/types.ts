/** What the parts of a lab of real servers give to each other: addresses, decoders, and operations. */
import type { Json } from "../../events/event.ts";

/** One port of one node, on 127.0.0.1. */
export interface PortNumbers {
  /** The server's own. */
  readonly listen: number;
  /** The lab's, for a port between nodes. Otherwise the same as `listen`. */
  readonly advertise: number;
}

/** By node, and by the name of the port. They stay the same over restarts. */
export type PortTable = Readonly<Record<string, Readonly<Record<string, PortNumbers>>>>;

/** The text of a statement or of its answer. Both have the statement's number within its connection. */
export type StatementPart = {
  readonly number: number;
  readonly text: string;
  /** Too many statements were waiting, so the answer to this one is not decoded. */
  readonly unpaired?: true;
};

/** A message that a decoder has recognised. */
export interface Decoded {
  /** In capitals, with the protocol's own word: "SET", "POST", "MSG_APP". */
  readonly name: string;
  /** A short line: "SET k 3", "POST /copy", "term 2, 1 entry". */
  readonly text?: string;
  readonly isHeartbeat?: true;
  /** It only leads up to another message, which names a transfer that has both. */
  readonly isPreamble?: true;
  /** A request that is known to ask for a change, such as an INSERT. */
  readonly isWrite?: true;
  /** A whole statement or command with its parameters. Its number is 0 if no answer is due, as in replication. */
  readonly statement?: StatementPart;
  /** A statement can have several, such as a warning and a result. */
  readonly answer?: StatementPart;
  /** What an error has done to the other statements of its pipeline. */
  readonly consequences?: readonly StatementPart[];
}

/**
 * Reads both directions of one connection. "out" is from the side that dialled. `read` returns the messages that end in
 * this chunk, never throws, and keeps a bounded state. After bytes that it does not understand, it returns no more.
 */
export interface Decoder {
  readonly hasStopped: boolean;
  read(direction: "out" | "back", chunk: Uint8Array): readonly Decoded[];
}

/**
 * What a client asks of a driver. The checkers know the operations of ./operations.ts. Any other `f`, such
 * as "promote", is left out of the history, and the evidence of the verdict counts it.
 */
export interface SystemOperation {
  readonly f: string;
  readonly key?: string;
  readonly value?: Json;
}

/** `servedBy`: the last node that the driver has dialled for it. `definite`: it certainly had no effect. */
export type SystemOutcome = { readonly servedBy?: string } & (
  | { readonly ok: true; readonly value: Json }
  | { readonly ok: false; readonly definite: boolean; readonly code: string; readonly message: string }
);
