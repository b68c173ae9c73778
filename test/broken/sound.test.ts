/** The scenario of each broken core holds on the correct core, with the seed that finds the broken one. */
import { expect, it } from "vitest";
import { brokenCores } from "./cores.ts";
import { soundVerdict } from "./hunt-core.ts";

const runs = new Map(
  brokenCores.map((core) => [`${core.scenario}, seed ${core.seed ?? 1}: ${String(core.breaks)}`, core]),
);

it.each([...runs])("%s", (_, core) => {
  expect(soundVerdict(core, core.seed ?? 1)).toMatchObject({ verdict: "holds" });
});
