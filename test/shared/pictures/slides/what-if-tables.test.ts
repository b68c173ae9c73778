/** What-ifs of generated lessons. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { it } from "vitest";
import { sweepSeeds } from "../../../sweep.ts";
import { expectTrueTables, testGenerated } from "../../what-ifs/generated.ts";
import { requestLesson } from "../../what-ifs/generated/requests.ts";
import { stagedLesson } from "../../what-ifs/generated/staged.ts";
import { whatIfOn } from "../../what-ifs/offers.ts";

testGenerated(requestLesson, sweepSeeds(25, 3));
testGenerated(stagedLesson, sweepSeeds(24, 2));

it.each([
  ["a long headline takes the room of the main write's label", "label-of-main-write"],
  ["long labels find no room", "long-labels"],
  ["a follower applies a value that is too long for its event", "long-applied-value"],
  ["a loss makes a write fail just behind the end of the diagram", "failure-behind-the-end"],
])("the table is the difference of its runs when %s", (_, name) => {
  const file = join(import.meta.dirname, "../../what-ifs/stored", `${name}.json`);
  const { lesson, whatIfs } = JSON.parse(readFileSync(file, "utf8"));
  const text = JSON.stringify(lesson);
  expectTrueTables(
    text,
    whatIfs.map((_whatIf: unknown, index: number) => whatIfOn(text, ...whatIfs.slice(0, index + 1))),
  );
});
