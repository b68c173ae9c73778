/**
 * Simulated recoveries of node A, and their oracle: every intact acknowledged value that was on a surviving disk before
 * the start is served afterwards, unless a client has deleted it. The simulator has no `set-aside/`, so only the rows
 * that `truncate` discards are excused. The oracle reads the disks and the clients' results, and no events.
 */
import { vi } from "vitest";
import type { KeyState } from "../../../../../../shared/clock/dotted.ts";
import type { Key } from "../../../../../../shared/ids.ts";
import { parseScenario } from "../../../../../../shared/scenario/parse.ts";
import type { DiskImage } from "../../../../../../shared/simulation/disk.ts";
import { Machines } from "../../../../../../shared/simulation/machines.ts";
import { simulate } from "../../../../../../shared/simulation/simulate.ts";

export const shapes = {
  "N = 1": { nodes: ["A", "B", "C"], n: 1, r: 1, w: 1 },
  "N = 3": { nodes: ["A", "B", "C"], n: 3, r: 2, w: 2 },
  "R = W = 1": { nodes: ["A", "B", "C"], n: 3, r: 1, w: 1 },
  "five nodes": { nodes: ["A", "B", "C", "D", "E"], n: 3, r: 2, w: 2 },
};
export const harms = ["rebuild", "salvage", "truncate", "power cut"] as const;
/** What happens to B and C. */
export const fates = ["healthy", "late", "gone", "gone during the resync", "damaged", "wiped"] as const;

export interface Recovery {
  readonly shape: keyof typeof shapes;
  readonly harm: (typeof harms)[number];
  readonly peers: (typeof fates)[number];
  /** A's disk is from before some deletes and their purge. Otherwise it has writes that reached no other replica. */
  readonly missesPurge: boolean;
}

export function play(scenario: object, seed = 1) {
  const parsed = parseScenario(JSON.stringify({ name: "recovery", ...scenario }), "recovery.yaml");
  return simulate({ scenario: parsed, seed, version: "test", buggify: false, hasher: null });
}

const keysOf = (prefix: string, length: number) => Array.from({ length }, (_, index) => `${prefix}${index}`);
const [kept, deleted, lone] = [keysOf("kept", 12), keysOf("deleted", 6), keysOf("lone", 6)];
const both = (action: (node: string) => object) => ["B", "C"].map(action);
const puts = (keys: string[], w: number, value = "first") =>
  keys.map((key) => ({ put: { node: "A", key, value, w, context: "blind" } }));
const withKeys = ["HANDOVER", "REPAIR", "REPAIRED"];
const dropping = (message: string) => ({ rule: { do: "drop", message, name: message } });

function scenarioOf({ shape, harm, peers, missesPurge }: Recovery, seed: number) {
  const { n } = shapes[shape];
  const isCut = harm === "power cut";
  const [killPeers, restartPeers] = [both((kill) => ({ kill })), both((restart) => ({ restart }))];
  const removePeers = both((remove) => ({ remove }));
  const [before, after] = {
    healthy: [[], []],
    late: [killPeers, restartPeers],
    gone: [killPeers, removePeers],
    "gone during the resync": [
      withKeys.map(dropping),
      [...killPeers, ...withKeys.map((name) => ({ "end-rule": name })), ...removePeers],
    ],
    damaged: [[...killPeers, ...both((node) => ({ disk: { node, rot: 1 } }))], restartPeers],
    wiped: [[...killPeers, ...both((wipe) => ({ wipe }))], restartPeers],
  }[peers] as [object[], object[]];
  const damage = [
    ...(missesPurge ? [{ "old-disk": { node: "A", of: "early" } }] : []),
    { disk: { node: "A", rot: 1 } },
  ];
  const steps = [
    // A start flushes the disk, so the power cut takes only the later writes.
    ...(isCut ? [{ do: [...puts(["early"], n), { kill: "A" }, { restart: "A" }] }] : []),
    { after: "1s", do: [...puts([...kept, ...deleted], n), { snapshot: "early" }] },
    { do: deleted.map((key) => ({ delete: { node: "A", key, w: n } })) },
    missesPurge
      ? { after: "10s", do: { snapshot: "purged" } }
      : { do: [dropping("REPLICATE"), ...puts(lone, 1), { "end-rule": "REPLICATE" }] },
    { do: isCut ? [{ disk: { node: "A", tear: true } }, { kill: "A" }] : [{ kill: "A" }, ...damage] },
    { do: [...before, { snapshot: "harmed" }, { restart: "A" }] },
    ...(seed % 2 === 0 ? [{ after: `${seed % 7}ms`, do: [{ kill: "A" }, { restart: "A" }] }] : []),
    ...(isCut ? [{ after: "50ms", do: puts(kept, 1, "second") }] : []),
    ...(after.length > 0 ? [{ after: "3s", do: after }] : []),
    // A node without peers looks for others for 30 s.
    ...(peers === "gone" ? [{ after: "30s", do: { snapshot: "searched" } }] : []),
    { when: { settled: true }, within: "60s", do: { snapshot: "settled" } },
    {
      after: "10s",
      do: ["early", ...kept, ...deleted, ...lone].map((key) => ({ get: { node: "A", key, r: 1 } })),
    },
  ];
  const storage = isCut ? { sync: "off" } : { recovery: harm };
  const replication = { antiEntropyInterval: "1s", hintLifetime: "2s", tombstoneLifetime: "4s" };
  return { cluster: { ...shapes[shape], virtualNodes: 8, storage, replication }, steps };
}

function intactValues({ tables, damaged }: DiskImage, harm: Recovery["harm"]): string[] {
  const rows = [...tables.rows("kv", "keys")];
  const firstDamage = Math.min(
    ...rows.filter(({ key }) => damaged.has(key as Key)).map(({ from }) => from!.index),
  );
  return rows
    .filter(({ key, from }) => (harm === "truncate" ? from!.index < firstDamage : !damaged.has(key as Key)))
    .flatMap(({ key, row }) => (row as unknown as KeyState).versions.map(({ value }) => `${key}=${value}`));
}

/** `lost` are the values that the oracle misses, and `returned` the deleted ones that are served. */
export function recover(recovery: Recovery, seed: number) {
  const { harm, peers } = recovery;
  let intact: string[] = [];
  let startsLeft = harm === "power cut" ? 3 : 2;
  // oxlint-disable-next-line typescript/unbound-method -- It is called with its object.
  const { start } = Machines.prototype;
  using _ = vi.spyOn(Machines.prototype, "start").mockImplementation(function (
    this: Machines,
    machine,
    started,
  ) {
    if (machine.node === "A" && --startsLeft === 0) {
      const surviving = this.all().filter(({ node }) => !peers.startsWith("gone") || !"BC".includes(node));
      intact = surviving.flatMap(({ disk }) => intactValues(disk.image(), harm));
    }
    start.call(this, machine, started);
  });
  const { record, verdict } = play(scenarioOf(recovery, seed), seed);
  const [acknowledged, served] = [new Set<string>(), new Set<string>()];
  for (const {
    call: { request },
    answer,
  } of record.calls) {
    if (request.kind !== "data" || answer?.ok !== true) continue;
    if (request.op === "put") acknowledged.add(`${request.key}=${request.value}`);
    if (request.op === "get") for (const value of answer.values ?? []) served.add(`${request.key}=${value}`);
  }
  const owed = [...acknowledged].filter((value) => intact.includes(value) && !value.startsWith("deleted"));
  return {
    broken: verdict.broken,
    owed,
    lost: owed.filter((value) => !served.has(value)),
    returned: [...served].filter((value) => value.startsWith("deleted")),
    isWarned: record.events.some(
      ({ name, detail }) => name === "may-be-lost" || detail?.["mayLackWrites"] === true,
    ),
  };
}
