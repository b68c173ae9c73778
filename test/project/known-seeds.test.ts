/**
 * Scenario, seed and version determine a run. So a known seed may change its trace only together with the version.
 *
 * ./known-seeds.json has the hashes of the traces, and their version. `UPDATE=1` rewrites it only for another version.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { nativeHasher } from "../../main/scenario/native-hasher.ts";
import { Cache } from "../../shared/memoise.ts";
import { parseScenario } from "../../shared/scenario/parse.ts";
import { simulate } from "../../shared/simulation/simulate.ts";

const scenarios = {
  eventual: `
cluster: { nodes: 4, virtualNodes: 8, replication: { antiEntropyInterval: 700ms } }
load: { for: 3s, mix: { put: 3, get: 2, delete: 1 }, contexts: 0.3, retries: 0.3, w: any, consistency: causal }
storm: { for: 3s, every: 300ms, faults: [kill, pause, partition, one-way, loss, tear, lose-clock] }
calm: 2s`,
  strong: `
cluster: { nodes: 3, virtualNodes: 8, replication: { consistency: strong, raft: { keptEntries: 4 } } }
load: { for: 3s, mix: { put: 3, get: 3, cas: 1, append: 1 } }
storm: { for: 3s, every: 400ms, faults: [kill-leader, isolate-leader, transfer, kill, reorder] }
calm: 2s`,
  membership: `
cluster: { nodes: 5, virtualNodes: 8 }
load: { for: 4s, rate: 5 }
storm: { for: 4s, every: 500ms, faults: [join, leave, kill, pause, isolate, flap, lose-disk] }
calm: 3s`,
  algorithm: `
cluster: { kind: paxos, nodes: [A, B, C] }
load: { for: 2s, actions: { propose: { times: 4, values: unique } } }
storm: { for: 2s, every: 300ms, faults: [kill, crash, pause, partition, loss, duplicate] }
calm: 2s`,
};
const seeds = [1, 2, 3, 4];

const read = (path: string) => JSON.parse(readFileSync(path, "utf8")) as { version: string; hashes?: object };
const file = join(import.meta.dirname, "known-seeds.json");
const { version } = read(join(import.meta.dirname, "..", "..", "package.json"));
const advice = "see “When the version must change” in CONTRIBUTING.md";

function hashes(): Record<string, string> {
  const entries = Object.entries(scenarios).flatMap(([name, text]) => {
    const scenario = parseScenario(`name: ${name}${text}`, name);
    return seeds.map((seed) => {
      const options = { scenario, seed, version, buggify: true, hasher: nativeHasher(), keepEvents: false };
      return [`${name} ${seed}`, simulate(options).traceSha256] as const;
    });
  });
  return Object.fromEntries(entries);
}

it("known seeds give the traces that are recorded for this version", () => {
  const now = hashes();
  if (process.env["UPDATE"] && read(file).version !== version)
    writeFileSync(file, `${JSON.stringify({ version, hashes: now }, null, 2)}\n`);
  const recorded = read(file);
  expect(recorded.version, `No traces are recorded for ${version}: ${advice}`).toBe(version);
  expect(now, `A seed gives another trace, so ${version} must be raised: ${advice}`).toEqual(recorded.hashes);
});

it("a trace does not depend on what earlier runs have left in the caches", () => {
  const alwaysEmpty = vi.spyOn(Cache.prototype, "of").mockImplementation((_name, compute) => compute());
  onTestFinished(() => alwaysEmpty.mockRestore());
  expect(hashes()).toEqual(read(file).hashes);
});
