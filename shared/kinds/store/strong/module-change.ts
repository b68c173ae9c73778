/**
 * Keeps the replicated tables equal when a cluster changes its users' modules.
 *
 * The Raft log holds calls, and every member runs the reducer itself. A member that ran an old call with the new reducer
 * would get other rows than those that ran it before the change. So no entry crosses a change:
 *
 * - A node that starts with other modules drops the entries that it has applied. A member that lacks them gets a
 *   snapshot instead, whose rows are migrated.
 * - If it has such an entry that is not applied yet, it does not start. The entry may be committed, so it cannot be dropped.
 */
import type { Module } from "../../../node/tables/module.ts";
import { SchemaError } from "../../../node/tables/schema.ts";
import type { Tables } from "../../../node/tables/tables.ts";
import type { Mutation } from "../../../node/tables/types.ts";
import type { Entry, LogBase } from "../raft/types.ts";
import { builtInModules, noUserModules, userModulesText } from "../tables/modules.ts";
import type { Applied } from "./group-disk.ts";
import type { Command } from "./operations.ts";
import { raftRow } from "./rows.ts";

const before = (found: Tables) => (found.row("raft", "state", "modules") ?? noUserModules) as string;

/** The row that records the change; null when the last life had the same modules. */
export function changeOfModules(found: Tables, modules: readonly Module[]): Mutation | null {
  const now = userModulesText(modules);
  return now === before(found) ? null : raftRow("state", "modules", now === noUserModules ? undefined : now);
}

/** Throws SchemaError when the node must not start with these modules. */
export function assertModulesMayChange(found: Tables, modules: readonly Module[] = builtInModules): void {
  if (changeOfModules(found, modules) === null || !hasPendingChanges(found)) return;
  throw new SchemaError(
    "too_old",
    `The modules have changed from ${before(found)} to ${userModulesText(modules)}, but the Raft log has calls of the earlier modules that are not applied yet: start all nodes once more with the earlier files, send no calls, and stop them again. If the other nodes have changed already, see "A node that was left behind" in docs/modules.md.`,
  );
}

/** The tables belong to group 0. A node without a member's name deletes its log anyway. */
function hasPendingChanges(found: Tables): boolean {
  const state = (name: string): unknown => found.row("raft", "state", name);
  const applied = state("applied 0") as Applied | undefined;
  if (applied === undefined || state("member") === undefined) return false;
  // The rows of a snapshot are still in its chunks, where no migration sees them.
  if (applied.index < (state("base 0") as LogBase).index) return true;
  for (let index = applied.index + 1; ; index++) {
    const entry = found.row("raft", "log", `0 ${index}`) as unknown as Entry<Command> | undefined;
    if (entry === undefined) return false;
    const write = entry.command?.write;
    if (write?.kind === "take-over" || write?.kind === "replace-rows") return true;
    if (write?.kind === "call" && !builtInModules.some(({ name }) => name === write.module)) return true;
  }
}
