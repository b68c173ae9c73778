/** The figure in docs/figures.md. */
import { expect, it } from "vitest";
import { HandEvents } from "../../../../shared/formats/saved-scenario/hand-events.ts";
import { savedScenario } from "../../../../shared/formats/saved-scenario/saved-scenario.ts";
import { improvise } from "../session.ts";
import { replay } from "./compare.ts";

it("of 200 saved sessions, none differs silently", { timeout: 1_800_000 }, async () => {
  const repeated = { apartFromCodes: 0, answers: 0, answersAndStates: 0, withoutOffset: 0 };
  for (let seed = 1001; seed <= 1200; seed++) {
    const { events, actions } = await improvise(seed);
    const saved = savedScenario(new HandEvents().add(events), { name: "mine" });
    const { differences, holds } = replay(actions, saved);
    expect
      .soft(
        differences.filter(({ isSilent }) => isSilent),
        `seed ${seed}`,
      )
      .toEqual([]);
    const endsEarly = saved.notes.some((note) => note.includes("ends early"));
    expect.soft(holds || endsEarly, `the file of seed ${seed} holds, or says why not`).toBe(true);
    const isSame = holds && differences.length === 0 && !saved.text.includes("# - In the session");
    if (!isSame) console.log(seed, differences, saved.notes);
    repeated.apartFromCodes += Number(differences.every(({ isOnlyCode }) => isOnlyCode));
    repeated.answers += Number(differences.length === 0);
    repeated.answersAndStates += Number(isSame);
    repeated.withoutOffset += Number(isSame && !saved.text.includes("seedOffset:"));
  }
  console.log(repeated);
  // This keeps what has been reached.
  expect(repeated.answersAndStates).toBeGreaterThanOrEqual(193);
});
