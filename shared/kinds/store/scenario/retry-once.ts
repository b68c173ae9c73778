/** Where the store promises that the attempts of a write with one idempotency key take effect once (see replication/writing). */
import { marksMax } from "../../../clock/dotted.ts";
import type { Key } from "../../../ids.ts";
import { allActionsOf } from "../../../scenario/parse/names.ts";
import type { DataAction, Plan, Scenario } from "../../../scenario/schema.ts";
import type { ConflictStrategy } from "../replication/settings.ts";
import { Strategies } from "../replication/strategies/behaviours.ts";
import type { Quorum } from "../replication/types.ts";
import { quorumOf } from "./quorum.ts";
import { isStrong } from "./strong.ts";

type Asked = { readonly [Name in keyof Quorum]?: number | undefined } & {
  readonly sloppy?: boolean | undefined;
};

/** True when a retry must be recognised, because its quorums meet. */
export function isCarriedOutOnce(asked: Asked, { cluster }: Scenario): boolean {
  const usual = quorumOf(cluster);
  const { n = usual.n, r = usual.r, w = usual.w, sloppy = cluster.replication?.sloppy ?? false } = asked;
  return !sloppy && r + w > n;
}

/** True when a blind write adds to the existing value. It then counts once, however often it is applied. */
export const addsTo = (strategy: ConflictStrategy): boolean => strategy === "counter" || strategy === "set";

/**
 * Tells the writes of a plan that have no such promise. An abandoned attempt may wait in a queue for minutes, so its key
 * may have forgotten the idempotency key by then, or the cluster may have other quorums. With last-write-wins, an attempt
 * that has asked the replicas before the retry may write after it, and then has the later stamp.
 */
export function repeatableWrites(scenario: Scenario, plan: Plan): (write: DataAction) => boolean {
  const { cluster } = scenario;
  const strategies = new Strategies(cluster.replication?.conflicts ?? {});
  const actions = Array.from(allActionsOf({ ...scenario, planned: plan }), ({ action }) => action);
  const changesQuorums = actions.some(({ name }) => name === "settings");
  const writesByKey = Map.groupBy(
    actions.flatMap(({ name, value }) => (name === "put" || name === "delete" ? value.key : [])),
    (key) => key,
  );
  return ({ name, value }) => {
    if (isStrong(value, cluster)) return false;
    if (writesByKey.get(value.key)!.length > marksMax) return true;
    const strategy = strategies.of(value.key as Key);
    if (name === "put" && value.context === "blind" && addsTo(strategy)) return false;
    return strategy === "last-write-wins" || changesQuorums || !isCarriedOutOnce(value, scenario);
  };
}
