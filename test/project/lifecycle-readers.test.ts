/** Views learn of starts and exits from the fault model in shared/trace/faults, so that they cannot disagree. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";

const root = join(import.meta.dirname, "../..");

const allowed = [
  "shared/trace/faults/processes.ts",
  // They declare, record and print the events.
  "shared/events/names.ts",
  "shared/simulation/machines.ts",
  "main/lab/cluster.ts",
  "main/lab/processes/supervisor.ts",
  "shared/trace/words/lab-sentences.ts",
  // It writes the events that a picture lacks, for the model to read.
  "renderer/base/present.ts",
  // Claims, judges and the runner of scenarios are independent of the model on purpose.
  "shared/explain/claims/conditions.ts",
  "shared/kinds/algorithm/properties.ts",
  "shared/kinds/store/scenario/expectations/raft-invariants.ts",
  "shared/scenario/run/cluster.ts",
];

it("only the fault model reads the raw lifecycle events: use exitOf, isProcessStart or lifetimesOf", () => {
  const readers = globSync("{shared,main,renderer}/**/*.{ts,tsx}", { cwd: root }).filter((file) => {
    const code = readFileSync(join(root, file), "utf8").replaceAll(/^\s*(\/\/|\/?\*).*/gm, "");
    return /(?<!Spawned\[)["'`]exited["'`]|\bexited: "|node-started/.test(code);
  });
  expect(readers.map((file) => file.replaceAll("\\", "/")).sort()).toEqual(allowed.toSorted());
});
