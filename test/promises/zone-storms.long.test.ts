/** The storms with zones, 5,000 runs in all. */
import { expect, it } from "vitest";
import { complaintsOf, zoneStorms } from "./zone-storms.ts";

const firstSeeds = Array.from({ length: 10 }, (_, index) => 1 + 25 * index);

it.each(zoneStorms.flatMap((storm) => firstSeeds.map((first) => ({ ...storm, first }))))(
  "$storm with $variant, 25 seeds from $first",
  ({ first, ...storm }) => {
    for (let seed = first; seed < first + 25; seed++)
      expect(complaintsOf(storm, seed), `seed ${seed}`).toEqual([]);
  },
);
