/** The error that windows, tests and the command line get from the lab. */
import type { Shortfall } from "../shortfall.ts";

export const labErrorCodes = [
  /** A parameter, or a file that it names, is wrong. */
  "bad_input",
  /** The cluster has no node of that name. */
  "unknown_node",
  /** The lab has no recording with that id. */
  "unknown_session",
  /** The command is not possible in the present state of the node or the lab. */
  "wrong_state",
  /** The file is damaged, or is not a session. */
  "bad_session_file",
  /** A newer version of Lightcone has written the data. */
  "newer_version",
  /** A port that the lab needs is taken. */
  "port_in_use",
  /** A node could not start, or could not leave. */
  "node_failed",
  /** There is no connection to the lab or the node. */
  "unreachable",
  /** No response came in time. */
  "timed_out",
  /** The lab or a node has refused. A node's error without a code in this list gets this one. */
  "refused",
  /** A strong write found another value or version than it expected. */
  "compare_failed",
  /** A strong request that must not be forwarded came to a node that does not lead. */
  "not_leader",
  /** A file mentions code, and the user has not agreed to run it. The message names the code. */
  "needs_agreement",
  /** An unexpected failure of the lab or a node. */
  "internal",
] as const;
export type LabErrorCode = (typeof labErrorCodes)[number];

/**
 * Tells failures of one code apart, for programs that handle them differently.
 *
 * "unsupported_format", with "bad_input": a file of an import is of a kind that is not read. The message names the kind.
 * "history_file", with "bad_session_file": the file is a history of operations, which `lightcone check` reads.
 */
export type LabErrorReason = "unsupported_format" | "history_file";

/**
 * An expected failure. `message` is one sentence that says what is wrong and what to do. Every transport passes it on.
 */
export class LabError extends Error {
  readonly code: LabErrorCode;
  /** For data commands: true when the operation certainly had no effect. */
  readonly definite: boolean;
  /** Says more than the code, for some failures. */
  readonly reason?: LabErrorReason | undefined;
  /** Present when the request has failed for lack of responses. */
  readonly shortfall?: Shortfall | undefined;
  constructor(
    code: LabErrorCode,
    message: string,
    definite = true,
    reason?: LabErrorReason,
    shortfall?: Shortfall,
  ) {
    super(message);
    this.name = "LabError";
    this.code = code;
    this.definite = definite;
    this.reason = reason;
    this.shortfall = shortfall;
  }
}

/** A LabError as a transport carries it. A newer lab may send a code that is not known here. */
export interface SentError {
  readonly code: string;
  readonly message: string;
  readonly definite: boolean;
  readonly reason?: LabErrorReason;
  readonly shortfall?: Shortfall;
}

export const unsupportedFormat = (message: string): LabError =>
  new LabError("bad_input", message, true, "unsupported_format");

/** The error for something that the user typed, sent or chose. */
export const badInput = (sentence: string): LabError => new LabError("bad_input", sentence);

/** For a copy of Lightcone from which a kind of node was removed. `kind` is a plural. */
export function missingKind(kind: string): never {
  throw new LabError("refused", `This build of Lightcone has no ${kind}.`);
}
