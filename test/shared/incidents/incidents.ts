/** Short incidents. Together they use every fault of the store's lab, every change of members, and every choice by hand. */
import type { CommandParams } from "../../../shared/contract/contract.ts";
import type { NodeId } from "../../../shared/ids.ts";
import {
  type Act,
  action,
  byHand,
  type Cast,
  choose,
  command,
  deliver,
  deliverAll,
  failing,
  fault,
  get,
  heal,
  put,
  revive,
  type Step,
  step,
  wait,
} from "./steps.ts";

export type ResultKind =
  | "failed request"
  | "missed write"
  | "stale read"
  | "lost write"
  | "conflict"
  | "repair"
  | "election"
  | "suspicion"
  | "crash"
  | "failed leave";

export interface Incident {
  readonly name: string;
  readonly key: string;
  /** What its cluster must have. The cluster of a pair has what either of the two needs. */
  readonly needs?: "raft" | "flush off";
  /** Further settings of its cluster. */
  readonly replication?: CommandParams<"cluster.new">["replication"];
  /** Three of five nodes lose their data, which no Raft group survives. So it is not paired with one that needs Raft. */
  readonly endsRaft?: true;
  /** The results that it is there to bring about. */
  readonly shows: readonly ResultKind[];
  /** Faults of which each is enough for a result of this kind. The result is gone only without all of them. */
  readonly sufficient?: Partial<Record<ResultKind, readonly string[]>>;
  /** After the last one, all faults are ended, and the cluster comes to rest. */
  readonly steps: (cast: Cast) => Step[];
}

export const kill = (node: NodeId): Act => command("node.kill", { node });
export const wipe = (node: NodeId): Act[] => [kill(node), command("node.wipe", { node })];
export const isolate = (node: NodeId): Act => command("partition.make", { kind: "isolate", node });
const cutPower = (node: NodeId): Act => command("disk.fault", { node, fault: { kind: "power-cut" } });
export const block = (from: NodeId, to: NodeId): Act =>
  command("link.set", { from, to, settings: { blocked: true } });
const compare = (from: NodeId, to: NodeId): Step =>
  step(command("merkle.compare", { from, to }), { kind: "wait", ms: 300 });

/** Enough keys that some of them move with any change of members. */
const putSeveral = ({ a, key }: Cast): Step[] =>
  ["", "-2", "-3", "-4"].map((end) => put(a, key + end, "kept"));

const strong = { consistency: "strong" } as const;
const ann = { client: "Ann" };
const bob = { client: "Bob" };

const processIncidents: Incident[] = [
  {
    name: "two owners are killed",
    key: "seat",
    shows: ["failed request", "suspicion"],
    steps: ({ a, b, c, key }) => [fault("kill b", kill(b)), fault("kill c", kill(c)), put(a, key, "sold")],
  },
  {
    name: "one owner is paused and one is killed, and a write needs all three",
    key: "ticket",
    shows: ["failed request"],
    sufficient: { "failed request": ["pause", "kill"] },
    steps: ({ a, b, c, key }) => [
      fault("pause", command("node.pause", { node: b })),
      fault("kill", kill(c)),
      put(a, key, "sold", { w: 3 }),
      step(command("node.resume", { node: b })),
    ],
  },
  {
    name: "an owner loses its clock, and is down during a later write",
    key: "profile",
    shows: ["missed write", "repair"],
    steps: ({ a, b, key }) => [
      put(b, key, "old"),
      fault("lose the clock", command("node.restart", { node: b, clock: "lose" })),
      wait(2_000),
      fault("kill", kill(b)),
      put(a, key, "new"),
    ],
  },
  {
    name: "the leader is killed",
    key: "lock",
    needs: "raft",
    shows: ["election"],
    steps: ({ leader, follower, key }) => [
      put(follower, key, "first", strong),
      fault("kill", kill(leader)),
      wait(2_000),
      put(follower, key, "second", strong),
    ],
  },
];

const diskIncidents: Incident[] = [
  {
    name: "all owners lose their power after a harmless restart",
    key: "order",
    needs: "flush off",
    endsRaft: true,
    shows: ["lost write", "stale read"],
    steps: ({ a, b, c, key }) => [
      fault("restart", command("node.restart", { node: c })),
      wait(2_000),
      put(a, key, "paid", { w: 3 }),
      fault("power of a", cutPower(a)),
      fault("power of b", cutPower(b)),
      fault("power of c", cutPower(c)),
      revive,
      wait(3_000),
      get(a, key, { r: 3 }),
    ],
  },
  {
    name: "the only copy is wiped",
    key: "invoice",
    shows: ["lost write", "stale read"],
    steps: ({ a, b, key }) => [
      fault("isolate", isolate(a)),
      put(a, key, "sent", { w: 1 }),
      fault("wipe", ...wipe(a)),
      heal,
      revive,
      get(b, key),
    ],
  },
  {
    name: "all owners are wiped, one of them also earlier and without harm",
    key: "receipt",
    endsRaft: true,
    shows: ["repair", "lost write"],
    steps: ({ a, b, c, key }) => [
      put(a, key, "signed", { w: 3 }),
      fault("early wipe", ...wipe(a)),
      revive,
      fault("wipe a", ...wipe(a)),
      fault("wipe b", ...wipe(b)),
      fault("wipe c", ...wipe(c)),
    ],
  },
  {
    name: "an owner gets its old disk back",
    key: "draft",
    shows: ["repair"],
    steps: ({ a, b, key }) => [
      step({ kind: "keep disks", label: "before" }),
      put(a, key, "final"),
      fault("old disk", kill(b), action({ name: "old-disk", value: { node: b, of: "before" } })),
      revive,
      wait(2_000),
      compare(a, b),
    ],
  },
  {
    name: "a slow disk makes a write time out",
    key: "report",
    shows: ["failed request"],
    steps: ({ a, b, key }) => [
      fault("slow disk", command("disk.fault", { node: b, fault: { kind: "slow", ms: 2_500 } })),
      put(a, key, "late", { w: 3 }),
      step(command("disk.fault", { node: b, fault: { kind: "heal" } })),
    ],
  },
  {
    name: "one disk is full and one fails",
    key: "upload",
    shows: ["crash", "failed request"],
    steps: ({ a, b, c, key }) => [
      fault("full disk", command("disk.fault", { node: b, fault: { kind: "full" } })),
      fault(
        "failing disk",
        command("disk.fault", {
          node: c,
          fault: { kind: "fail", operation: "write", nth: 1, lasts: "always" },
        }),
      ),
      put(a, key, "large"),
    ],
  },
];

const networkIncidents: Incident[] = [
  {
    name: "both sides of a partition write",
    key: "basket",
    shows: ["conflict", "stale read"],
    steps: ({ a, b, c, key }) => [
      put(a, key, "bread"),
      fault("partition", isolate(a)),
      put(a, key, "milk", { w: 1 }),
      get(c, key),
      put(b, key, "eggs"),
      heal,
      compare(a, b),
    ],
  },
  {
    name: "a blind write makes siblings, while a partition makes no difference",
    key: "wishes",
    shows: ["conflict"],
    steps: ({ a, b, key }) => [
      put(a, key, "bread"),
      fault("partition", isolate(a)),
      put(b, key, "milk"),
      put(a, key, "eggs", { w: 1, context: {} }),
      heal,
      compare(a, b),
    ],
  },
  {
    name: "a fast clock wins against a later write",
    key: "last-write",
    shows: ["conflict", "lost write"],
    steps: ({ a, b, key }) => [
      fault("partition", isolate(a)),
      fault("fast clock", command("node.clock", { node: a, offset: 3_000 })),
      put(a, key, "early", { w: 1 }),
      put(b, key, "late"),
      step(command("node.clock", { node: a, offset: 0 })),
      heal,
      compare(a, b),
    ],
  },
  {
    name: "one link loses all messages and one is slow",
    key: "message",
    shows: ["failed request"],
    steps: ({ a, b, c, key }) => [
      fault("loss", command("link.set", { from: a, to: b, settings: { loss: 1 } })),
      fault(
        "delay",
        command("link.set", { from: a, to: c, settings: { latency: { kind: "constant", ms: 2_500 } } }),
      ),
      put(a, key, "hello"),
    ],
  },
  {
    name: "a rule drops a copy and a link is clogged",
    key: "parcel",
    shows: ["failed request"],
    steps: ({ a, b, c, key }) => [
      fault(
        "rule",
        action({ name: "rule", value: { do: "drop", message: "REPLICATE", to: b, key, name: "no copy" } }),
      ),
      fault("clog", action({ name: "clog", value: { from: a, to: c } })),
      put(a, key, "shipped"),
      step(command("rule.end", { name: "no copy" })),
    ],
  },
  {
    name: "one link is cut, and one owner is isolated",
    key: "signal",
    shows: ["failed request"],
    steps: ({ a, b, c, key }) => [
      fault("cut", action({ name: "cut", value: { from: a, to: b } })),
      fault("isolate", action({ name: "isolate", value: c })),
      put(a, key, "green"),
    ],
  },
  {
    name: "the leader is cut off",
    key: "lease",
    needs: "raft",
    shows: ["election", "failed request"],
    steps: ({ leader, key }) => [
      fault("isolate", isolate(leader)),
      put(leader, key, "mine", strong),
      wait(1_000),
    ],
  },
];

const memberIncidents: Incident[] = [
  {
    name: "a node joins",
    key: "city",
    shows: ["repair"],
    steps: (cast) => [...putSeveral(cast), fault("add", command("node.add", {}))],
  },
  {
    name: "a node is killed while it joins, and is removed",
    key: "street",
    shows: [],
    steps: (cast) => [
      ...putSeveral(cast),
      // The join waits for the keys of the paused node.
      fault("pause", command("node.pause", { node: cast.a })),
      fault("add", command("node.add", {}), { kind: "wait", ms: 100 }),
      fault("kill", kill(cast.newcomer)),
      step(command("node.resume", { node: cast.a })),
      wait(1_000),
      fault("remove", command("node.remove", { node: cast.newcomer })),
    ],
  },
  {
    name: "an owner leaves",
    key: "song",
    shows: ["repair"],
    steps: ({ a, b, key }) => [put(a, key, "kept"), fault("remove", command("node.remove", { node: b }))],
  },
  {
    name: "an owner cannot leave over a blocked link",
    key: "album",
    shows: ["failed leave"],
    steps: ({ a, b, heir, key }) => [
      put(a, key, "kept"),
      fault("block", block(b, heir), block(heir, b)),
      fault("stop", failing("node.stop", { node: b })),
    ],
  },
  {
    name: "an owner stops, misses a write and returns",
    key: "note",
    shows: ["repair"],
    steps: ({ a, b, key }) => [
      put(a, key, "old"),
      fault("stop", command("node.stop", { node: b })),
      put(a, key, "new"),
    ],
  },
  {
    name: "a killed owner is evicted",
    key: "film",
    shows: ["repair"],
    steps: ({ a, b, key }) => [
      put(a, key, "kept"),
      fault("evict", kill(b), { kind: "wait", ms: 1_000 }, command("node.remove", { node: b })),
    ],
  },
];

const handIncidents: Incident[] = [
  {
    name: "an old context makes siblings, while a held copy makes no difference",
    key: "cart",
    shows: ["conflict"],
    steps: ({ a, b, c, key }) => [
      put(a, key, "bread", ann),
      get(c, key, bob),
      byHand,
      put(a, key, "milk", ann),
      choose("hold", ["copy", a, c]),
      deliver(["copy", a, b], ["ack", b, a]),
      put(c, key, "eggs", bob),
      deliverAll,
    ],
  },
  {
    name: "a held copy makes siblings, as in the tutorial",
    key: "shopping",
    shows: ["conflict"],
    steps: ({ a, b, c, key }) => [
      put(a, key, "bread"),
      byHand,
      put(a, key, "milk"),
      deliver(["copy", a, b], ["ack", b, a]),
      choose("hold", ["copy", a, c]),
      put(c, key, "eggs"),
      deliverAll,
    ],
  },
  {
    name: "a held copy makes a stale read, and then siblings",
    key: "list",
    shows: ["stale read", "conflict"],
    steps: ({ a, b, c, key }) => [
      put(a, key, "bread", ann),
      byHand,
      put(a, key, "milk", ann),
      choose("hold", ["copy", a, c]),
      deliver(["copy", a, b], ["ack", b, a]),
      get(c, key, { ...bob, r: 1 }),
      put(c, key, "eggs", bob),
      deliverAll,
    ],
  },
  {
    name: "one copy is duplicated and one is dropped, and a read repairs it",
    key: "menu",
    shows: ["missed write", "repair"],
    steps: ({ a, b, c, key }) => [
      byHand,
      put(a, key, "soup"),
      choose("drop", ["copy", a, c]),
      choose("duplicate", ["copy", a, b]),
      deliverAll,
      get(a, key, { r: 3 }),
      deliverAll,
    ],
  },
];

export const incidents: readonly Incident[] = [
  ...diskIncidents,
  ...processIncidents,
  ...networkIncidents,
  ...memberIncidents,
  ...handIncidents,
];

export const incidentOf = (key: string): Incident => incidents.find((incident) => incident.key === key)!;
