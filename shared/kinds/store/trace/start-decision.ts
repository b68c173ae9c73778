/** The decision of a start in words, for the node's output and for `cluster status`. */
import { listed } from "../../../text/listed.ts";
import type { StoreEventDetails } from "./names.ts";

const causes: Readonly<Record<string, string>> = {
  rebuild: "without its damaged data",
  truncate: "with a truncated log",
  salvage: "with gaps in its log",
  restore: "from a backup",
  "old copy": "on an old copy of its data directory",
  "lost clock": "without its clock",
  unflushed: "after an unclean shutdown with --sync off",
  "changed ring": "with another --n, --virtual-nodes or --zone",
};

const outcomes: Readonly<Record<string, string>> = {
  "held back":
    " It does not serve its old keys until it knows whether it has missed a purge of deleted keys.",
  kept: " It has kept its old keys.",
  "set aside": " It had missed a purge, and has set aside the keys that may have been deleted.",
};

const assumedPurge =
  " Its peers run 0.8.0 or earlier and cannot report purges, so it assumes that it has missed a purge. Writes that only this node had are in set-aside/.";
const withoutReplica =
  " Some of its keys had no other replica to resync from, so it serves its own intact rows: recent writes or deletes may be missing.";
const lostAll =
  ' It could read none of its keys, and those that had no other replica to resync from are lost. To get them back from a backup, stop it, run "lightcone restore SNAPSHOT DATA-DIR --force", and start it. To accept the loss, restart it.';

export function describeStart(
  {
    reasons = [],
    needsNewName,
    needsRefill,
    oldKeys = "",
    isPurgeAssumed,
    mayLackWrites,
    hasLostAll,
    isResynced,
  }: Partial<StoreEventDetails["start-decision"]>,
  node: string,
): string {
  const how =
    reasons.length === 0 ? "with outdated data" : listed(reasons.map((reason) => causes[reason] ?? reason));
  const needs = [
    ...(needsNewName ? ["a new actor name"] : []),
    ...(needsRefill ? [isResynced ? "a resync" : "a resync before it serves reads"] : []),
  ];
  const consequence =
    needs.length === 0 ? "" : `, which ${isResynced ? "called" : "calls"} for ${listed(needs)}`;
  if (hasLostAll) return `${node} started ${how}.${lostAll}`;
  const end = needsRefill && isResynced ? " The resync is over." : "";
  const outcome = isPurgeAssumed && oldKeys === "set aside" ? assumedPurge : (outcomes[oldKeys] ?? "");
  return `${node} started ${how}${consequence}.${end}${outcome}${mayLackWrites ? withoutReplica : ""}`;
}
