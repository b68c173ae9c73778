/**
 * Idempotency: distinguishes the retry of a write from another write with the same name (Idempotency-Key), which is
 * refused. As with eventual writes, a name belongs to a key: the first one of a transaction, and "" for calls.
 *
 * Members of version 0.1.0 apply the same log, and must change the same keys and tables. They remember a name for each
 * kind of write, without a digest. So there are two cases:
 *
 * - The same kind: no member carries the write out. The digest only decides the client's answer.
 * - Another kind: an old member would carry it out. So the leader decides, and logs a write that fails everywhere.
 */
import { tokenTaken } from "../replication/writing.ts";
import { canonicalText } from "../../../text/canonical.ts";
import { sha256Hex } from "../../../text/sha256.ts";
import type { Call } from "../tables/runtime.ts";
import { type Command, failure, keysOf, type Outcome, type Write } from "./operations.ts";

/** The writes that clients can name. */
export const namedKinds: readonly Write["kind"][] = ["put", "delete", "transaction", "call"];

export const nameTaken: Outcome = failure("bad_value", tokenTaken);

/** The key of the row in `strong.requests`. */
export const requestName = (kind: Write["kind"], token: string, key: string): string =>
  `${kind} ${token} ${key}`;

const shortHash = (sent: object): string => sha256Hex(canonicalText(sent)).slice(0, 16);

export const digestOfCall = ({ module, reducer, args = {} }: Call): string =>
  shortHash([module, reducer, args]);

/** Covers what the client has sent. The node and the seed of a call differ between its tries. */
export const digestOf = (write: Write): string =>
  write.kind === "call" ? digestOfCall(write) : shortHash(write);

/** What the log gets instead of a command whose name is taken. No key has a negative version. */
export function refused({ request, write, at, age }: Command): Command {
  const [key = ""] = keysOf(write);
  return { request, write: { kind: "delete", key, expected: { version: -1 } }, at, age, isNameTaken: true };
}
