import { expect, it } from "vitest";
import { checks } from "./checks.ts";
import { improvise } from "./session.ts";

/** One test for each seed from 1 to `last` and for each further one, with all checks. */
export function testSeeds(last: number, play = improvise, further: readonly number[] = []): void {
  it.each([...Array.from({ length: last }, (_, index) => index + 1), ...further])(
    "the lab tells the true story of session %i",
    async (seed) => {
      const session = await play(seed);
      for (const [name, check] of Object.entries(checks)) expect.soft(await check(session), name).toEqual([]);
    },
  );
}
