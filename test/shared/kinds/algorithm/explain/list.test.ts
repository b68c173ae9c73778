/** The list of a failed run has the step in which the bug fires, and marks only what the property needs. */
import { describe, expect, it } from "vitest";
import { failuresIn } from "../../../../../shared/explain/failure.ts";
import { sentenceOf } from "../../../../../shared/trace/words/sentences.ts";
import { drawn, storyOfKeys, textsIn } from "../../../pictures/story/draw-story.ts";
import { act, played, waits } from "../trace/runs.ts";
import { sweepOver } from "../../../../sweep.ts";
import { expectComplete } from "./replay.ts";
import { published, type Story, wrong, wrongNames } from "./wrong.ts";

/** The saved run by hand, or else the minimised run of the first storm that fails. */
function firstFailure(name: string): Story {
  const { told, shortest, saved } = wrong(name);
  let story = saved();
  for (let seed = 1; story === null; seed++) story = told(seed) && shortest(seed);
  return story;
}

it.each(
  sweepOver(
    wrongNames.filter((name) => !(name in published)),
    3,
  ),
)("the open rows of %s have its bug, and repeat the failure", (name) => {
  const story = firstFailure(name);
  expect(story.showsBug).toBe(true);
  expectComplete(story);
});

const textsOf = ({ open }: Story) =>
  open.map(
    ({ verdict, lane, text, fields = [], effects = [], notes = [] }) =>
      `${verdict ? "* " : ""}${lane} ${[text, fields, effects, notes].flat().join("; ")}`,
  );
const markedIn = ({ open }: Story) => open.filter(({ verdict }) => verdict === "wrong");

describe("a minimised run", () => {
  it("has a row for each step, with the fields that it changes beside its label", () => {
    const { open, scenario } = firstFailure("raft-truncate.js");
    expect(open.map(({ at }) => at)).toEqual(scenario.steps.map((_, index) => index + 1));
    expect(open[6]).toMatchObject({
      lane: "C",
      text: "gets APPEND",
      state: "follower 1 []",
      notes: ["disk.log [{term: 1, value: v1}] → []"],
      details: expect.arrayContaining([
        ["handler", "on.APPEND"],
        ["sent to A", "STORED term 1, length 0"],
      ]),
    });
    expect(open[2]!.events).toContain(open[6]!.arrow!.send);
  });

  it("has one row for each message, which is folded if it never arrived", () => {
    const { list, eventLog } = firstFailure("raft-truncate.js");
    const sends = eventLog.all.filter(({ type }) => type === "send");
    expect(
      sends.map(({ id }) => list.steps.filter(({ arrow }) => arrow?.send === id).map(({ fold }) => fold)),
    ).toEqual(
      sends.map(({ message }) => [eventLog.receives(message!).length > 0 ? undefined : "undelivered"]),
    );
  });

  it("marks the outputs that contradict each other, and not those of the same steps that agree", () => {
    const story = firstFailure("raft-commit-min.js");
    expect(story.explanation.sentences[0]!.words).toBe(
      "B output index 2, term 2, value v3; then C output index 2, term 1, value v2.",
    );
    const { marks } = storyOfKeys(story.eventLog, []).breaches[0]!;
    expect(marks.map(({ label }) => label?.startsWith("output: {index: 2"))).toEqual([true, true]);
    expect(markedIn(story)).toMatchObject([
      { effects: ["outputs index 2, term 2, value v3"] },
      {
        effects: ["outputs index 2, term 1, value v2"],
        fields: "term 2, at 1, prev 1, entries [], commit 2",
      },
    ]);
  });

  it("says that a message overtakes one that never arrives", () => {
    const { open, fired } = wrong("chandy-lamport").shortest(2)!;
    const row = open.find(({ events }) => events.includes(fired[0]!.id))!;
    expect(row.notes![0]).toMatch(/^overtakes an earlier /);
  });

  it("marks both outputs of a node that contradicts itself", () => {
    expect(markedIn(firstFailure("cas-read.js")).flatMap(({ effects }) => effects)).toEqual([
      "outputs nothing",
      "outputs x",
    ]);
  });

  it("names the fields that the property has read", () => {
    const story = firstFailure("between.js");
    expect(storyOfKeys(story.eventLog, []).breaches[0]!.reason).toContain("B: data false");
    expect(story.explanation.sentences[0]!.words).toBe(
      "A: data true, done true, lives 1; B: data false, done true, lives 1.",
    );
  });

  it("of a deadlock marks no step, and does not call the usual delays a fault", () => {
    const story = firstFailure("philosophers.js");
    expect(markedIn(story)).toEqual([]);
    expect(story.list.steps.filter(({ kind }) => kind === "fault")).toEqual([]);
    const picture = storyOfKeys(story.eventLog, []);
    expect(picture).toMatchObject({ faults: [], breaches: [{ marks: [] }] });
    expect(textsIn(drawn(picture).shapes).map(({ text }) => text)).toContain(
      "“all have eaten” is false at the end",
    );
  });

  it("that was stored with a note about a point of no return has the same rows", () => {
    const story = firstFailure("between.js");
    const steps = story.scenario.steps.toSpliced(2, 0, {
      after: 0,
      do: [{ name: "note", value: "Point of no return: after the next step" }],
    });
    expect(textsOf(wrong("between.js").told(1, { ...story.scenario, steps })!)).toEqual(textsOf(story));
  });
});

it("a long run that was not minimised keeps the steps open that lead to the failure", () => {
  const { list, open, showsBug } = wrong("paxos").told(16)!;
  expect(open).toHaveLength(40);
  expect(list.steps.some(({ fold }) => fold === "stretch")).toBe(true);
  expect(showsBug).toBe(true);
});

it("a long run folds the steps that only repeat", () => {
  const eventLog = played([act("Z", "beat"), ...waits(20), act("A", "enter"), act("B", "enter")]);
  const { steps } = failuresIn(eventLog)[0]!.explanation.list!;
  expect(steps[0]!.notes).toEqual(["no change of state"]);
  expect(steps.length).toBeGreaterThan(80);
  expect(steps.filter(({ fold }) => fold === undefined).map(({ text }) => text)).toEqual([
    "beat",
    "timer: beat",
    "gets BEAT",
    "enter",
    "timer: nothing",
    "enter",
  ]);
});

function smallest(name: keyof typeof published) {
  const [{ told, minimised }, seed] = [wrong(name), published[name]];
  expect(told(seed)!.showsBug).toBe(true);
  const scenario = minimised(seed);
  const story = told(seed, scenario)!;
  expectComplete(story);
  expect(story.showsBug).toBe(true);
  return { story, faults: scenario.planned!.faults.map((fault) => fault.do) };
}

describe("a published bug", () => {
  it("that a crash reveals is told up to that crash, which is marked", () => {
    const { story } = smallest("chord.js");
    expect(textsOf(story).at(-1)).toMatch(/^\* E .*crashed before sending to A/);
    const { eventLog, broken } = story;
    expect(sentenceOf(eventLog.event(broken.proof[0]!)!, eventLog)).toBe("E crashed before sending to A.");
  });

  it("that needs one duplicate is minimised to it, and the copy is called a copy", () => {
    const { story, faults } = smallest("raft-double-count.js");
    expect(faults).toMatchObject([{ name: "rule", value: { do: "duplicate", message: "VOTE", nth: 1 } }]);
    expect(textsOf(story).at(-1)).toMatch(/^\* E gets a copy of VOTE; term 1; outputs 1/);
  });

  it("that needs lost messages keeps no delay and no crash", () => {
    const { faults } = smallest("three-phase-commit.js");
    expect(faults).toMatchObject([
      { value: { do: "drop", from: "A" } },
      { value: { do: "drop", from: "B" } },
    ]);
  });
});
