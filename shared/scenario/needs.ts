/**
 * The features that each part of a scenario needs from its kind of node. A scenario that uses a part without them is
 * refused (parse/features.ts). The types make every table complete, so a new part does not compile without its line.
 */
import { byFault, byStormChoice } from "../faults/table.ts";
import type { Requirement } from "../node/features.ts";
import type {
  Action,
  ActionName,
  ExpectationName,
  FaultKind,
  Scenario,
  Show,
  conditionSchemas,
} from "./schema.ts";
import type { PictureOptions } from "./schema/slides.ts";

type Needs<Name extends PropertyKey> = Readonly<Record<Name, readonly Requirement[]>>;
type Load = NonNullable<Scenario["load"]>;

/** The lines of a table for all parts with the same needs. */
function needing<const Names extends readonly string[]>(
  needs: readonly Requirement[],
  names: Names,
): Needs<Names[number]> {
  return Object.fromEntries(names.map((name) => [name, needs])) as Needs<Names[number]>;
}

export const clusterNeeds: Needs<Exclude<keyof Scenario["cluster"], "system" | "workload">> = {
  ...needing([], ["kind", "settings", "nodes"]),
  ...needing(["membership"], ["preset", "gossip", "membership"]),
  ...needing(["ring"], ["n", "r", "w", "virtualNodes", "requestTimeout", "traceClients", "replication"]),
  capacity: ["overload"],
  ...needing(["ring"], ["zones", "zoneAware", "zoneLatency"]),
  modules: ["raft"],
  ...needing(["storage"], ["clocks", "storage"]),
};

export const actionNeeds: Needs<ActionName> = {
  ...byFault(({ needs }) => needs),
  ...needing(["requests"], ["put", "get", "delete", "fill", "get-all"]),
  ...needing([], ["call", "snapshot", "note"]),
  ...needing(["keys"], ["pace", "hold", "deliver-all", "pass-time"]),
  ...needing(["choices"], ["deliver", "drop", "duplicate", "release"]),
  ...needing(["algorithm"], ["act", "crash", "betray", "fire"]),
  ...needing(["ring"], ["compare", "settings", "zone-latency"]),
  capacity: ["overload"],
  ...needing(["broadcast"], ["local", "tell", "broadcast", "mint"]),
  ...needing(
    ["raft"],
    [
      "transaction",
      "append",
      "reduce",
      "query",
      "transfer",
      "voters",
      "campaign",
      "recover",
      "cluster-snapshot",
    ],
  ),
  ...needing(["leaders"], ["kill-leader", "pause-leader", "isolate-leader"]),
};

/** The fields of put, get, delete and get-all. */
export const requestNeeds: Needs<keyof Action<"put">["value"] | keyof Action<"get-all">["value"]> = {
  ...needing([], ["node", "key", "keys", "prefix", "value", "client", "as"]),
  ...needing(["dots"], ["context", "orBlind", "token"]),
  ...needing(["ring"], ["n", "r", "w", "sloppy", "consistency"]),
  if: ["raft"],
};

/** The settings of links, in "network" and in the action "link". */
export const linkNeeds: Needs<keyof NonNullable<Scenario["network"]>> = {
  ...needing([], ["latency", "loss", "duplicate", "reorder", "blocked"]),
  bandwidth: ["system"],
};

export const conditionNeeds: Needs<keyof typeof conditionSchemas> = {
  ...needing([], ["event", "idle", "calm"]),
  settled: ["membership"],
  ...needing(["raft"], ["leader", "caught-up"]),
  role: ["system"],
};

export const faultNeeds: Needs<FaultKind> = {
  ...byStormChoice(({ needs }) => needs),
  crash: ["algorithm"],
  ...needing(["membership"], ["join", "leave"]),
  ...needing(["ring"], ["slow-leave", "settings"]),
  ...needing(["ring", "storage"], ["lose-disk", "lose-owners", "rot"]),
  ...needing(["ring", "membership"], ["replace", "lose-node"]),
  ...needing(["leaders"], ["kill-leader", "pause-leader", "isolate-leader"]),
  ...needing(["raft"], ["transfer", "voters", "campaign", "recover"]),
};

export const loadNeeds: Needs<keyof Load> = {
  for: ["requests"],
  actions: ["algorithm"],
  replay: ["foreign"],
  ...needing([], ["clients", "rate", "minOperations", "workload", "keys", "prefixes", "mix", "stick"]),
  ...needing(["dots"], ["contexts", "retries"]),
  ...needing(["ring"], ["n", "r", "w", "sloppy", "consistency"]),
  client: ["overload"],
};

export const mixNeeds: Needs<keyof Load["mix"]> = {
  ...needing(["requests"], ["put", "get", "delete"]),
  mint: ["broadcast"],
  cas: ["atomics"],
  ...needing(["system"], ["add", "read"]),
  append: ["raft"],
};

export const expectationNeeds: Needs<ExpectationName> = {
  ...needing([], ["event", "order", "before", "concurrent", "past", "operations"]),
  ...needing(["algorithm"], ["always", "at-end"]),
  ...needing(["program"], ["workload", "figures"]),
  ...needing(["requests"], ["check", "next-write"]),
  ...needing(
    ["broadcast"],
    [
      "stamps",
      "earlier-by-wall-clock",
      "sorted-by",
      "lamport-without-cause",
      "delivery-violations",
      "held",
      "unique-ids",
    ],
  ),
  ...needing(
    ["dots"],
    [
      "no-lost-writes",
      "latest-values",
      "causal-sessions",
      "fresh-reads",
      "lost-writes",
      "stale-reads",
      "state",
    ],
  ),
  ...needing(["dots", "ring"], ["explained-reads", "converged"]),
  ...needing(["ring"], ["exchange", "moved"]),
  ...needing(["membership"], ["membership", "settled", "same-view", "spread"]),
  ...needing(["raft"], ["raft-invariants", "leader", "new-terms", "caught-up", "consistent-cuts"]),
};

/** The figures of slides. */
export const figureNeeds: Needs<keyof PictureOptions> = {
  diagram: [],
  ...needing(["raft"], ["links", "logs"]),
  disks: ["dots", "storage"],
  ...needing(["ring"], ["merkle", "ring"]),
  spread: ["membership"],
};

/** The views that `show` opens. */
export const panelNeeds: Needs<Show["panel"]> = {
  links: [],
  key: ["requests"],
  members: ["membership"],
  ...needing(["ring"], ["merkle", "ring"]),
  raft: ["raft"],
  storage: ["storage"],
};
