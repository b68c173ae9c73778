/** Short storms under a load with the retrying client, for each way to ask the store. The store is correct, so none may fail. */
import { checkAnswers } from "../../../shared/checks/check-answers.ts";
import { historyToJsonLines } from "../../../shared/checks/reading/json-lines.ts";
import { SessionHistory } from "../../../shared/checks/recorded/session-history.ts";
import type { History } from "../../../shared/checks/types.ts";
import { runHistory } from "../../../shared/kinds/dialects.ts";
import type { RetryPolicy } from "../../../shared/overload/client-settings.ts";
import { type Scenario, scenarioSchema } from "../../../shared/scenario/schema.ts";
import { simulate } from "../../../shared/simulation/simulate.ts";
import { read } from "../checks/history-files.ts";

const faults = ["kill", "pause", "partition", "isolate", "one-way", "loss", "duplicate", "delay", "clog"];
const prefixes = ["k", "last-", "count-", "set-"];
const conflicts = { "last-": "last-write-wins", "count-": "counter", "set-": "set" };
const explained = [{ "explained-reads": true }, { converged: true }, { settled: true }];
/** Not for last-write-wins, which loses concurrent writes by design. */
const eventual = [...explained, { "no-lost-writes": true }];
const strong = [{ "raft-invariants": "hold" }, { check: { model: "kv" } }];

interface Way {
  readonly cluster?: object;
  readonly replication?: object;
  readonly load?: object;
  readonly steps?: readonly object[];
  readonly moreFaults?: readonly string[];
  readonly expect: readonly object[];
}

const ways = {
  "R = W = 1": { cluster: { r: 1, w: 1 }, expect: eventual },
  "R = W = 2": { expect: [...eventual, { "fresh-reads": true }] },
  strong: {
    replication: { consistency: "strong", antiEntropyInterval: 0 },
    load: { mix: { put: 3, get: 4, delete: 1, cas: 2 } },
    moreFaults: ["kill-leader", "pause-leader", "isolate-leader"],
    expect: strong,
  },
  sloppy: { replication: { sloppy: true }, expect: eventual },
  contexts: { load: { contexts: 0.6 }, expect: [...eventual, { "fresh-reads": true }] },
  "each conflict strategy": { load: { prefixes, keys: 1, contexts: 0.3 }, expect: explained },
  "any quorum": {
    load: { prefixes, keys: 1, contexts: 0.3, r: "any", w: "any", sloppy: "any" },
    expect: explained,
  },
  "joins and leaves": {
    load: { prefixes, keys: 1 },
    moreFaults: ["join", "leave", "join", "leave"],
    expect: explained,
  },
  "counters and sets": {
    cluster: { r: 1, w: 1 },
    load: { prefixes: ["count-", "set-"], keys: 2 },
    expect: eventual,
  },
  "last-write-wins": { load: { prefixes: ["last-"], contexts: 0.6 }, expect: explained },
  "a causal reader": {
    cluster: { r: 1, w: 1 },
    steps: [
      {
        do: [1, 2, 3, 4].map((n) => ({
          get: { node: `node-${n}`, key: "k1", consistency: "causal", client: "reader" },
        })),
        repeat: { times: 8, every: "500ms" },
      },
    ],
    expect: [{ "causal-sessions": true }],
  },
  operators: {
    // Longer than the delays of a slow leave.
    replication: { tombstoneLifetime: "8s", hintLifetime: "2s" },
    load: { prefixes, keys: 1, contexts: 0.3 },
    moreFaults: [
      "clock",
      "lose-clock",
      "stop",
      "stop-all",
      "slow-leave",
      "lose-disk",
      "replace",
      "lose-node",
      "settings",
    ],
    expect: [{ "explained-reads": "unless-lost" }],
  },
  "strong and eventual keys": {
    replication: { consistency: { k: "strong" }, raft: { voters: 3, reads: "lease", keptEntries: 4 } },
    load: { prefixes: ["k", "e"], keys: 1, mix: { put: 3, get: 4, delete: 1, cas: 1 } },
    moreFaults: ["join", "leave", "stop", "transfer", "voters", "kill-leader"],
    expect: [
      { "raft-invariants": "hold" },
      { check: { model: "kv", only: "strong" } },
      { "explained-reads": true },
    ],
  },
  "many keys with R = W = 1": {
    cluster: { r: 1, w: 1 },
    load: { keys: 12, contexts: 0.3 },
    expect: [...eventual, { "latest-values": true }],
  },
  "many keys": {
    load: { keys: 12 },
    expect: [...eventual, { "fresh-reads": true }, { "latest-values": true }],
  },
} as const satisfies Record<string, Way>;

type WayName = keyof typeof ways;
export const wayNames = Object.keys(ways) as WayName[];

/** The seed also chooses the capacity, and the fields of the client that `client` lacks. */
function retryStorm(name: WayName, seed: number, client: Partial<RetryPolicy>): Scenario {
  const way: Way = ways[name];
  const capacity = [{ rate: 10 }, undefined, { rate: 8, queue: 5 }][seed % 3];
  return scenarioSchema.parse({
    name,
    cluster: {
      nodes: 4,
      n: 3,
      r: 2,
      w: 2,
      virtualNodes: 4,
      ...way.cluster,
      ...(capacity && { capacity }),
      replication: { antiEntropyInterval: "1s", conflicts, ...way.replication },
    },
    load: {
      rate: 18,
      for: "4s",
      keys: 2,
      // An unanswered delete excuses any loss, so most runs have none.
      mix: { put: 3, get: 3, delete: seed % 8 > 5 ? 1 : 0 },
      ...way.load,
      client: {
        timeout: [300, 40, 1_200, 150, 600][seed % 5],
        retries: seed % 7 === 0 ? 0 : 3,
        backoff: seed % 2 === 0 ? 0 : 200,
        retryOn: seed % 4 === 0 ? "same-node" : "other-node",
        ...client,
      },
    },
    storm: {
      for: "4s",
      every: "400ms",
      longest: "2s",
      kinds: 4,
      faults: [...faults, ...(way.moreFaults ?? [])],
    },
    steps: way.steps,
    calm: "12s",
    expect: way.expect,
  });
}

const playRetryStorm = (name: WayName, seed: number, client: Partial<RetryPolicy>) =>
  simulate({
    scenario: retryStorm(name, seed, client),
    seed,
    version: "test",
    buggify: seed % 2 === 0,
    hasher: null,
  });

/** The sentences with which a run, its history file or its recording accuses the store. */
export function accusationsIn(name: WayName, seed: number, client: Partial<RetryPolicy> = {}): string[] {
  const { record, verdict } = playRetryStorm(name, seed, client);
  const found = verdict.results.flatMap((result) => (result.verdict === "violated" ? result.found : []));
  if (verdict.broken !== null) found.push(verdict.broken);
  if (!name.startsWith("strong")) return found;
  const session = new SessionHistory("recording");
  for (const event of record.events) session.add(event);
  const histories: History[] = [read(historyToJsonLines(runHistory(record))), session.finish(false)];
  const checked = histories.map((history) =>
    checkAnswers(
      "kv",
      history.filter(({ key }) => key?.startsWith("k")),
      { states: 1e6, isTimeUp: () => false },
    ),
  );
  return [...found, ...checked.flatMap((each) => (each.verdict === "invalid" ? each.summary : []))];
}
