/** What-ifs whose answer the papers give, and the checks of ./protocol.ts on runs that must fail them. */
import { expect, it } from "vitest";
import { parse } from "yaml";
import { whatIfSchema } from "../../../shared/scenario/schema/what-if.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { textOf } from "../../assets/scenarios.ts";
import { lessonOf, wordsOn } from "../pictures/slides/decks.ts";
import { checkCompleteness } from "./completeness.ts";
import { lessonFiles, play, type Tried } from "./offers.ts";
import { commitsAreShown, majorityElects, sameIsTrue, speaksOfNodes } from "./protocol.ts";

const fileOf = (lesson: number): string => lessonFiles().find((file) => Number.parseInt(file) === lesson)!;
const tryOn = (lesson: number, ...changes: string[]): Tried =>
  play({ file: fileOf(lesson), whatIfs: changes.map((text) => whatIfSchema.parse(parse(text))), link: "" });

// These two are from links of version 0.5.0.
const leaderCrashes = "crash: { node: B, at: 1064.108 }";
const aliveIsLate = "delay: { message: ALIVE, from: N2, to: N1, nth: 2, by: 1500 }";

it.each([
  [49, "crash: { node: B, at: 1094.268 }", /^B commits x = tea.* is elected in term 3/],
  [9, "drop: { message: REPLICATE_ACK, from: B, to: A, nth: 2 }", /is not acknowledged \(timed out\)/],
  [49, leaderCrashes, /^([AC]) is elected in term 3.* \1 commits x = tea/],
  [28, "drop: { message: VOTE_REPLY, from: B, to: A, nth: 2 }", /wins term 4/],
  [
    12,
    "delay: { message: READ_REPLY, from: B, to: C, nth: 1, by: 1500 }",
    /Client 3's read at C returns “v1”/,
  ],
  [10, "delay: { message: REPLICATE, from: A, to: B, nth: 2, by: 100 }", /The read at C returns “v0”/],
  [40, aliveIsLate, /^N1 and N2 both lead.*assumes that messages arrive within 200\sms/],
  [
    5,
    "drop: { message: BROADCAST, from: A, to: C, nth: 1 }",
    /^C shows “comment”, and never.*C holds back “post 2”/,
  ],
  [2, "drop: { message: BROADCAST, from: A, to: B, nth: 1 }", /^C shows “Lunch at noon\?”\./],
  [50, "crash: { node: A, at: 180.402 }", /^“milk” is chosen.*No node learns that/],
  [37, "crash: { node: C, at: 681.572 }", /^“milk” is chosen/],
  [38, "delay: { message: MARKER, from: A, to: B, nth: 1, by: 100 }", /is broken.*FIFO.*\$230/],
  [41, "crash: { node: A, at: 29.871 }", /B ends as primary/],
  [
    22,
    "delay: { message: REPLICATE, from: A, to: B, nth: 1, by: 1500 }",
    /^C stops .* But the write .*timed out\)\. .*needs 2 replicas, but only A answers/,
  ],
  [28, "crash: { node: A, at: 837.165 }", /^Term 3 has two leaders, A and then C, because B forgets/],
  [28, "delay: { message: APPEND, from: A, to: B, nth: 2, by: 6000 }", /two leaders.*not part of Raft/],
  [
    33,
    "drop: { message: APPEND, from: A, to: B, nth: 2 }",
    /the message\. B has not confirmed “begin a cluster snapshot”, so A sends it again/,
  ],
  [
    49,
    "drop: { message: APPEND, from: B, to: C, nth: 2 }",
    /B commits x = tea without C's confirmation: A and B make a majority/,
  ],
  [
    35,
    "crash: { node: A, at: 3033.804 }",
    /^The same answer.*A crashes, but by then that result needs nothing more from it/,
  ],
  [36, "drop: { message: PROMISE, from: C, to: C, nth: 1 }", /lacks C's answer to prepare 3, and retries/],
  [
    6,
    "delay: { message: REPAIR, from: B, to: A, nth: 1, by: 6000 }",
    /^The same answer.*A read .* discards “later”/,
  ],
  [23, "drop: { message: READ_REPLY, from: C, to: A, nth: 1 }", /needs 3 replicas, but only A and B answer/],
  [24, "delay: { message: APPEND_REJECT, from: C, to: B, nth: 1, by: 100 }", /B tries again/],
  [25, "crash: { node: B, at: 792.736 }", /returns “old”.*The write of “new” at B fails/],
  [28, "crash: { node: C, at: 839.493 }", /^(?!.*elected).*because C is down/],
  [
    29,
    "drop: { message: VOTE_REPLY, from: S4, to: S5, nth: 1 }",
    /^S3 commits.*S5 never leads term 2 or adds its no-op/,
  ],
  [
    29,
    "crash: { node: S4, at: 2799.831 }",
    /only 2 of 5 votes in term 4: S4 is down; S1 and S2 hold a newer log/,
  ],
  [29, "drop: { message: READ_INDEX, from: S1, to: S5, nth: 1 }", /^The same.*S1 sends “read index\?” again/],
  [
    30,
    "drop: { message: PRE_VOTE, from: C, to: B, nth: 1 }",
    /with or without the change.*B has just heard from leader A/,
  ],
  [31, "crash: { node: A, at: 1150.639 }", /^(?!.*No majority).*B wins term 2 once it has 3 of 5/],
  [33, "crash: { node: B, at: 889.466 }", /^The snapshot is never complete.*before it sends “payment”/],
  [34, "delay: { message: READ, from: C, to: B, nth: 1, by: 100 }", /A and C make up that quorum/],
])("lesson %i with %s", (lesson, whatIf, expected) => {
  const tried = tryOn(lesson, whatIf);
  expect(`${tried.outcome.headline} ${tried.outcome.text}`).toMatch(expected);
  expect([majorityElects, sameIsTrue, speaksOfNodes].flatMap((check) => check(tried))).toEqual([]);
});

it.each([
  [40, [aliveIsLate, "drop: { message: LEADER, from: N2, to: N1, nth: 1 }"], /Without the message/],
  [
    50,
    ["crash: { node: A, at: 130.559 }", "delay: { message: PROMISE, from: B, to: A, nth: 1, by: 100 }"],
    /A waits/,
  ],
  [
    26,
    ["crash: { node: A, at: 347.98 }", "delay: { message: REPLICATE, from: A, to: B, nth: 2, by: 1500 }"],
    /read repairs it/,
  ],
])("does not put the outcome of lesson %i down to the last of several changes", (lesson, changes, words) => {
  expect(tryOn(lesson, ...changes).outcome.text ?? "").not.toMatch(words);
});

it.each([
  [40, aliveIsLate, aliveIsLate.replace("1500", "100")],
  [49, leaderCrashes, leaderCrashes],
])("forgets a change of lesson %i that a later one replaces", (lesson, first, second) => {
  const [both, last] = [tryOn(lesson, first, second), tryOn(lesson, second)].map(({ deck, outcome }) => [
    outcome.headline,
    outcome.text,
    wordsOn(deck, 0),
  ]);
  expect(both).toEqual(last);
});

it("says that a late message is lost because its receiver is down by then", () => {
  const late = "delay: { message: NEWS, from: A, to: B, nth: 1, by: 6000 }";
  const { deck } = tryOn(42, late, "crash: { node: B, at: 30.385 }");
  expect(wordsOn(deck, 0).join(" ")).toMatch(/6\ss late, and B is down/);
});

it("says that other messages overtake a late one, also among several changes", () => {
  const late = "delay: { message: APPEND, from: C, to: A, nth: 1, by: 6000 }";
  const { text } = tryOn(48, "crash: { node: B, at: 2016.543 }", late).outcome;
  expect(text).toContain("While a message is late, others from C still reach A.");
});

it("names a second broken assumption below the headline, if that has no room", () => {
  const late = "delay: { message: MARKER, from: A, to: B, nth: 1, by: 6000 }";
  const tried = tryOn(38, "crash: { node: B, at: 331.89 }", late);
  expect(tried.outcome.headline).toMatch(/assumes that no node crashes\.$/);
  expect(tried.outcome.text).toMatch(/^It also assumes that links keep the order/);
  expect(speaksOfNodes(tried)).toEqual([]);
});

it("draws the answer to a late request for a vote, although no sentence names it", () => {
  const vote = "delay: { message: VOTE, from: B, to: C, nth: 1, by: 1500 }";
  const entry = "delay: { message: APPEND, from: B, to: C, nth: 2, by: 100 }";
  expect(checkCompleteness(tryOn(27, vote, entry))).toEqual([]);
});

it("does not say that lost messages come too late", () => {
  const drops = [1, 2].map((nth) => `drop: { message: BROADCAST, from: A, to: C, nth: ${nth} }`);
  const { headline, text } = tryOn(5, "crash: { node: A, at: 48 }", ...drops).outcome;
  expect(headline).toMatch(/^C shows “comment”/);
  expect(text ?? "").not.toContain("too late");
});

it("gives the votes that a sentence names", () => {
  const { told } = tryOn(30, "drop: { message: VOTE, from: B, to: A, nth: 1 }").outcome;
  const { sentence, events } = told.at(-1)!;
  expect(sentence).toBe("Without A's answer, B wins term 2 once it has 3 of 5 votes: its own, C's and D's.");
  expect(events.flatMap(({ peer }) => peer ?? []).sort()).toEqual(["C", "D"]);
});

it("keeps the staging in a file that has only whatIf, where the check finds no leader", () => {
  const { runs, outcome } = tryOn(49, leaderCrashes);
  const right = lessonOf(`${textOf(fileOf(49))}whatIf: [{ ${leaderCrashes} }]`);
  expect(majorityElects({ runs: { ...runs, right }, outcome })).toHaveLength(1);
});

it("goes on until a leader has sent its entry again, and finds a run that ends before", () => {
  const { runs, outcome } = tryOn(29, "crash: { node: S1, at: 789.735 }");
  expect(commitsAreShown({ runs, outcome })).toEqual([]);
  const { all, last } = runs.right.eventLog;
  const right = { ...runs.right, eventLog: EventLog.of(all.filter(({ at }) => at < last - 200)) };
  expect(commitsAreShown({ runs: { ...runs, right }, outcome })).toHaveLength(1);
});

it("finds a false claim of the same outcome, and words about the script", () => {
  const { runs } = tryOn(40, aliveIsLate);
  const outcome = {
    kind: "same",
    headline: "The same outcome.",
    text: "Step 4 waits.",
    told: [],
    events: [],
    spare: [],
  } as const;
  expect(sameIsTrue({ runs, outcome })).toEqual(["not the same: the courses differ"]);
  expect(speaksOfNodes({ runs, outcome })).toHaveLength(1);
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
  expect(deck.slides.flatMap((_, index) => wordsOn(deck, index)).join(" ")).toContain("reports none");
});
