/** The store's rows, as far as the storage must know them. */
import type { NodeId } from "../../../../shared/ids.ts";
import { Schema } from "../../../../shared/node/tables/schema.ts";
import type { Claim } from "../../../../shared/kinds/store/membership/types.ts";
import {
  keptOnRebuild,
  lastPurgeIn,
  markOfLoss,
  mustAskPeers,
} from "../../../../shared/kinds/store/replica/durable.ts";
import { isMemberName } from "../../../../shared/kinds/store/strong/rows.ts";
import { builtInModules } from "../../../../shared/kinds/store/tables/modules.ts";
import { belongsToRaft } from "../../../../shared/kinds/store/tables/modules/strong.ts";
import type { DataLayout, RefillRules } from "../../../storage/data-layout.ts";
import { upgrader } from "./old/upgrade.ts";
import { storeQuarantine } from "./quarantined.ts";

/** `seeds`: addresses of nodes that can be asked for lost data, besides the members that the node knows. */
export function storeLayout(
  node: NodeId,
  seeds: readonly string[],
  modules = builtInModules,
): Required<Omit<DataLayout, "rowBytes">> {
  const schema = new Schema(modules);
  return {
    kind: "store",
    schema,
    refill: storeRefill(node, seeds),
    quarantine: storeQuarantine,
    upgrade: upgrader(node, schema.versions),
  };
}

export const storeRefill = (node: NodeId, seeds: readonly string[]): RefillRules => ({
  hasPeers(tables) {
    const members = (tables.row("node", "self", "members") ?? []) as unknown as readonly Claim[];
    return seeds.length > 0 || members.some((claim) => claim.node !== node && claim.status !== "left");
  },
  unreplicatedModules(tables) {
    // Other nodes refill `kv`, and `node` is kept in every mode.
    const modules = new Set(Array.from(tables.rowsBeside(["kv", "node"]), ({ module }) => module));
    return [...modules].filter((module) => !belongsToRaft(module)).sort();
  },
  lastPurgeIn,
  keptOnRebuild,
  mustAskPeers,
  markOfLoss,
  // A vote may be among the lost transactions, so the node becomes a new member of its Raft groups.
  isVoidAfterLoss: isMemberName,
});
