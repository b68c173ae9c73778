import { expect, it } from "vitest";
import { checks } from "./checks.ts";
import { improvise, type Session } from "./session.ts";

export async function expectTrueStory(session: Session): Promise<void> {
  for (const [name, check] of Object.entries(checks)) expect.soft(await check(session), name).toEqual([]);
}

/** One test for each seed from 1 to `last`, with all checks. */
export function testSeeds(last: number, play = improvise): void {
  it.each(Array.from({ length: last }, (_, index) => index + 1))(
    "the lab tells the true story of session %i",
    async (seed) => expectTrueStory(await play(seed)),
  );
}
