/** The hunt that the window offers first finds the bug of a register whose readers do not write back. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { hunt } from "../../../main/hunt/hunt.ts";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import { simulate } from "../../../shared/simulation/simulate.ts";
import { firstHunt, textOf } from "../../assets/scenarios.ts";
import { huntWorkerEntry as workerEntry } from "../../entries.ts";
import { temporaryDir } from "../lab/temporary.ts";

it("finds a history that is not linearizable, and saves a smaller scenario that write-back cures", async () => {
  const folder = temporaryDir();
  const { failures } = await hunt({
    text: textOf(firstHunt),
    file: firstHunt,
    name: "first",
    version: "test",
    from: 1,
    to: 1_000,
    shard: { index: 1, of: 1 },
    folder,
    resume: false,
    jobs: 1,
    stopAtFirst: true,
    minimiseMax: 1,
    minimiseBudget: 8,
    workerEntry,
    signal: new AbortController().signal,
    onProgress: () => {},
  });
  const { seed } = failures[0]!;
  const saved = parseScenario(readFileSync(join(folder, `seed-${seed}`, "scenario.yaml"), "utf8"), "saved");
  const checkWith = (writeBack: boolean) => {
    const scenario = {
      ...saved,
      cluster: { ...saved.cluster, settings: { ...saved.cluster.settings, writeBack } },
    };
    const { results } = simulate({ scenario, seed, version: "test", buggify: false, hasher: null }).verdict;
    return results.find(({ words }) => words.includes("model kv"));
  };
  expect(saved.cluster).toMatchObject({ kind: "register", settings: { writeBack: false } });
  expect(saved.planned).toBeDefined();
  expect(checkWith(false)).toMatchObject({
    verdict: "violated",
    found: expect.stringContaining("Not linearizable"),
  });
  expect(checkWith(true)?.verdict).toBe("holds");
});
