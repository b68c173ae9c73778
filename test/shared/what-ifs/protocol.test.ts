/** What-ifs whose answer the papers give, and the checks of ./protocol.ts on runs that must fail them. */
import { expect, it } from "vitest";
import { parse } from "yaml";
import { whatIfSchema } from "../../../shared/scenario/schema/what-if.ts";
import { textOf } from "../../assets/scenarios.ts";
import { lessonOf, wordsOn } from "../pictures/slides/decks.ts";
import { lessonFiles, play, type Tried } from "./offers.ts";
import { majorityElects, sameIsTrue, speaksOfNodes } from "./protocol.ts";

const fileOf = (lesson: number): string => lessonFiles().find((file) => Number.parseInt(file) === lesson)!;
const tryOn = (lesson: number, whatIf: string): Tried =>
  play({ file: fileOf(lesson), whatIf: whatIfSchema.parse(parse(whatIf)), link: "" });

// These two are from links of version 0.5.0.
const leaderCrashes = "crash: { node: B, at: 1064.108 }";
const aliveIsLate = "delay: { message: ALIVE, from: N2, to: N1, nth: 2, by: 1500 }";

it.each([
  [49, "crash: { node: B, at: 1094.268 }", /^B commits x = tea.* is elected in term 3/],
  [9, "drop: { message: REPLICATE_ACK, from: B, to: A, nth: 2 }", /is not acknowledged \(timed out\)/],
  [49, leaderCrashes, /^([AC]) is elected in term 3.* \1 commits x = tea/],
  [28, "drop: { message: VOTE_REPLY, from: B, to: A, nth: 2 }", /is elected in term 4/],
  [
    12,
    "delay: { message: READ_REPLY, from: B, to: C, nth: 1, by: 1500 }",
    /Client 3's read at C returns “v1”/,
  ],
  [10, "delay: { message: REPLICATE, from: A, to: B, nth: 2, by: 100 }", /The read at C returns “v0”/],
  [40, aliveIsLate, /^N1 and N2 both lead.*assumption that messages arrive in time/],
  [
    5,
    "drop: { message: BROADCAST, from: A, to: C, nth: 1 }",
    /^C shows “comment”, and never.*C holds back “post 2”/,
  ],
  [2, "drop: { message: BROADCAST, from: A, to: B, nth: 1 }", /^C shows “Lunch at noon\?”\./],
  [50, "crash: { node: A, at: 180.402 }", /^“milk” is chosen.*No node learns that/],
  [37, "crash: { node: C, at: 681.572 }", /^“milk” is chosen/],
  [38, "delay: { message: MARKER, from: A, to: B, nth: 1, by: 100 }", /is broken.*\$230.*FIFO/],
  [44, "crash: { node: A, at: 30.577 }", /assumption that at most 1 node may lie or crash/],
  [41, "crash: { node: A, at: 29.871 }", /B ends as primary/],
  [
    22,
    "delay: { message: REPLICATE, from: A, to: B, nth: 1, by: 1500 }",
    /^The write .*timed out\)\. Unchanged: C/,
  ],
  [28, "crash: { node: A, at: 837.165 }", /^Term 3 has two leaders, A and then B, because B forgets/],
  [28, "delay: { message: APPEND, from: A, to: B, nth: 2, by: 6000 }", /two leaders.*not part of Raft/],
  [33, "drop: { message: APPEND, from: A, to: B, nth: 2 }", /its own\. A sends the entry to B again/],
  [49, "drop: { message: APPEND, from: B, to: C, nth: 2 }", /B has a majority without this message/],
  [35, "crash: { node: A, at: 3033.804 }", /^The same answer.*A has reached the state “commit/],
  [36, "drop: { message: PROMISE, from: C, to: C, nth: 1 }", /tries again with ballot 6/],
])("lesson %i with %s", (lesson, whatIf, expected) => {
  const tried = tryOn(lesson, whatIf);
  expect(`${tried.outcome.headline} ${tried.outcome.text}`).toMatch(expected);
  expect([majorityElects, sameIsTrue, speaksOfNodes].flatMap((check) => check(tried))).toEqual([]);
});

it("keeps the staging in a file that has only whatIf, where the check finds no leader", () => {
  const { runs, outcome } = tryOn(49, leaderCrashes);
  const right = lessonOf(`${textOf(fileOf(49))}whatIf: [{ ${leaderCrashes} }]`);
  expect(majorityElects({ runs: { ...runs, right }, outcome })).toHaveLength(1);
});

it("finds a false claim of the same outcome, and words about the script", () => {
  const { runs } = tryOn(40, aliveIsLate);
  const outcome = { kind: "same", headline: "The same outcome.", text: "Step 4 waits.", events: [] } as const;
  expect(sameIsTrue({ runs, outcome })).toEqual(["not the same: the courses differ"]);
  expect(speaksOfNodes({ runs, outcome })).toHaveLength(1);
});

it("refuses a question about an unknown label", () => {
  expect(() => lessonOf(textOf(fileOf(7)).replace("asked: [read]", "asked: [reed]"))).toThrow('"reed"');
});

it("words a field of an empty value, which the lesson's own run never has", () => {
  const { deck } = tryOn(36, "crash: { node: B, at: 31.286 }");
  expect(deck.slides.flatMap((_, index) => wordsOn(deck, index))).toContain("reports none");
});
