/** The runs of what-ifs, and the checks of ./protocol.ts on runs that must fail them. */
import { expect, it } from "vitest";
import { parse } from "yaml";
import { whatIfSchema } from "../../../shared/scenario/schema/what-if.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { textOf } from "../../assets/scenarios.ts";
import { lessonOf, wordsOn } from "../pictures/slides/decks.ts";
import { lessonFiles, play, type Tried } from "./offers.ts";
import { commitsAreShown, majorityElects } from "./protocol.ts";

const fileOf = (lesson: number): string => lessonFiles().find((file) => Number.parseInt(file) === lesson)!;
const tryOn = (lesson: number, ...changes: string[]): Tried =>
  play({ file: fileOf(lesson), whatIfs: changes.map((text) => whatIfSchema.parse(parse(text))), link: "" });

// These two are from links of version 0.5.0.
const leaderCrashes = "crash: { node: B, at: 1064.108 }";
const aliveIsLate = "delay: { message: ALIVE, from: N2, to: N1, nth: 2, by: 1500 }";

it.each([
  [40, aliveIsLate, aliveIsLate.replace("1500", "100")],
  [49, leaderCrashes, leaderCrashes],
])("forgets a change of lesson %i that a later one replaces", (lesson, first, second) => {
  const [both, last] = [tryOn(lesson, first, second), tryOn(lesson, second)].map(({ deck }) => [
    deck.title,
    deck.slides[0]!.caption,
    wordsOn(deck, 0),
  ]);
  expect(both).toEqual(last);
});

it("keeps the staging in a file that has only whatIf, where the check finds no leader", () => {
  const { runs } = tryOn(49, leaderCrashes);
  const right = lessonOf(`${textOf(fileOf(49))}whatIf: [{ ${leaderCrashes} }]`);
  expect(majorityElects({ runs: { ...runs, right } })).toHaveLength(1);
});

it("goes on until a leader has sent its entry again, and finds a run that ends before", () => {
  const { runs } = tryOn(29, "crash: { node: S1, at: 789.735 }");
  expect(commitsAreShown({ runs })).toEqual([]);
  const { all, last } = runs.right.eventLog;
  const right = { ...runs.right, eventLog: EventLog.of(all.filter(({ at }) => at < last - 200)) };
  expect(commitsAreShown({ runs: { ...runs, right } })).toHaveLength(1);
});

it("refuses a bound on delays where no what-if would name it", () => {
  expect(() => lessonOf(`${textOf(fileOf(48))}assumes: { maxDelay: 100 }`)).toThrow(
    '"assumes" is not possible',
  );
});

it("refuses a question about an unknown label", () => {
  expect(() => lessonOf(textOf(fileOf(7)).replace("asked: [read]", "asked: [reed]"))).toThrow('"reed"');
});

it("words a field of an empty value, which the lesson's own run never has", () => {
  const { deck } = tryOn(36, "crash: { node: B, at: 31.286 }");
  const run = deck.slides[0]!.links!.find(({ text }) => text === "The whole run")!.deck();
  expect(run.slides.flatMap((_, index) => wordsOn(run, index)).join(" ")).toContain("(1, none)");
});
