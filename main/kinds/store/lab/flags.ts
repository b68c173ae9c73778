/** The flags of the store: those that the lab passes to its nodes. */
import type { z } from "zod";
import type { replicationParams, StoreSettings } from "../../../../shared/kinds/store/lab/settings.ts";
import type { NodeLaunch } from "../../../lab/backend.ts";

export type ReplicationParams = z.input<typeof replicationParams>;

/** Each node has all others as seeds, so five nodes form a cluster in the time that one takes to start. */
export function storeFlags(settings: StoreSettings, { peers, hasServed, zone }: NodeLaunch): string[] {
  const { preset, quorum, virtualNodes, membership, replication, merges, requestTimeoutMs } = settings;
  return [
    ...peers.map(({ address }) => `--seed-node=${address}`),
    ...(hasServed ? [] : ["--new-cluster"]),
    `--preset=${preset}`,
    `--n=${quorum.n}`,
    `--r=${quorum.r}`,
    `--w=${quorum.w}`,
    `--virtual-nodes=${virtualNodes}`,
    ...(zone === undefined || settings.zoneAware === false ? [] : [`--zone=${zone}`]),
    `--gossip=${settings.gossip ?? true}`,
    ...(quorum.r + quorum.w > quorum.n ? [] : ["--allow-stale-reads"]),
    ...(membership === undefined ? [] : [`--membership=${JSON.stringify(membership)}`]),
    ...(Object.keys(replication).length === 0 ? [] : [`--replication=${JSON.stringify(replication)}`]),
    ...Object.entries(merges).map(([name, path]) => `--merge=${name}=${path}`),
    ...(settings.modules ?? []).map((path) => `--module=${path}`),
    ...(requestTimeoutMs === undefined ? [] : [`--request-timeout=${requestTimeoutMs}`]),
  ];
}
