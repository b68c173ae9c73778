/** All generated recoveries, and 1,250 storms of operators. */
import { it } from "vitest";
import { expectStorm, stormSettings } from "./operator-storms.ts";
import { expectRecovery, nameOf, recoveries } from "./recoveries.ts";

const firstSeed = Number(process.env["LIGHTCONE_SEED"] ?? 1);

for (const [index, recovery] of recoveries.entries())
  it(nameOf(recovery), () => void expectRecovery(recovery, firstSeed + Math.floor(index / 3)));

for (const settings of Object.keys(stormSettings) as (keyof typeof stormSettings)[])
  for (let seed = firstSeed; seed < firstSeed + 250; seed++)
    it(`the operators' storm, ${settings}, seed ${seed}`, () => expectStorm(settings, seed));
