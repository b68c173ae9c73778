/** Mistakes in a client's request that a host refuses before the core sees the request. */
import type { Key } from "../../../ids.ts";
import type { RequestProblem } from "../../../node/key-problems.ts";
import type { ClientRequest } from "./types.ts";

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
