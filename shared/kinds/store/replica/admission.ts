/** Which messages and strong operations add data, and so need room in memory (../replication/memory). */
import type { Memory } from "../replication/memory.ts";
import type { Module } from "../../../node/tables/module.ts";
import type { Operation } from "../strong/operations.ts";
import type { MessageBody } from "./types.ts";

/** A reducer adds data unless its module says that it only deletes. */
export const callAddsData = (
  modules: readonly Module[],
  { module, reducer }: { readonly module: string; readonly reducer: string },
): boolean => modules.find(({ name }) => name === module)?.deleting?.includes(reducer) !== true;

export function addsData(modules: readonly Module[], operation: Operation): boolean {
  switch (operation.kind) {
    case "put":
      return true;
    case "transaction":
      return [...operation.success, ...operation.failure].some(({ kind }) => kind === "put");
    case "call":
      return callAddsData(modules, operation);
    case "take-over":
    case "replace-rows":
      return operation.rows.length > 0;
    default:
      return false;
  }
}

/**
 * False when the message must be dropped as if it was lost. Then nothing of it is stored or acknowledged. An overloaded
 * leader drops proposals, which their sender repeats.
 */
export function hasRoomFor(memory: Memory, modules: readonly Module[], body: MessageBody): boolean {
  if (memory.takesCopies && !(memory.isOverloaded && body.kind === "PROPOSE")) return true;
  switch (body.kind) {
    case "REPLICATE":
      return memory.takes(body.key, body.state);
    case "HANDOVER":
    case "HINTS":
    case "REPAIR":
    case "REPAIRED":
    case "CATCH_UP":
      return body.items.every(([key, state]) => memory.takes(key, state));
    case "PROPOSE":
      return !body.proposals.some(([, { write }]) => addsData(modules, write));
    case "APPEND":
      return !body.entries.some(({ command }) => command !== undefined && addsData(modules, command.write));
    case "SNAPSHOT":
      // The first chunk replaces those of an earlier snapshot.
      return body.number === 0;
    default:
      return true;
  }
}
