/** Finds acknowledged strong writes that a stopped node has only in its Raft log, which a restore does not keep. */
import type { Tables } from "../../../node/tables/tables.ts";
import type { Entry, LogBase } from "../raft/types.ts";
import type { Applied } from "./group-disk.ts";
import type { Command } from "./operations.ts";

/**
 * The number of unapplied writes in the groups whose only voter is this node. Those are committed. In a larger group, an
 * unapplied entry may be uncommitted, and the other voters have it if it is not.
 */
export function unappliedWritesOfSoleVoter(found: Tables): number {
  const state = (name: string): unknown => found.row("raft", "state", name);
  let writes = 0;
  for (let group = 0; state(`applied ${group}`) !== undefined; group++) {
    const applied = state(`applied ${group}`) as Applied;
    const base = state(`base ${group}`) as LogBase;
    let { configuration } = base;
    let unapplied = 0;
    for (let index = base.index + 1; ; index++) {
      const entry = found.row("raft", "log", `${group} ${index}`) as unknown as Entry<Command> | undefined;
      if (entry === undefined) break;
      configuration = entry.configuration ?? configuration;
      if (index > applied.index && entry.command !== undefined) unapplied++;
    }
    if (configuration.voters.every((voter) => voter === state("member"))) writes += unapplied;
  }
  return writes;
}
