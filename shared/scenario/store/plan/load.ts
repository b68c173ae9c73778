/**
 * The load of a scenario: operations at random times, on average `rate` per second (a Poisson process).
 *
 * Every value is written only once, so a read shows which write it found. Values fit the strategy of their key: for a
 * counter or a set, a write adds something and ignores the present value.
 */
import { withoutAbsent } from "../../../fields.ts";
import type { Key, TimeMs } from "../../../ids.ts";
import { Strategies } from "../../../store/replication/strategies/behaviours.ts";
import type { ConflictStrategy } from "../../../store/replication/settings.ts";
import type { Quorum } from "../../../store/replication/types.ts";
import { quorumOf } from "../quorum.ts";
import type { Action, Plan, Scenario } from "../../schema.ts";
import { isStrong } from "../strong.ts";
import type { Draw } from "../../plan/draw.ts";

type Load = NonNullable<Scenario["load"]>;
type DataAction = Extract<Action, { readonly name: "put" | "get" | "delete" }>;

/** Average time after which a write with a token is repeated, and the largest number of repetitions. */
const retryMeanMs = 2_000;
const retriesMax = 3;
/** The lists of a key are its neighbours, so they are in one Raft group. */
const listEndings = ["-a", "-b", "-c"];

/** The operations in the order of their times, except for retries. */
export function loadOf(scenario: Scenario, draw: Draw): Plan["operations"] {
  const load = scenario.load!;
  const { clients, rate, keys, prefixes, mix, stick } = load;
  const { nodes } = scenario.cluster;
  const strategies = new Strategies(scenario.cluster.replication?.conflicts ?? {});
  const askedFor = asks(load, scenario, draw);
  const written = new Map<number, number>();
  const operations: Plan["operations"] = [];
  const meanMs = 1_000 / rate;
  for (let at = draw.exponential(meanMs); at < load.for; at += draw.exponential(meanMs)) {
    const client = draw.below(clients) + 1;
    const anyNode = () => (stick ? nodes[(client - 1) % nodes.length]! : draw.one(nodes));
    const node = anyNode();
    const name = draw.weighted({ ...mix, cas: mix.cas ?? 0, append: mix.append ?? 0 });
    const prefix = prefixes.length === 1 ? prefixes[0]! : draw.one(prefixes);
    const index = draw.below(keys);
    const key = `${prefix}${index + 1}`;
    const perform = (action: Action, when = at) =>
      operations.push({ at: tenths(when), client: `c${client}`, do: action });
    if (name === "mint") {
      perform({ name, value: { node } });
      continue;
    }
    const strategy = strategies.of(key as Key);
    const where = { node, key, ...askedFor((name === "put" || name === "cas") && addsTo(strategy)) };
    if (name === "get") {
      perform({ name, value: where });
      continue;
    }
    const number = (written.get(client) ?? 0) + (name !== "delete" || isNamed(load) ? 1 : 0);
    written.set(client, number);
    const label = `c${client}-${number}`;
    if (name === "append") {
      perform({
        name,
        value: { node, keys: draw.two(listEndings).map((ending) => key + ending), value: label },
      });
      continue;
    }
    const isOfRaft = isStrong(where, scenario.cluster);
    const isCompared = name === "cas" && isOfRaft;
    const isBased = draws(draw, load.contexts) && !isOfRaft && !(name !== "delete" && addsTo(strategy));
    if (isBased || isCompared) perform({ name: "get", value: { ...where, node: anyNode(), as: label } });
    const isOnce = isOfRaft || isCarriedOutOnce(where, scenario);
    const isRetried =
      draws(draw, load.retries) && mayBeNamed(index) && (isOnce || isHarmlessTwice(name, strategy));
    const isBlind = isRetried && !isOnce && strategy === "siblings";
    const context = isBased ? label : isBlind ? "blind" : undefined;
    const extra = {
      ...(context && { context }),
      ...(isRetried && { token: label }),
      ...(isCompared && { if: { read: label } }),
    };
    const action: DataAction =
      name === "delete"
        ? { name, value: { ...where, ...extra } }
        : { name: "put", value: { ...where, ...extra, ...valueFor(strategy, label, draw) } };
    perform(action);
    if (!isRetried) continue;
    let again = at;
    for (let left = draw.between(1, retriesMax); left > 0; left -= 1) {
      again += draw.exponential(retryMeanMs);
      if (again >= load.for) break;
      perform({ ...action, value: { ...action.value, node: anyNode() } } as Action, again);
    }
  }
  return operations;
}

/** Draws no random number when the share is 0, so that plans from before this option do not change. */
const draws = (draw: Draw, share: number) => share > 0 && draw.share(0, 1) < share;
/** True when a retry must be recognised, because its quorums meet: see replication/writing. */
function isCarriedOutOnce(
  asked: Partial<Quorum> & { readonly sloppy?: boolean },
  { cluster }: Scenario,
): boolean {
  const { n, r, w } = { ...quorumOf(cluster), ...asked };
  return !(asked.sloppy ?? cluster.replication?.sloppy ?? false) && r + w > n;
}

/**
 * Any other retry may be carried out again. Then a write that only adds counts once all the same, and one with a context
 * replaces nothing newer. Any other write would replace what was written since.
 */
const isHarmlessTwice = (name: "put" | "cas" | "delete", strategy: ConflictStrategy): boolean =>
  strategy === "siblings" || (name === "put" && addsTo(strategy));
/** Every second key has no named writes, because a deleted key is not forgotten as long as it has names of requests. */
const mayBeNamed = (index: number): boolean => index % 2 === 0;
const isNamed = ({ contexts, retries }: Load) => contexts > 0 || retries > 0;

/**
 * Options of a request. `isAddition`: the write adds to a value. It must not have a session, because with a session it
 * would mean another value.
 */
function asks({ n, r, w, sloppy, consistency }: Load, { cluster }: Scenario, draw: Draw) {
  const copies = n ?? quorumOf(cluster).n;
  const anyQuorum = (wanted: number | "any" | undefined) =>
    wanted === "any" ? draw.between(1, copies) : wanted;
  return (isAddition: boolean) =>
    withoutAbsent({
      n,
      r: anyQuorum(r),
      w: anyQuorum(w),
      sloppy: sloppy === "any" ? draw.below(2) === 0 : sloppy,
      consistency:
        consistency !== "any"
          ? consistency
          : draw.below(2) === 0 || isAddition
            ? undefined
            : ("causal" as const),
    });
}

/** True when a blind write adds to the existing value. */
const addsTo = (strategy: ConflictStrategy) => strategy === "counter" || strategy === "set";

function valueFor(strategy: ConflictStrategy, label: string, draw: Draw) {
  if (strategy === "counter") return { value: String(draw.between(1, 999)), context: "blind" };
  if (strategy === "set") return { value: JSON.stringify([label]), context: "blind" };
  return { value: label };
}

/** Rounds to a tenth of a millisecond, which is short in a file and exact when it is read back. */
const tenths = (ms: TimeMs) => Math.round(ms * 10) / 10;
