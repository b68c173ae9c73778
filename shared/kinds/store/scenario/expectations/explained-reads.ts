/**
 * "explained-reads": compares what clients read with the answers that clients got, without using the nodes' dots and
 * clocks.
 *
 * Besides the reads of the run's clients, there is one more read for each key: the merged data of all nodes that run at
 * the end. It must show every write that was acknowledged with any quorum.
 */
import { oneWritePerToken } from "../../../../checks/answers/attempts.ts";
import {
  checkExplainedReads,
  isAlwaysExplained,
  type KeyKind,
  type KeyOperations,
} from "../../checks/explained-reads/check.ts";
import type { ClientOperation } from "../../checks/explained-reads/key-history.ts";
import type { Operation } from "../../../../checks/types.ts";
import type { Key } from "../../../../ids.ts";
import { memoise } from "../../../../memoise.ts";
import { behaviourOf, Strategies } from "../../replication/strategies/behaviours.ts";
import type { CallRecord } from "../../../../scenario/run.types.ts";
import type { StoreView } from "../answers.ts";
import { quorumOf } from "../quorum.ts";
import { isStrongCall } from "../strong.ts";
import { lostKeys } from "./lost-keys.ts";
import { asResult, perSubject, result } from "../../../../scenario/expectations/subject.ts";
import type { Judge, Subject } from "./subject.ts";
import { dataCallsOf } from "./writes.ts";

const text = "what clients read can be explained by what clients were told";

/** The strategies whose result can be predicted from the operations of clients. */
const kinds: ReadonlySet<string> = new Set<KeyKind>(["siblings", "last-write-wins", "counter", "set"]);

/** What the clients of a run asked and were told. */
interface RunOperations {
  /** The keys whose strategy can be judged. `finalRead` is empty when no node runs at the end. */
  readonly keys: readonly (KeyOperations & {
    readonly key: Key;
    readonly finalRead: readonly ClientOperation[];
  })[];
  readonly callOf: ReadonlyMap<number, CallRecord>;
}

/** Only eventual keys. */
export const operationsIn = perSubject((subject: Subject): RunOperations => {
  const { scenario, running } = subject;
  const strategies = new Strategies(scenario.cluster.replication?.conflicts ?? {});
  const calls = dataCallsOf(subject).filter(({ record }) => !isStrongCall(record, scenario.cluster));
  const callOf = new Map(calls.map(({ operation, record }) => [operation.id, record]));
  const operations = oneWritePerToken(calls.map(({ operation }) => operation));
  const byKey = Map.groupBy(operations, ({ key }) => key as Key);
  const keys = [...byKey].flatMap(([key, ofKey]) => {
    const kind = strategies.of(key) as KeyKind;
    if (!kinds.has(kind)) return [];
    const [all, last] = [withBases(ofKey, callOf), finalRead(key, strategies, running)];
    return {
      key,
      kind,
      all,
      finalRead: last,
      isExplained: isAlwaysExplained({ kind, all: [...all, ...last] }),
    };
  });
  return { keys, callOf };
});

export const judgeExplainedReads: Judge<"explained-reads"> = (how, subject) => {
  const { keys: every, callOf } = operationsIn(subject);
  const lost = how === true ? [] : [...lostKeys(subject.inTime, quorumOf(subject.scenario.cluster).w)];
  const keys = every
    .filter(({ key }) => !lost.includes(key))
    .map((ofKey): KeyOperations => ({ ...ofKey, all: [...ofKey.all, ...ofKey.finalRead] }));
  const leftOut = [
    ...describeUnsupported(subject, callOf),
    ...(lost.length === 0 ? [] : [`Not judged, because all disks of a write were lost: ${lost.join(", ")}.`]),
  ];
  if (keys.length === 0)
    return result(text, "unknown", leftOut.join(" ") || "No client wrote a key that can be judged.");
  return asResult(text, checkExplainedReads(keys, meetsIn(subject, callOf), leftOut), subject);
};

const keysNamedMax = 4;

/** One sentence for each strategy whose keys were written, and cannot be judged. */
function describeUnsupported({ scenario }: Subject, callOf: ReadonlyMap<number, CallRecord>): string[] {
  const strategies = new Strategies(scenario.cluster.replication?.conflicts ?? {});
  const written = new Set<Key>();
  for (const { call } of callOf.values())
    if (call.request.kind === "data" && call.request.op !== "get") written.add(call.request.key);
  return [...Map.groupBy(written, (key) => strategies.of(key))]
    .filter(([strategy]) => !kinds.has(strategy))
    .map(([strategy, keys]) => {
      const more = keys.length > keysNamedMax ? ` and ${keys.length - keysNamedMax} more` : "";
      return `Not judged, because the check does not support the strategy "${strategy}": ${keys.slice(0, keysNamedMax).join(", ")}${more}.`;
    });
}

/** The operations on one key, each with the answer on which it was based. */
function withBases(
  operations: readonly Operation[],
  callOf: ReadonlyMap<number, CallRecord>,
): ClientOperation[] {
  const byCall = new Map<number, ClientOperation>();
  return operations.map((operation) => {
    const { call, basis, answer } = callOf.get(operation.id)!;
    const request = call.request as Extract<CallRecord["call"]["request"], { kind: "data" }>;
    const read = basis === undefined ? null : (byCall.get(basis) ?? null);
    const isBlind = request.context !== undefined && basis === undefined;
    const hasSession = request.consistency === "causal";
    const based: ClientOperation = {
      operation,
      shown: answer?.ok === true ? answer.values : [],
      basis: read,
      sawUntil:
        hasSession || request.context === undefined
          ? operation.returned
          : isBlind
            ? -Infinity
            : (read?.operation.returned ?? operation.returned),
    };
    byCall.set(call.id, based);
    return based;
  });
}

/** A read of all running nodes together at the end. Undefined when no node runs. */
function finalRead(key: Key, strategies: Strategies, running: readonly StoreView[]): ClientOperation[] {
  if (running.length === 0) return [];
  const { merge, values } = behaviourOf(strategies.of(key));
  const states = running.flatMap(({ keys }) =>
    keys.filter(([name]) => name === key).map(([, state]) => state),
  );
  const shown = states.length === 0 ? [] : values(states.reduce(merge));
  const operation: Operation = {
    id: -1,
    process: "who looked at all nodes at the end",
    f: "get",
    key,
    input: null,
    output: shown.length > 1 ? shown : (shown[0] ?? null),
    outcome: "ok",
    invoked: Number.MAX_VALUE,
    returned: Infinity,
    invokedNs: 0,
    returnedNs: null,
  };
  return [{ operation, shown, basis: null, sawUntil: -Infinity }];
}

/** Actions of the lab that change the owners of keys. */
const ringActs: ReadonlySet<string> = new Set(["node-removed", "stop", "wipe", "old-disk", "settings"]);

/**
 * Whether a read has certainly asked a node that took the write. While the ring changes, that holds only for the
 * quorums with which the cluster was started, and otherwise for any two quorums that meet. Copies on stand-ins do not
 * count.
 */
export function meetsIn({ scenario, ofLab }: Subject, callOf: ReadonlyMap<number, CallRecord>) {
  const { cluster } = scenario;
  const usual = quorumOf(cluster);
  const added = ofLab.filter(({ name }) => name === "node-added").length;
  const isStill =
    ofLab.length > 0 && added <= cluster.nodes.length && !ofLab.some(({ name }) => ringActs.has(name));
  const askedOf = memoise(({ id }: Operation) => {
    const request = callOf.get(id)!.call.request as Extract<CallRecord["call"]["request"], { kind: "data" }>;
    const { n = usual.n, r = usual.r, w = usual.w } = request.quorum ?? {};
    return { n, r, w, isSloppy: request.sloppy ?? cluster.replication?.sloppy ?? false };
  });
  return (read: Operation, write: Operation): boolean => {
    if (!callOf.has(read.id)) return true;
    const [reading, writing] = [askedOf(read), askedOf(write)];
    if (reading.isSloppy || writing.isSloppy || reading.n !== writing.n) return false;
    if (reading.r + writing.w <= reading.n) return false;
    return isStill || (reading.r >= usual.r && writing.w >= usual.w);
  };
}
