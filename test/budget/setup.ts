/** Runs before each test file, and gives it its ledger (./work.ts). */
import { join } from "node:path";
import { afterAll, expect } from "vitest";
import { takeStepCount } from "./simulator-steps.ts";
import { count, folderVariable, ledgerOf, ledgerVariable } from "./work.ts";

const { env } = process;
const folder = env[folderVariable];
if (folder !== undefined) {
  const preload = `--require=${JSON.stringify(join(folder, "count-start.cjs"))}`;
  const options = env["NODE_OPTIONS"] ?? "";
  if (!options.includes(preload)) env["NODE_OPTIONS"] = `${preload} ${options}`.trim();
  env[ledgerVariable] = ledgerOf(folder, expect.getState().testPath!);
  afterAll(() => count("simulator steps", takeStepCount()));
}
