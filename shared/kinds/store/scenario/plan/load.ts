/**
 * The store's operations in a load, with their quorums, contexts and retries. Values fit the strategy of their key: for
 * a counter or a set, a write adds something and ignores the present value.
 */
import type { Key, NodeId } from "../../../../ids.ts";
import type { Mutable } from "../../../../mutable.ts";
import { mergesValues, Strategies } from "../../replication/strategies/behaviours.ts";
import type { ConflictStrategy } from "../../replication/settings.ts";
import type { Consistency, Quorum } from "../../replication/types.ts";
import { quorumOf } from "../quorum.ts";
import type { Action, DataAction, Scenario } from "../../../../scenario/schema.ts";
import { addsTo, isCarriedOutOnce } from "../retry-once.ts";
import { isStrong } from "../strong.ts";
import type { Draw } from "../../../../draw.ts";
import type { LoadWriter } from "../../../../scenario/workload/planned-load.ts";
import { storeClient } from "../client.ts";
import type { Json } from "../../../../events/event.ts";

type Load = NonNullable<Scenario["load"]>;
type Where = Partial<Mutable<Quorum>> & {
  node: NodeId;
  key: string;
  sloppy?: boolean;
  consistency?: Consistency;
};

/** Average time after which a write with a token is repeated, and the largest number of repetitions. */
const retryMeanMs = 2_000;
const retriesMax = 3;
/** The lists of a key are its neighbours, so they are in one Raft group. */
const listEndings = ["-a", "-b", "-c"];

const namesInMix: Readonly<Record<string, "put" | "get" | "delete" | "cas" | "append">> = {
  write: "put",
  read: "get",
  delete: "delete",
  cas: "cas",
  txn: "append",
};

/** The new value is the last part of a cas, and of the one step of an append. */
const writtenIn = (value: Json | undefined): string =>
  typeof value === "string" ? value : writtenIn((value as readonly Json[]).at(-1));

export function storeLoad(scenario: Scenario, draw: Draw): LoadWriter {
  const load = scenario.load!;
  const strategies = new Strategies(scenario.cluster.replication?.conflicts ?? {});
  const askedFor = asks(load, scenario, draw);
  return ({ invocation, node, at, anyNode, nextValue, perform }) => {
    const { type, f, value: given } = invocation;
    const key = String(invocation.key);
    if (type === "keys" && load.workload !== undefined) {
      const { name, value } = storeClient.encode(invocation, node) as DataAction;
      return perform({ name, value: { ...value, ...askedFor(node, key, false) } } as Action);
    }
    if (type === "ids" || type === "registers") return perform(storeClient.encode(invocation, node));
    const name = namesInMix[f]!;
    const strategy = strategies.of(key as Key);
    const where = askedFor(node, key, (name === "put" || name === "cas") && addsTo(strategy));
    if (name === "get") return perform({ name, value: where });
    const label = name !== "delete" ? writtenIn(given) : isNamed(load) ? nextValue() : "";
    if (name === "append") {
      const keys = draw.two(listEndings).map((ending) => key + ending);
      return perform({ name, value: { node, keys, value: label } });
    }
    const isOfRaft = isStrong(where, scenario.cluster);
    const isCompared = name === "cas" && isOfRaft;
    const needsContext = name !== "delete" && mergesValues(strategy);
    const isBased =
      (draws(draw, load.contexts) || needsContext) && !isOfRaft && !(needsContext && addsTo(strategy));
    if (isBased || isCompared) perform({ name: "get", value: { ...where, node: anyNode(), as: label } });
    const isOnce = isOfRaft || isCarriedOutOnce(where, scenario);
    const isRetried =
      draws(draw, load.retries) && mayBeNamed(key) && (isOnce || isHarmlessTwice(name, strategy));
    const isBlind = isRetried && !isOnce && strategy === "siblings";
    const context = isBased ? label : isBlind ? "blind" : undefined;
    const value: Mutable<Action<"delete">["value"]> = where;
    if (context) value.context = context;
    if (isRetried) value.token = label;
    if (isCompared) value.if = { read: label };
    const action: DataAction =
      name === "delete"
        ? { name, value }
        : { name: "put", value: Object.assign(value, valueFor(strategy, label, draw)) };
    perform(action);
    if (!isRetried) return;
    let again = at;
    for (let left = draw.between(1, retriesMax); left > 0; left -= 1) {
      again += draw.exponential(retryMeanMs);
      if (again >= load.for) break;
      perform({ ...action, value: { ...action.value, node: anyNode() } } as Action, again);
    }
  };
}

/** Draws no random number when the share is 0, so that plans from before this option do not change. */
const draws = (draw: Draw, share: number) => share > 0 && draw.share(0, 1) < share;
/**
 * A retry whose quorums do not meet may be carried out again. Then a write that only adds counts once all the same, and one with a context
 * replaces nothing newer. Any other write would replace what was written since.
 */
const isHarmlessTwice = (name: "put" | "cas" | "delete", strategy: ConflictStrategy): boolean =>
  strategy === "siblings" || (name === "put" && addsTo(strategy));
/** Every second key has no named writes, because a deleted key is not forgotten as long as it has names of requests. */
const mayBeNamed = (key: string): boolean => Number(key.at(-1)) % 2 === 1;
const isNamed = ({ contexts, retries }: Load) => contexts > 0 || retries > 0;

/**
 * The node, key and options of a request. `isAddition`: the write adds to a value. It must not have a session, because with a session it
 * would mean another value.
 */
function asks({ n, r, w, sloppy, consistency }: Load, { cluster }: Scenario, draw: Draw) {
  const copies = n ?? quorumOf(cluster).n;
  const anyQuorum = (wanted: number | "any") => (wanted === "any" ? draw.between(1, copies) : wanted);
  return (node: NodeId, key: string, isAddition: boolean): Where => {
    const where: Where = { node, key };
    if (n !== undefined) where.n = n;
    if (r !== undefined) where.r = anyQuorum(r);
    if (w !== undefined) where.w = anyQuorum(w);
    if (sloppy !== undefined) where.sloppy = sloppy === "any" ? draw.below(2) === 0 : sloppy;
    if (consistency === "any") {
      if (draw.below(2) !== 0 && !isAddition) where.consistency = "causal";
    } else if (consistency !== undefined) where.consistency = consistency;
    return where;
  };
}

function valueFor(strategy: ConflictStrategy, label: string, draw: Draw) {
  if (strategy === "counter") return { value: String(draw.between(1, 999)), context: "blind" };
  if (strategy === "set") return { value: JSON.stringify([label]), context: "blind" };
  return { value: label };
}
