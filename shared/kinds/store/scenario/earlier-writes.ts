/**
 * Up to 0.10.7, no write read first for lack of a context (replication/without-context). A saved demonstration names each
 * message, so one of that time plays only on a cluster with `readFirst: false`.
 */
import type { Key } from "../../../ids.ts";
import type { RecordedRequest } from "../../../scenario/dialect.ts";
import type { Scenario } from "../../../scenario/schema.ts";
import { isData } from "../../../scenario/workload/retrying-load.ts";
import { Strategies } from "../replication/strategies/behaviours.ts";
import { dependsOnValue } from "../replication/without-context.ts";
import { isStrong } from "./strong.ts";

type Cluster = Scenario["cluster"];

/** The first words of the scenarios that those releases saved. */
const earlierHeading = "# Saved from a session of the lab.";

const withoutReads = (cluster: Cluster): Cluster => ({
  ...cluster,
  replication: { readFirst: false, ...cluster.replication },
});

function readersIn({ replication }: Cluster): (op: RecordedRequest["op"], key: string) => boolean {
  const strategies = new Strategies(replication?.conflicts ?? {});
  return (op, key) => dependsOnValue(op, strategies.of(key as Key));
}

/** Today's nodes record `readsFirst` for each such write. A request that has reached no node has no coordinator. */
export function recordedCluster(cluster: Cluster, requests: readonly RecordedRequest[]): Cluster {
  const wouldRead = readersIn(cluster);
  const isEarlier = ({ op, key, detail }: RecordedRequest): boolean =>
    detail["coordinator"] !== undefined &&
    (detail["context"] ?? detail["consistency"] ?? detail["readsFirst"]) === undefined &&
    wouldRead(op, key);
  return requests.some(isEarlier) ? withoutReads(cluster) : cluster;
}

/** `text` is the scenario's file. */
export function upgradedDemonstration(scenario: Scenario, text: string): Scenario {
  if (!text.startsWith(earlierHeading)) return scenario;
  const { cluster, steps } = scenario;
  const actions = steps.flatMap((step) => step.do);
  const wouldRead = readersIn(cluster);
  const isAffected = actions
    .filter(isData)
    .some(
      ({ name, value }) =>
        value.context === undefined && !isStrong(value, cluster) && wouldRead(name, value.key),
    );
  const isByHand = actions.some(({ name }) => name === "hold");
  return isAffected && isByHand ? { ...scenario, cluster: withoutReads(cluster) } : scenario;
}
