/** The sentences that keep an operator from abandoning node-local tables. */
import { listed } from "../../../text/listed.ts";

/** To follow a node's name. */
export const hasLocalRows = (modules: readonly string[]): string =>
  `has the only copy of its node-local tables of ${listed(modules)}`;

/** Null when no module has rows at the node. */
export const whyNotRemovable = (node: string, modules: readonly string[]): string | null =>
  modules.length === 0
    ? null
    : `${node} ${hasLocalRows(modules)}. First move them into the replicated tables: send POST /api/v1/raft/take-over to ${node}. Or delete their rows.`;
