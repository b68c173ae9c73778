/** Mistakes in a client's request that a host refuses before the core sees the request. */
import { type Key, keyBytesMax, valueBytesMax } from "../../ids.ts";
import { utf8Length } from "../../text/utf8.ts";
import type { ClientRequest } from "./types.ts";

export interface RequestProblem {
  readonly code: "bad_input" | "bad_quorum" | "too_large";
  /** One sentence that says what to write instead. */
  readonly message: string;
}

export function keyProblem(key: string): RequestProblem | null {
  const bytes = utf8Length(key);
  if (bytes > 0 && bytes <= keyBytesMax) return null;
  return {
    code: "bad_input",
    message: `A key has 1 to ${keyBytesMax} bytes of UTF-8; this one has ${bytes}.`,
  };
}

export function valueProblem(value: string): RequestProblem | null {
  if (value.length <= valueBytesMax / 3 || utf8Length(value) <= valueBytesMax) return null;
  return { code: "too_large", message: `A value has at most ${valueBytesMax} bytes of UTF-8.` };
}

/** Finds options that do not belong to the request's consistency. `isStrong` decides when the request names none. */
export function optionsProblem(
  { key, consistency, session, waitFor, quorum, sloppy, expected, forward }: Omit<ClientRequest, "id">,
  isStrong: (key: Key) => boolean,
): RequestProblem | null {
  if (consistency !== "causal" && (session !== undefined || waitFor !== undefined))
    return onlyFor("causal", session === undefined ? "wait" : "a session");
  if (consistency === undefined ? isStrong(key) : consistency === "strong") {
    if (quorum === undefined && sloppy !== true) return null;
    const message = "A strong request always uses a majority of voters: leave out n, r, w, ack and sloppy.";
    return { code: "bad_quorum", message };
  }
  if (expected === undefined && forward === undefined) return null;
  return onlyFor("strong", expected === undefined ? "forward" : '"if"');
}

const onlyFor = (consistency: string, what: string): RequestProblem => ({
  code: "bad_input",
  message: `${what} is for consistency=${consistency}; ask for that, or leave it out.`,
});
