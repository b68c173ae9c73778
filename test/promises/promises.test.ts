/**
 * What the store promises when machines die for good, return, retry and forget: one small scenario for each way in which
 * it was once broken. The broken cores of ../broken show that these can fail.
 */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { parseScenario } from "../../shared/scenario/parse.ts";
import { simulate } from "../../shared/simulation/simulate.ts";
import { complaints } from "../assets/scenarios.ts";

const folder = join(import.meta.dirname, "scenarios");
const files = globSync("*/*.yaml", { cwd: folder }).sort();

const read = (file: string) => parseScenario(readFileSync(join(folder, file), "utf8"), file);

it.each(files)("%s", (file) => {
  for (const seed of [1, 2]) {
    const { verdict } = simulate({
      scenario: read(file),
      seed,
      version: "test",
      buggify: seed === 2,
      hasher: null,
    });
    expect(complaints(verdict), `seed ${seed}`).toEqual([]);
  }
});

it.each([1, 2])(
  "without rare paths, every write after the loss of all owners is acknowledged: seed %i",
  (seed) => {
    const scenario = read("lost-disks/storm-all-owners.yaml");
    const { record } = simulate({ scenario, seed, version: "test", buggify: false, hasher: null });
    const writes = record.calls.filter(({ call }) => call.client === "writer");
    expect(writes.map(({ outcome }) => outcome)).toEqual(["ok", "ok", "ok"]);
  },
);
