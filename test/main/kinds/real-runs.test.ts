/** One real run of each kind of node, through the built command: from the load to the verdict and its exit code. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { it } from "vitest";
import { cliEntry } from "../../entries.ts";

const root = join(import.meta.dirname, "..", "..", "..");
const load = { for: "2s", rate: 20, keys: 2, mix: { put: 1, get: 1 } };
const restart = (node: string) => [
  { after: "1s", do: { kill: node } },
  { after: "200ms", do: { restart: node } },
];
const linearizable = [{ check: { model: "kv" } }];
const program = { command: [process.execPath, join(root, "test/programs/g-set.mjs")], workload: "g-set" };

const scenarios = {
  store: {
    cluster: { nodes: ["A", "B", "C"], replication: { consistency: "strong" } },
    load,
    steps: restart("C"),
    expect: linearizable,
  },
  register: {
    cluster: { kind: "register", nodes: ["A", "B", "C"] },
    load,
    steps: restart("C"),
    expect: linearizable,
  },
  program: {
    cluster: { kind: "program", nodes: 2, settings: program },
    load: { for: "2s", minOperations: 20, rate: 20 },
  },
};

const runs: readonly (readonly [kind: string, input: string | object, says: RegExp])[] = [
  ["store", scenarios.store, /final reads +completed by A, B and C/],
  ["register", scenarios.register, /final reads +completed by A, B and C/],
  ["program", scenarios.program, /final reads +completed by n0 and n1/],
  ["algorithm", "38-chandy-lamport", /^holds /m],
  ["system", join(root, "assets/systems/new/stale-read.yaml"), /a read found "red"/],
];

it.concurrent.for(runs)("%s", async ([kind, input, says], { expect, onTestFinished }) => {
  const cwd = mkdtempSync(join(tmpdir(), "lightcone-kinds-"));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true, maxRetries: 5 }));
  if (typeof input === "object")
    writeFileSync(join(cwd, "run.yaml"), JSON.stringify({ name: kind, ...input }));
  const file = typeof input === "string" ? input : "run.yaml";
  const child = spawn(process.execPath, [cliEntry, "run", file, "--allow-code", "--seed", "1"], { cwd });
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "close")]);
  expect(child.exitCode, stderr + stdout).toBe(0);
  expect(stdout).toMatch(says);
});
