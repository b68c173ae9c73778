/** The reasons and diagrams of some known what-ifs, and wrong ones that the checks must find. */
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { drawSlide, slideSize } from "../../../shared/pictures/slides/draw-slide.ts";
import type { Slide } from "../../../shared/pictures/slides/types.ts";
import type { Reason } from "../../../shared/pictures/slides/what-if/reason.ts";
import { whatIfSchema } from "../../../shared/scenario/schema/what-if.ts";
import type { Decision } from "../../../shared/trace/decisions/decision.ts";
import { decisionsAt, describeDecision } from "../../../shared/trace/decisions/decisions.ts";
import { textOf } from "../../assets/scenarios.ts";
import { measure, wordsOn } from "../pictures/slides/decks.ts";
import { diagramsTellResult } from "./extent.ts";
import { lessonFiles, whatIfOn } from "./offers.ts";
import { type Reasoned, reasonFollowsRule } from "./reasons.ts";
import { changesIn } from "./results.ts";

const played = (lesson: number, change: string) =>
  whatIfOn(
    textOf(lessonFiles().find((file) => Number.parseInt(file) === lesson)!),
    whatIfSchema.parse(parse(change)),
  );

const drop = (message: string, from: string, to: string) =>
  `drop: { message: ${message}, from: ${from}, to: ${to}, nth: 1 }`;
const delay = (message: string, from: string, to: string, by: number) =>
  `delay: { message: ${message}, from: ${from}, to: ${to}, nth: 1, by: ${by} }`;
const crash = (node: string, at: number) => `crash: { node: ${node}, at: ${at} }`;

it.each<[number, string, Reason["kind"], RegExp]>([
  [35, delay("PREPARE", "Coordinator", "B", 6000), "new decision", /^Coordinator aborts: .*B/],
  [12, delay("READ_REPLY", "B", "C", 6000), "new decision", /^C .*v1.*A and C/],
  [22, delay("REPLICATE_ACK", "B", "A", 6000), "new decision", /^A .*only A/],
  [27, delay("APPEND", "B", "C", 100), "new decision", /^B sends entry 4 to C again/],
  // Gossip leads from an earlier hint to this read.
  [26, crash("B", 246.959), "new decision", /^C fails the read/],
  [22, delay("REPLICATE", "A", "B", 100), "ending decision", /^A .*A and B/],
  [34, "drop: { message: READ, from: A, to: C, nth: 2 }", "ending decision", /^A .*A and B/],
  [
    29,
    "drop: { message: VOTE_REPLY, from: S5, to: S1, nth: 2 }",
    "ending decision",
    /^S1 becomes the leader/,
  ],
  // The lost repair belongs to a read, whose end has nothing to do with the result.
  [11, drop("REPLICATE", "B", "C"), "why", /lesson's result follows from this message/],
  [11, delay("REPLICATE", "B", "C", 100), "why", /late message/],
  [50, delay("ACCEPT", "A", "B", 100), "why", /before the late.*A and C are enough/],
  [35, delay("PREPARE", "Coordinator", "B", 100), "why", /only once the late message/],
  [2, crash("A", 44.318), "why", /Messages that A has already sent still arrive/],
  [36, crash("A", 164.293), "why", /before A crashes/],
  [34, crash("A", 437.044), "why", /^(?!.*“response” from C)/],
  [8, crash("A", 30.339), "why", /A is still down/],
])("lesson %i with %s has a reason of the kind “%s”", (lesson, change, kind, words) => {
  const tried = played(lesson, change);
  expect([tried.reason?.kind, tried.deck.slides[0]!.text]).toEqual([kind, expect.stringMatching(words)]);
  expect([...reasonFollowsRule(tried), ...diagramsTellResult(tried), ...tried.inquiry.refuted]).toEqual([]);
});

it("has the lesson's run above the changed one only where the labels of both have room", () => {
  const { deck } = played(41, crash("B", 30.923));
  expect(wordsOn(deck, 0)).toEqual(expect.arrayContaining(["In the lesson", "Now"]));
  const low = drawSlide(deck, 0, { ...slideSize, height: 440, measure });
  const words = low.layers.flat().flatMap((shape) => (shape.kind === "text" ? shape.text : []));
  expect(words).toContain("crashes");
  expect(words).not.toContain("In the lesson");
});

const withSlide = (tried: Reasoned, change: Partial<Slide>): Reasoned => ({
  ...tried,
  deck: { ...tried.deck, slides: [{ ...tried.deck.slides[0]!, ...change }] },
});

function withReason(tried: Reasoned, kind: Reason["kind"], decision: Decision): Reasoned {
  const text = describeDecision(tried.runs.right.eventLog, decision);
  return { ...withSlide(tried, { text }), reason: { kind, text, decision, cited: [] } };
}

const decisionsOf = ({ runs: { right } }: Reasoned): Decision[] =>
  right.eventLog.all.flatMap((event) => decisionsAt(right.eventLog, event));

const linked = ({ deck }: Reasoned, name: string): Slide =>
  deck.slides[0]!.links!.find(({ text }) => text === name)!
    .deck()
    .slides.at(-1)!;

const paxos = () => played(37, delay("PROMISE", "B", "C", 6000));

describe("the checks find", () => {
  it("every other decision of the run as a reason, no reason, and one that the run lacks", () => {
    const tried = paxos();
    const right = tried.reason!.decision!;
    const others = decisionsOf(tried).filter(({ signature }) => signature !== right.signature);
    const found = others.map((other) => reasonFollowsRule(withReason(tried, "new decision", other)).join());
    expect(found).not.toContain("");
    for (const finding of ["off the way", "before the change", "the lesson has too", "passed over"])
      expect(found.join()).toContain(finding);
    expect(reasonFollowsRule({ ...tried, reason: null }).join()).toContain("passed over");
    const invented = withReason(tried, "new decision", { ...right, signature: "invented" });
    expect(reasonFollowsRule(invented).join()).toContain("not in the run");
    expect(reasonFollowsRule(withReason(tried, "ending decision", right)).join()).toContain("ends nothing");
  });

  it("the end of another request", () => {
    const tried = played(34, "drop: { message: READ, from: A, to: C, nth: 2 }");
    const other = decisionsOf(tried).findLast(({ ends, event }) => ends !== undefined && event.node === "C")!;
    expect(reasonFollowsRule(withReason(tried, "ending decision", other)).join()).toContain(
      "another request",
    );
  });

  it("the end of a request that came before its message was sent again", () => {
    const tried = played(29, "drop: { message: APPEND, from: S1, to: S3, nth: 5 }");
    const [send] = changesIn(tried.runs);
    const early = decisionsOf(tried).find(({ ends, event }) => ends && event.request === send!.request)!;
    expect(reasonFollowsRule(withReason(tried, "ending decision", early)).join()).toContain(
      "before the question",
    );
  });

  it("a diagram that goes on, one without the decision's marks, and one of the other run", () => {
    const tried = paxos();
    const found = (slide: Slide) => diagramsTellResult(withSlide(tried, { panels: slide.panels })).join();
    expect(found(linked(tried, "The whole run"))).toContain("diagram goes on");
    expect(found(linked(tried, "The lesson's run"))).toContain("change not drawn");
    const short = played(51, drop("VOTE", "B", "Coordinator"));
    const unmarked = withSlide(short, { panels: linked(short, "The whole run").panels });
    expect(diagramsTellResult(unmarked).join()).toMatch(/not marked.*without its label/);
  });

  it("a result and a decision beyond the diagram", () => {
    const tried = played(28, delay("VOTE", "C", "B", 6000));
    expect(diagramsTellResult(tried)).toEqual([]);
    expect(diagramsTellResult(withSlide(tried, {})).join()).toContain("result not drawn");
    const late = withReason(tried, "new decision", decisionsOf(tried).at(-1)!);
    expect(diagramsTellResult(late).join()).toContain("decision not drawn");
  });
});
