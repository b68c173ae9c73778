/**
 * Checks the rows of properties, from plain calls, events and final views. It shares no code with the product.
 *
 * These are not checked, and a row about one of them is a finding: total order, an order among only some broadcasts,
 * and histories under other models than "kv" or with `only`. Of Raft's invariants, log matching, leader completeness
 * and forgotten votes are not read: a run that breaks only those is a finding if its row says so, and else passes.
 */
import { isDeepStrictEqual as isSame } from "node:util";
import type { CallRecord, DataRequest, RunRecord } from "../../../shared/scenario/run.types.ts";
import type { Expectation } from "../../../shared/scenario/schema/expectations.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import * as paper from "./papers.ts";
import { type Compared, only, type Run, upIn } from "./papers.ts";
import { copiesAt, type Events, field, textsAt } from "./results.ts";

/** Null if the run has nothing to judge. */
type Property = (record: RunRecord) => boolean | null;

const named = (events: Events, name: string) => events.filter((event) => event.name === name);
const areAlike = (all: readonly unknown[]) => all.every((each) => isSame(each, all[0]));
const areDistinct = (all: readonly unknown[]) => new Set(all).size === all.length;

/** Between any two steps, and in the end. */
const always = (holds: (run: Run) => boolean) => (run: Run) =>
  holds(run) &&
  run.events.every(
    ({ type, name }, index) =>
      (type !== "receive" && !["action", "timer", "start", "exited"].includes(name)) ||
      holds({ ...run, events: run.events.slice(0, index) }),
  );

/** A crash erases a node's state, so most properties ask only those that run. */
const ofRunning = <Value>(run: Run, at: (run: Run, node: string) => Value): Value[] =>
  upIn(run).map((node) => at(run, node));

const loyalPlans = (run: Run) =>
  new Map(
    paper.loyalIn(run).map((node) => [node, upIn(run).includes(node) ? paper.planAt(run, node) : "waits"]),
  );

const algorithms: Readonly<Record<string, Readonly<Record<string, Property>>>> = {
  "two-phase-commit": {
    "one outcome": (run) =>
      !["commit", "abort"].every((phase) => run.nodes.some((node) => paper.phaseAt(run, node) === phase)),
    "nobody is in doubt": (run) => run.nodes.every((node) => paper.phaseAt(run, node) !== "prepared"),
  },
  paxos: {
    "one value is chosen": (run) => areAlike(paper.choicesIn(run).map(({ value }) => value.value)),
    "every proposer knows": (run) =>
      upIn(run).every(
        (node) =>
          only(paper.lifeOf(run, node), "action propose").length === 0 ||
          textsAt(run.events, node, "output").length > 0,
      ),
  },
  "chandy-lamport": {
    "the snapshot adds up": always((run) => {
      const snapshot = paper.snapshotIn(run);
      if ("open" in snapshot || upIn(run).length < run.nodes.length) return true;
      return snapshot.parts.reduce((sum, part) => sum + part) === 100 * run.nodes.length;
    }),
    "the snapshot ends": (run) =>
      ofRunning(run, paper.bankAt).every(({ hasSaved, open }) => !hasSaved || open.size === 0),
  },
  "ricart-agrawala": {
    "one inside": always(
      (run) => ofRunning(run, paper.modeAt).filter((mode) => mode === "inside").length < 2,
    ),
    "nobody waits": (run) => ofRunning(run, paper.modeAt).every((mode) => mode === "idle"),
  },
  "bully-election": {
    "all follow one leader": (run) =>
      ofRunning(run, paper.leaderAt).every((leader, _, all) => leader !== null && leader === all[0]),
  },
  "primary-backup": {
    "one primary": always(
      (run) => ofRunning(run, paper.replicaAt).filter(({ role }) => role === "primary").length < 2,
    ),
    "no acknowledged write is lost": always((run) =>
      ofRunning(run, paper.replicaAt).every(({ log }) =>
        named(run.events, "output").every((event) => log.includes(field(event, "value"))),
      ),
    ),
  },
  "reliable-broadcast": {
    "nothing is delivered twice": (run) =>
      run.nodes.every((node) => areDistinct(paper.deliveredAt(run, node))),
    "all or none": (run) => areAlike(ofRunning(run, paper.lifeOf).map((life) => new Set(paper.newsIn(life)))),
  },
  "two-generals": { "both or neither": (run) => paper.attackersIn(run).length !== 1 },
  "byzantine-generals": {
    "loyal nodes agree": always((run) =>
      areAlike([...loyalPlans(run).values()].filter((plan) => plan !== "waits")),
    ),
    "loyal nodes decide": (run) =>
      !upIn(run).includes(run.nodes[0]!) ||
      paper.planAt(run, run.nodes[0]!) === "waits" ||
      ![...loyalPlans(run).values()].includes("waits"),
  },
};

type Access = CallRecord & DataRequest;

/** Of one key, or of all. A call that has certainly failed is left out. */
const accessesIn = ({ calls }: RunRecord, key?: string): Access[] =>
  calls.flatMap((each) => {
    const { request } = each.call;
    const counts = request.kind === "data" && each.outcome !== "fail" && request.key === (key ?? request.key);
    return counts ? { ...each, ...request } : [];
  });

const valuesOf = ({ answer }: Access) => (answer?.ok === true ? answer.values : []);
const isAnswered = ({ outcome }: CallRecord) => outcome === "ok";
const precedes = (one: Access, other: Access) => isAnswered(one) && one.returned < other.invoked;

/** Tries every order of the calls of one key. A call without an answer may take effect at any later time, or never. */
function hasOrder(rest: readonly Access[], value: string | null): boolean {
  if (!rest.some(isAnswered)) return true;
  return rest.some((next) => {
    if (rest.some((other) => precedes(other, next))) return false;
    const others = rest.filter((other) => other !== next);
    if (next.op === "get")
      return (
        isSame(valuesOf(next), value === null ? [] : [value]) && isAnswered(next) && hasOrder(others, value)
      );
    const isAllowed = next.expected === undefined || isSame(next.expected, { value });
    return isAllowed && hasOrder(others, next.value ?? null);
  });
}

/** A pass needs a read and a write that were answered. */
function isLinearizable(record: RunRecord): boolean | null {
  const all = accessesIn(record);
  if (![...Map.groupBy(all, ({ key }) => key).values()].every((calls) => hasOrder(calls, null))) return false;
  return areAlike(all.filter(isAnswered).map(({ op }) => op === "get")) ? null : true;
}

/** By values, not by contexts: a read has the write, or one that was not over before that began. */
function readsAreFresh(all: readonly Access[]): boolean | null {
  const reads = all.filter((each) => each.op === "get" && isAnswered(each));
  const writes = all.filter(({ op }) => op !== "get");
  const shows = (read: Access, { key, value }: Access) =>
    key === read.key && (value === undefined ? valuesOf(read).length === 0 : valuesOf(read).includes(value));
  if (reads.length === 0) return null;
  return reads.every((read) =>
    writes
      .filter((write) => write.key === read.key && precedes(write, read))
      .every((write) => writes.some((other) => shows(read, other) && !precedes(other, write))),
  );
}

const hasSeen = (later: Access, { answer, key: own }: Access) => {
  const [node, counter] = (answer?.ok === true ? answer.dots![0]! : "").split(":");
  const context = later.context ?? (later.answer?.ok === true ? later.answer.context : undefined);
  return (
    later.key === own && Object.entries(context ?? {}).some(([at, n]) => at === node && n >= Number(counter))
  );
};

/** A value is on a running node, or a write that survives has seen it. */
function writesSurvive(record: RunRecord, key?: string): boolean | null {
  const writes = accessesIn(record, key).filter(({ op }) => op !== "get");
  const survives = (write: Access): boolean =>
    write.value === undefined ||
    upIn(record).some((node) => copiesAt(record, node).get(write.key)?.includes(write.value!)) ||
    writes.some((later) => later.invoked > write.invoked && hasSeen(later, write) && survives(later));
  if (!writes.some(isAnswered) || upIn(record).length === 0) return null;
  return writes.filter(isAnswered).every(survives);
}

const idOf = (event: RecordedEvent) => [field(event, "origin"), field(event, "number")].join();

/** What a node has sent or delivered before a broadcast must be delivered before it everywhere. */
function keepsOrder({ events }: RunRecord, of: "fifo" | "causal"): boolean | null {
  const before = ({ node, id }: RecordedEvent, name: string) =>
    named(events, name).filter((event) => event.node === node && event.id < id);
  const causesOf = (event: RecordedEvent): RecordedEvent[] => {
    const sent = named(events, "broadcast").find((each) => idOf(each) === idOf(event))!;
    return [...before(sent, "broadcast"), ...(of === "causal" ? before(sent, "delivered") : [])];
  };
  const deliveries = named(events, "delivered");
  // A sender shows its own broadcast at once.
  if (deliveries.length + named(events, "broadcast").length === 0) return null;
  return deliveries.every((event) =>
    causesOf(event).every(
      (cause) =>
        field(cause, "origin") === event.node || before(event, "delivered").map(idOf).includes(idOf(cause)),
    ),
  );
}

const agree = (all: Events, by: (event: RecordedEvent) => unknown[], of: (event: RecordedEvent) => unknown) =>
  [...Map.groupBy(all, (event) => [field(event, "group"), ...by(event)].join()).values()].every((alike) =>
    areAlike(alike.map(of)),
  );

/** A term has one leader, and an index has one entry that is applied. */
function raftIsSafe({ events }: RunRecord): boolean {
  const leaders = named(events, "raft-role").filter((event) => field(event, "role") === "leader");
  return (
    agree(
      leaders,
      (event) => [field(event, "term")],
      ({ node }) => node,
    ) &&
    agree(
      named(events, "raft-apply"),
      (event) => [field(event, "index")],
      (event) => field(event, "request"),
    )
  );
}

const knowsMore = (one: RecordedEvent, other: RecordedEvent) =>
  field(one, "epoch") === field(other, "epoch") && (one.clock![other.node] ?? 0) > other.clock![other.node]!;

/** By vector clocks, not by messages: no cut knows of a later event of a node than that node's own cut. */
function cutsAreConsistent({ events }: RunRecord): boolean {
  const cuts = named(events, "snapshot-cut");
  return cuts.length > 0 && !cuts.some((one) => cuts.some((other) => knowsMore(one, other)));
}

/** Every node counts as a replica of every key. One alone has none to agree with. */
const replicasAgree: Property = (record) =>
  upIn(record).length < 2 ? null : areAlike(upIn(record).map((node) => copiesAt(record, node)));

function idsDiffer({ calls }: RunRecord): boolean | null {
  const ids = calls.flatMap(({ answer }) => (answer?.ok === true ? (answer.minted ?? []) : []));
  return ids.length === 0 ? null : areDistinct(ids);
}

const ofKey = (key?: string) => (key === undefined ? "" : ` of ${key}`);

/** With the words by which its row is known. */
function propertyIn(expected: Expectation): [words: string, Property] | null {
  if ("check" in expected)
    return expected.check.model === "kv" && !expected.check.only ? ["is linearizable", isLinearizable] : null;
  if ("delivery-violations" in expected) {
    const { of: kept, order } = expected["delivery-violations"];
    if (kept === "total" || order !== undefined) return null;
    return [kept === "fifo" ? "FIFO order" : "causal order", (record) => keepsOrder(record, kept)];
  }
  if ("lost-writes" in expected || "no-lost-writes" in expected) {
    const key = "lost-writes" in expected ? expected["lost-writes"].key : undefined;
    return [`writes${ofKey(key)} survive`, (record) => writesSurvive(record, key)];
  }
  if ("stale-reads" in expected) {
    const { key } = expected["stale-reads"];
    return [`reads${ofKey(key)} see`, (record) => readsAreFresh(accessesIn(record, key))];
  }
  if ("unique-ids" in expected) return ["ids differ", idsDiffer];
  if ("raft-invariants" in expected) return ["Raft's invariants", raftIsSafe];
  if ("converged" in expected) return ["replicas agree", replicasAgree];
  return "consistent-cuts" in expected ? ["snapshot is consistent", cutsAreConsistent] : null;
}

export function propertiesAreRight({ runs, comparison }: Compared): string[] {
  const known = new Map([
    ...Object.entries(algorithms[runs.left.record.kind ?? ""] ?? {}),
    ...runs.scenario.expect.map(propertyIn).filter((each) => each !== null),
  ]);
  const rows = Map.groupBy(
    comparison.rows.filter(({ topic }) => topic.about.kind === "property"),
    ({ topic }) => [...known.keys()].find((words) => topic.about.key!.includes(words)),
  );
  const wrong = [...known].flatMap(([words, holds]) => {
    const truth = [holds(runs.left.record), holds(runs.right.record)];
    const said = rows.get(words)?.flatMap(({ left, right }) => [left.value, right.value]);
    // Only a result that is the same may have no row.
    if (said === undefined ? areAlike(truth) : isSame(said, truth)) return [];
    return `wrong property: "${words}" is ${JSON.stringify(truth)}, not ${JSON.stringify(said ?? [])}`;
  });
  return [...wrong, ...(rows.get(undefined) ?? []).map(({ topic }) => `unchecked property: ${topic.name}`)];
}
