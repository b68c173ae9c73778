import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { isServerMissing } from "../../../../../installed.ts";
import { lightcone } from "../../../../../assets/system-runs.ts";
import { SystemCluster } from "../cluster.ts";
import { applicationOn, expectCutsToReach, expectDoneButUnanswered } from "./application.ts";

for (const [database, system, after, request] of [
  ["redis", "redis-sentinel", undefined, "RPUSH"],
  ["etcd", "etcd", "/kv/put", "POST /v3/kv/put"],
] as const)
  it.skipIf(isServerMissing(system))(
    `puts the lab between an application and ${system}`,
    async () => {
      await using cluster = await SystemCluster.start(applicationOn(database), { isRun: true });
      await expectDoneButUnanswered(cluster, { callers: "nodes", after, writes: [request] }, 1, {
        node: "db",
        detail: { request, writes: [request] },
      });
      await expectCutsToReach(cluster);
      await cluster.backend.view("db");
      expect(cluster.backend.misbehaviours).toEqual([]);
    },
    180_000,
  );

it.skipIf(isServerMissing("postgres")).each([
  [true, 1],
  [false, 0],
])("a storm of lost answers with retry: %s ends with %i", { timeout: 180_000 }, async (retry, exitCode) => {
  const cwd = mkdtempSync(join(tmpdir(), "lightcone-storm-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const scenario = {
    name: "Lost answers",
    cluster: { kind: applicationOn("postgres"), settings: { retry } },
    load: { workload: "g-counter", for: "10s", rate: 30 },
    storm: { for: "10s", faults: ["lose-answers"] },
  };
  writeFileSync(join(cwd, "storm.yaml"), JSON.stringify(scenario));
  const { code, said } = await lightcone("run", join(cwd, "storm.yaml"), "--allow-code", "--seed", "1");
  expect(code, said).toBe(exitCode);
  expect(said).toMatch(/lost [1-9]\d* responses/u);
});
