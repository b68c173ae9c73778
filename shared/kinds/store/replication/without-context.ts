/**
 * Writes that name no versions: they have no context, and their causal session, if any, has not seen the key.
 *
 * The coordinator may have missed acknowledged writes. So a delete first reads the replicas, and deletes what it finds.
 * Under a merging strategy, a put stands for the changes since its client's read, and without a context these are
 * unknown. So it reads too, and may only create the key. Any other put overwrites what its coordinator has.
 */
import type { KeyStore } from "./key-store.ts";
import { refusal } from "./quorum.ts";
import { sessionContextOf } from "./session.ts";
import type { ConflictStrategy } from "./settings.ts";
import { mergesValues } from "./strategies/behaviours.ts";
import type { ClientRequest, OperationError } from "./types.ts";

export const lacksContext = (request: ClientRequest): boolean =>
  request.context === undefined && Object.keys(sessionContextOf(request)).length === 0;

/** True for the writes that read first if they lack a context. */
export const dependsOnValue = (op: ClientRequest["op"], strategy: ConflictStrategy): boolean =>
  op === "delete" || (op === "put" && mergesValues(strategy));

/** For a write that has read first, when the store has what it found. Null when it may go on. */
export function overwriteRefusal(store: KeyStore, { op, key }: ClientRequest): OperationError | null {
  if (op !== "put" || store.behaviour(key).values(store.get(key)).length === 0) return null;
  return refusal(
    "context_required",
    `The key has a value under the strategy ${store.strategyOf(key)}, and a put without a context could discard other clients' changes: read the key and write with the context you get.`,
  );
}
