/** The decision of a start in words, for the node's output and for `cluster status`. */
import { listed } from "../../../text/listed.ts";
import type { StoreEventDetails } from "./names.ts";

const causes: Readonly<Record<string, string>> = {
  rebuild: "without its damaged data",
  truncate: "with a truncated log",
  salvage: "with gaps in its log",
  restore: "from a backup",
  "lost clock": "without its clock",
  "changed ring": "with another --n or --virtual-nodes",
};

const outcomes: Readonly<Record<string, string>> = {
  "held back": " It holds its old keys back until it knows whether it has missed a purge of deleted keys.",
  kept: " It has kept its old keys.",
  "set aside": " It had missed a purge, and has set aside the keys that may have been deleted.",
};

export function describeStart(
  { reasons = [], needsNewName, needsRefill, oldKeys = "" }: Partial<StoreEventDetails["start-decision"]>,
  node: string,
): string {
  const how = listed(reasons.map((reason) => causes[reason] ?? reason));
  const needs = [
    ...(needsNewName ? ["a new name for its writes"] : []),
    ...(needsRefill ? ["a refill before it answers reads"] : []),
  ];
  return `${node} started ${how}, which calls for ${listed(needs)}.${outcomes[oldKeys] ?? ""}`;
}
