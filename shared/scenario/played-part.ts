/** What each field of a scenario is for. A new field does not compile until it is listed, so no copy can forget it. */
import type { Scenario } from "./schema.ts";

/** "play": it decides what happens under a seed. "judge": how runs are tried and judged. "tell": words and slides. */
const purposes = {
  cluster: "play",
  network: "play",
  byHand: "play",
  seedOffset: "play",
  exact: "play",
  load: "play",
  storm: "play",
  planned: "play",
  calm: "play",
  steps: "play",
  whatIf: "play",
  unstaged: "play",
  end: "play",
  rarePaths: "judge",
  seed: "judge",
  search: "judge",
  label: "judge",
  expect: "judge",
  name: "tell",
  aliases: "tell",
  lesson: "tell",
  summary: "tell",
  about: "tell",
  setting: "tell",
  assumes: "tell",
  predict: "tell",
  choices: "tell",
  right: "tell",
  answer: "tell",
  picture: "tell",
  proof: "tell",
  why: "tell",
  changes: "tell",
} as const satisfies Record<keyof Scenario, "play" | "judge" | "tell">;

type Played = {
  [Name in keyof Scenario]-?: (typeof purposes)[Name] extends "play" ? Name : never;
}[keyof Scenario];

/** The fields that a copy needs for the same run. Whether it takes rare paths is for the caller to say. */
export const playedPart = (scenario: Scenario) =>
  Object.fromEntries(
    Object.entries(scenario).filter(
      ([name, value]) => purposes[name as keyof Scenario] === "play" && value !== undefined,
    ),
  ) as Pick<Scenario, Played>;
