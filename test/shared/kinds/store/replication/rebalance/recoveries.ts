/** Simulated recoveries of node A, judged by the oracle of ./last-copies.ts. */
import { expect } from "vitest";
import { parseScenario } from "../../../../../../shared/scenario/parse.ts";
import { simulate } from "../../../../../../shared/simulation/simulate.ts";
import { watchLastCopies } from "./last-copies.ts";

const shapes = {
  "N = 1": { nodes: ["A", "B", "C"], n: 1, r: 1, w: 1 },
  "N = 3": { nodes: ["A", "B", "C"], n: 3, r: 2, w: 2 },
  "R = W = 1": { nodes: ["A", "B", "C"], n: 3, r: 1, w: 1 },
  "five nodes": { nodes: ["A", "B", "C", "D", "E"], n: 3, r: 2, w: 2 },
  "N = 2": { nodes: ["A", "B", "C", "D", "E"], n: 2, r: 1, w: 1 },
};
const harms = ["rebuild", "salvage", "truncate", "power cut", "old copy"] as const;
/** What happens to B and C. "First" means while A is down. */
const fates = [
  "healthy",
  "late",
  "gone",
  "gone during the resync",
  "damaged",
  "wiped",
  "replaced first",
  "evicted first",
] as const;
/** What the operator does after the start of A, before B and C meet the end of their fate. */
const sequels = [
  "nothing",
  "A leaves",
  "A leaves at once",
  "a node joins",
  "a node joins, and A leaves",
] as const;

export interface Recovery {
  readonly shape: keyof typeof shapes;
  readonly harm: (typeof harms)[number] | "empty disk";
  readonly peers: (typeof fates)[number];
  /** A's disk is from before some deletes and their purge. Otherwise it has writes that reached no other replica. */
  readonly missesPurge: boolean;
  readonly sequel: (typeof sequels)[number];
}

/** False for the combinations that the node or the command refuses. */
function isPossible({ shape, harm, peers, sequel }: Recovery): boolean {
  const { nodes, n, w } = shapes[shape];
  // A simulated node does not rebuild when it is the only machine.
  if (harm === "rebuild" && peers === "evicted first" && nodes.length === 3) return false;
  // A decommission needs N other nodes. With W = 1, a leaving node sends its keys to all that remain.
  return !sequel.startsWith("A leaves") || nodes.length > n || w === 1;
}

export const recoveries: readonly Recovery[] = sequels
  .flatMap((sequel) => harms.map((harm) => ({ sequel, harm })))
  .flatMap((partial) => fates.map((peers) => ({ ...partial, peers })))
  .flatMap((partial) => (Object.keys(shapes) as Recovery["shape"][]).map((shape) => ({ ...partial, shape })))
  .flatMap((partial) => [false, true].map((missesPurge) => ({ ...partial, missesPurge })))
  .filter(isPossible);

/** A starts on an empty disk while all its seeds are down. It takes writes, and must serve no read. */
export const emptyDisks: readonly Recovery[] = recoveries
  .filter(({ harm, peers }) => harm === "salvage" && peers === "late")
  .filter(({ shape, sequel }) => shapes[shape].nodes.length === 3 && !sequel.includes("leaves"))
  .map((recovery) => ({ ...recovery, harm: "empty disk" }));

export function play(scenario: object, seed = 1) {
  const parsed = parseScenario(JSON.stringify({ name: "recovery", ...scenario }), "recovery.yaml");
  return simulate({ scenario: parsed, seed, version: "test", buggify: false, hasher: null });
}

const keysOf = (prefix: string, length: number) => Array.from({ length }, (_, index) => `${prefix}${index}`);
const [kept, deleted, lone] = [keysOf("kept", 12), keysOf("deleted", 18), keysOf("lone", 6)];
const missed = keysOf("missed", 4);
const both = (action: (node: string) => object) => ["B", "C"].map(action);
const puts = (keys: string[], w: number, value = "first") =>
  keys.map((key) => ({ put: { node: "A", key, value, w, context: "blind" } }));
const withoutSeeds = [
  ...puts(["alone"], 1),
  ...kept.map((key) => ({ get: { node: "A", key, r: 1, as: "too early" } })),
];
const withKeys = ["HANDOVER", "REPAIR", "REPAIRED"];
const dropping = (message: string) => ({ rule: { do: "drop", message, name: message } });

/** A misses acknowledged writes, and then coordinates their deletes, which have no context. */
const deletesOfMissedWrites = ({ n, w }: { readonly n: number; readonly w: number }): object[] => [
  { rule: { do: "drop", message: "REPLICATE", to: "A", name: "missed" } },
  ...missed.map((key) => ({ put: { node: "B", key, value: "first", w, context: "blind" } })),
  { "end-rule": "missed" },
  ...missed.map((key) => ({ delete: { node: "A", key, w: n } })),
];

/** The steps before the start of A, and the actions after it. */
function stepsOfFate(fate: Recovery["peers"]): [object[], object[]] {
  const [kill, restart] = [both((node) => ({ kill: node })), both((node) => ({ restart: node }))];
  const [wipe, remove] = [both((node) => ({ wipe: node })), both((node) => ({ remove: node }))];
  // With R + W ≤ N, a resync or an eviction ends without A once A is declared dead.
  const withoutA = { after: "15s", do: { snapshot: "without A" } };
  switch (fate) {
    case "healthy":
      return [[], []];
    case "late":
      return [[{ do: kill }], restart];
    case "gone":
      return [[{ do: kill }], remove];
    case "gone during the resync":
      return [
        [{ do: withKeys.map(dropping) }],
        [...kill, ...withKeys.map((name) => ({ "end-rule": name })), ...remove],
      ];
    case "damaged":
      return [[{ do: [...kill, ...both((node) => ({ disk: { node, rot: 1 } }))] }], restart];
    case "wiped":
      return [[{ do: [...kill, ...wipe] }], restart];
    case "replaced first":
      return [[{ do: [...kill, ...wipe, ...restart] }, withoutA], []];
    case "evicted first":
      return [[{ do: [...kill, ...remove] }, withoutA], []];
  }
}

/** A node that has left returns as an empty machine, and one that could not leave returns with its disk. */
const stepsOfSequel: Record<Recovery["sequel"], object[]> = {
  nothing: [],
  "A leaves": [{ after: "12s", do: [{ stop: "A" }, { restart: "A" }] }],
  "A leaves at once": [{ after: "1ms", do: [{ stop: "A" }, { restart: "A" }] }],
  "a node joins": [
    { after: "12s", do: { add: "F" } },
    { after: "5s", do: { snapshot: "joined" } },
  ],
  "a node joins, and A leaves": [
    { after: "12s", do: { add: "F" } },
    { after: "5s", do: [{ stop: "A" }, { restart: "A" }] },
  ],
};

function scenarioOf({ shape, harm, peers, missesPurge, sequel }: Recovery, seed: number) {
  const { n } = shapes[shape];
  const isCut = harm === "power cut";
  const [before, after] = stepsOfFate(peers);
  const isCopy = harm === "old copy";
  const damage = [
    ...(missesPurge || isCopy ? [{ "old-disk": { node: "A", of: missesPurge ? "early" : "late" } }] : []),
    ...(isCopy ? [] : [{ disk: { node: "A", rot: 1 } }]),
  ];
  // A start flushes the disk, so the power cut takes only the later writes.
  const flush = [{ kill: "A" }, { restart: "A" }];
  const steps = [
    ...(isCut ? [{ do: [...puts(["early"], n), ...flush] }] : []),
    { after: "1s", do: [...puts([...kept, ...deleted], n), { snapshot: "early" }] },
    ...(isCut && missesPurge ? [{ do: flush }] : []),
    { after: "1s", do: deleted.map((key) => ({ delete: { node: "A", key, w: n } })) },
    { do: deletesOfMissedWrites(shapes[shape]) },
    missesPurge
      ? { after: "10s", do: { snapshot: "purged" } }
      : { do: [dropping("REPLICATE"), ...puts(lone, 1), { "end-rule": "REPLICATE" }] },
    ...(isCopy && !missesPurge ? [{ do: [{ snapshot: "late" }, ...puts(["early"], n)] }] : []),
    { do: isCut ? [{ disk: { node: "A", tear: true } }, { kill: "A" }] : [{ kill: "A" }, ...damage] },
    ...(harm === "empty disk" ? [{ do: { wipe: "A" } }] : []),
    ...before,
    { do: [{ snapshot: "harmed" }, { restart: "A" }] },
    ...(seed % 2 === 0 ? [{ after: `${seed % 7}ms`, do: [{ kill: "A" }, { restart: "A" }] }] : []),
    ...(isCut ? [{ after: "50ms", do: puts(kept, 1, "second") }] : []),
    ...stepsOfSequel[sequel],
    ...(harm === "empty disk" ? [{ after: "35s", do: withoutSeeds }] : []),
    ...(after.length > 0 ? [{ after: "3s", do: after }] : []),
    // A node without peers looks for others for 30 s.
    ...(peers === "gone" || peers === "evicted first"
      ? [{ after: "30s", do: { snapshot: "searched" } }]
      : []),
    { when: { settled: true }, within: "60s", do: { snapshot: "settled" } },
    {
      after: "10s",
      do: ["early", ...(harm === "empty disk" ? ["alone"] : []), ...kept, ...deleted, ...missed, ...lone].map(
        (key) => ({
          get: { node: "A", key, r: 1, as: "reader" },
        }),
      ),
    },
  ];
  const storage = isCut ? { sync: "off" } : isCopy || harm === "empty disk" ? {} : { recovery: harm };
  const replication = { antiEntropyInterval: "1s", hintLifetime: "2s", tombstoneLifetime: "4s" };
  return { cluster: { ...shapes[shape], virtualNodes: 8, storage, replication }, steps };
}

export const nameOf = ({ harm, peers, shape, missesPurge, sequel }: Recovery): string =>
  `${harm}, peers ${peers}, ${shape}, ${missesPurge ? "a missed purge" : "last copies"}, then ${sequel}`;

/** A deleted key may return only with a warning, and only if no healthy replica could tell that it was deleted. */
export function expectRecovery(recovery: Recovery, seed: number) {
  const { harm, peers, shape } = recovery;
  const outcome = recover(recovery, seed);
  const { broken, owed, lost, returned, isWarned } = outcome;
  expect({ broken, lost }).toEqual({ broken: null, lost: [] });
  expect(outcome.undeleted).toEqual([]);
  // The other two may leave nothing of a disk.
  if (harm === "empty disk") expect(owed).toContain("alone=first");
  if (harm !== "truncate" && harm !== "power cut") expect(owed).not.toEqual([]);
  const hasReplicas = shape !== "N = 1" && (peers === "healthy" || peers === "late");
  // No disk shows that the copy is old, and with N = 1 the loss of the others concerns none of its keys.
  const isUndetectable =
    harm === "old copy" && shape === "N = 1" && (peers === "wiped" || peers === "replaced first");
  if (hasReplicas || !(isWarned || isUndetectable)) expect(returned).toEqual([]);
  return outcome;
}

function recover(recovery: Recovery, seed: number) {
  const { harm, peers } = recovery;
  using oracle = watchLastCopies({
    isTruncated: harm === "truncate",
    doomed: peers.startsWith("gone") ? ["B", "C"] : [],
  });
  const { record, verdict } = play(scenarioOf(recovery, seed), seed);
  expect(record.calls.filter(({ as, outcome }) => as === "too early" && outcome === "ok")).toEqual([]);
  return { broken: verdict.broken, ...oracle.judge(record) };
}
