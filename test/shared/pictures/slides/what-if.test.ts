/** "What if?" on every simulated lesson: what stays, what is hit, and what is said. */
import { describe, expect, it } from "vitest";
import { drawSlide, slideSize } from "../../../../shared/pictures/slides/draw-slide.ts";
import { handleAt } from "../../../../shared/pictures/slides/handles.ts";
import { canHit, crashAfter, hitBy, nameOfSend } from "../../../../shared/pictures/slides/what-if/aims.ts";
import { whatIfDeck } from "../../../../shared/pictures/slides/what-if/deck.ts";
import { whatIfFile } from "../../../../shared/pictures/slides/what-if/runs.ts";
import { causesAreDrawn } from "../../../../shared/pictures/slides/rules/causes.ts";
import type { Deck, Lesson, Panel } from "../../../../shared/pictures/slides/types.ts";
import { Run } from "../../../../shared/pictures/slides/shot.ts";
import type { NodeId } from "../../../../shared/ids.ts";
import { createRandom } from "../../../../shared/random.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { takesRarePaths } from "../../../../shared/scenario/rare-paths.ts";
import type { Scenario } from "../../../../shared/scenario/schema.ts";
import type { WhatIf } from "../../../../shared/scenario/schema/what-if.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import { finish } from "../../../../shared/work.ts";
import type { RecordedEvent } from "../../../../shared/trace/event.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { textOf } from "../../../assets/scenarios.ts";
import { lessonFiles } from "../../what-ifs/offers.ts";
import { sweepOver } from "../../../sweep.ts";
import { lessonOf, measure, wordsOn } from "./decks.ts";

const eventsOf = (scenario: Scenario) =>
  simulate({ scenario, seed: 1, version: "", buggify: takesRarePaths(scenario), hasher: null }).record.events;
const textsOf = (events: readonly RecordedEvent[]) => JSON.stringify(events);
const lostByHand = ({ all }: EventLog) => all.filter(({ detail }) => detail?.["reason"] === "hand");
const sourceOf = (text: string) =>
  ({ format: 1, kind: "scenario", file: "lesson.yaml", text, seed: 1, holds: true }) as const;

/** What the rule about causes finds in the changed run. */
function brokenCauses({ slides }: Deck, eventLog: EventLog): string[] {
  const origin = { shot: { eventLog } } as NonNullable<Panel["origin"]>;
  const changed = slides.map((slide) => ({
    ...slide,
    panels: () => slide.panels().flatMap((panel) => (panel.isChanged ? { ...panel, origin } : [])),
  }));
  const findings = causesAreDrawn({} as Lesson, changed).map(({ message }) => message);
  // The heading says when there are too many nodes for their lanes.
  return slides.some((slide) => /nodes? not drawn/.test(slide.panels()[0]!.heading!)) ? [] : findings;
}

describe.each(sweepOver(lessonFiles(), 2))("%s", (file) => {
  it("stays the same up to a what-if, which hits nothing else, and can be drawn and saved", () => {
    const scenario = parseScenario(textOf(file), file);
    const events = eventsOf(scenario);
    const eventLog = EventLog.of(events);
    const random = createRandom(scenario.lesson!);
    const pick = <Item>(items: readonly Item[]) => items[Math.floor(random() * items.length)]!;
    const told = events.slice(new Run(scenario, eventLog).start.id - 1);
    const sends = told.filter((event) => event.type === "send" && canHit(eventLog, event));
    const changedBy = (whatIf: WhatIf) =>
      EventLog.of(eventsOf({ ...scenario, end: scenario.end + 10, whatIf: [whatIf] }));
    const whatIfs: WhatIf[] = [];

    const isSameUpTo = (changed: EventLog, id: number) =>
      textsOf(changed.all.slice(0, id - 1)) === textsOf(events.slice(0, id - 1));

    for (const send of sends.length === 0 ? [] : [pick(sends)]) {
      const [named, message] = [nameOfSend(eventLog, send), send.message!];
      const [drop, delay] = [{ drop: named }, { delay: { ...named, by: 5 } }];
      const [dropped, delayed] = [changedBy(drop), changedBy(delay)];
      // The loss is recorded where the message would have arrived.
      const loss = dropped.lost(message)!;
      expect(loss.id).toBeGreaterThan(send.id);
      expect([isSameUpTo(dropped, loss.id), isSameUpTo(delayed, loss.id)]).toEqual([true, true]);
      expect([hitBy(dropped, drop), hitBy(delayed, delay)]).toEqual([send, send]);
      expect(dropped.receives(message)).toEqual([]);
      expect(delayed.receives(message)[0]?.at ?? Infinity).toBeGreaterThan(loss.at + 4.999);
      if (lostByHand(eventLog).length === 0)
        expect([lostByHand(dropped), lostByHand(delayed)]).toEqual([[loss], []]);
      whatIfs.push(drop, delay);
    }

    const { node, at } = pick(told.filter((event) => crashAfter(eventLog, event.node, event.at) !== null));
    const crash = crashAfter(eventLog, node, at)!;
    const crashed = changedBy(crash);
    const kill = hitBy(crashed, crash)!;
    expect(kill.detail).toMatchObject({ node });
    expect(isSameUpTo(crashed, kill.id)).toBe(true);
    // A step is recorded after its flush, so another node's may follow the crash.
    const upToCrash = ({ all }: EventLog) =>
      all
        .filter((event) => event.at <= at)
        .map((event) => JSON.stringify({ ...event, id: 0 }))
        .sort();
    expect(upToCrash(crashed)).toEqual(upToCrash(eventLog));

    const { runs, deck } = finish(whatIfDeck(sourceOf(textOf(file)), eventLog, [pick([...whatIfs, crash])]));
    const words = deck.slides.flatMap((_, slide) => wordsOn(deck, slide));
    // A lesson's own figure may show a crash without a diagram.
    const isInFigure = runs.whatIfs[0] === crash && words.includes("(final state)") && words.includes("down");
    if (!isInFigure) expect(words).toContain("first difference");
    expect(brokenCauses(deck, runs.right.eventLog)).toEqual([]);
    expect(
      textsOf(
        eventsOf(parseScenario(whatIfFile(runs), "what-if.yaml")).slice(0, runs.right.eventLog.all.length),
      ),
    ).toBe(textsOf(runs.right.eventLog.all));
  });
});

const [A, B, coordinator] = ["A", "B", "Coordinator"] as [NodeId, NodeId, NodeId];

const commit = `
name: Commit
cluster: { kind: two-phase-commit, nodes: [Coordinator, A, B], settings: { options: { timeout: 1000 } } }
rarePaths: false
answer: They commit.
steps:
  - { do: { act: { node: Coordinator, action: begin } }, caption: It begins. }
  - { when: { event: { node: Coordinator, name: output } }, after: 50ms, do: { note: All is well. } }
end: 50ms
label:
  begin: { node: Coordinator, name: action }
  decision: { node: Coordinator, name: output }
picture:
  diagram:
    hide: [{ name: timer }, { name: DECISION }]
    say: { begin: { text: here we go, note: and it will work }, decision: all said yes }
proof: { look: [decision] }
`;
const vote = { message: "VOTE", from: B, to: coordinator, nth: 1 };

function whatIf(text: string, ...whatIfs: WhatIf[]) {
  const { source, eventLog } = lessonOf(text);
  return finish(whatIfDeck(source, eventLog, whatIfs));
}

it("tells another outcome, draws what the author hides if it is new, and drops the words that may not hold", () => {
  const { deck, outcome } = whatIf(commit, { drop: vote });
  expect(outcome).toMatchObject({
    kind: "other",
    headline: "Coordinator, A and B abort.",
  });
  const words = wordsOn(deck, 0);
  expect(words).toEqual(
    expect.arrayContaining([
      expect.stringMatching(/^“vote( yes)?” to Coordinator: lost$/),
      "here we go",
      expect.stringContaining("timeout"),
    ]),
  );
  expect(words).not.toContain("all said yes");
  expect(words).not.toContain("and it will work");
});

it("tells the same outcome, and stacks what-ifs", () => {
  const late = { delay: { ...vote, by: 100 } };
  expect(whatIf(commit, late).outcome.headline).toBe("The same outcome. Coordinator, A and B commit.");
  expect(whatIf(commit, late, { drop: { ...vote, from: A } }).outcome.kind).toBe("other");
});

it("names each broken assumption once, in the headline", () => {
  const mutex = textOf("39-ricart-agrawala.yaml");
  const lost = (from: typeof A, to: typeof A) => ({ drop: { message: "ASK", from, to, nth: 1 } });
  const headline = "Nobody enters. The protocol assumes that no message is lost";
  expect(whatIf(mutex, lost(A, B), lost(B, A)).outcome.headline).toBe(`${headline}.`);
  expect(whatIf(mutex, lost(A, B), { crash: { node: B, at: 500 } }).outcome.headline).toBe(
    `${headline}, and that no node crashes.`,
  );
});

it("names the number of traitors only where there are enough nodes for it", () => {
  const three = textOf("44-byzantine-generals.yaml");
  const four = three.replace("nodes: [General, A, B]", "nodes: [General, A, B, C]");
  const crash = { crash: { node: A, at: 30.577 } };
  expect(whatIf(three, crash).outcome.headline).not.toContain("assumes");
  expect(whatIf(four, crash).outcome.headline).toContain("assumes that at most 1 node may lie or crash");
});

it("takes the bound on delays from the lesson, or else from its algorithm", () => {
  const lesson = textOf("41-primary-backup.yaml");
  const stating = (line: string) => lesson.replace(/^assumes:.*/m, line);
  const late = { delay: { message: "BEAT", from: A, to: B, nth: 1, by: 100 } };
  const headlineOf = (text: string) => whatIf(text, late).outcome.headline;
  expect(headlineOf(stating(""))).toMatch(/assumes that messages arrive within 50\sms/);
  expect(headlineOf(lesson)).not.toContain("assumes");
  // The network adds its own latency.
  expect(headlineOf(stating("assumes: { maxDelay: 100 }"))).toMatch(/within 100\sms/);
});

it("says who wins an election, and draws the roles", () => {
  const drop = { message: "VOTE", from: B, to: A, nth: 1 };
  const { deck, outcome } = whatIf(textOf("48-raft-election.yaml"), { drop });
  expect(outcome.headline).toBe("B is elected in term 2, with the vote of C.");
  expect(wordsOn(deck, 0).join()).toContain("leader");
  expect(wordsOn(deck, 0)).toEqual(expect.arrayContaining(["vote?", "I lead"]));
  expect(deck.title).toMatch(/^In the lesson: Raft elects/);
});

it("does not count a dead leader as a leader", () => {
  const text = textOf("48-raft-election.yaml");
  const { eventLog } = lessonOf(text);
  const { outcome } = whatIf(text, crashAfter(eventLog, B, eventLog.last - 50)!);
  expect(outcome).toMatchObject({ kind: "other", headline: expect.stringMatching(/, then [AC] in term/) });
});

it("ends a leader's strip at a sign", () => {
  const drop = { message: "PRE_VOTE", from: "C" as NodeId, to: B, nth: 1 };
  const { deck, runs } = whatIf(textOf("25-recovery-after-failures.yaml"), { drop });
  expect(brokenCauses(deck, runs.right.eventLog)).toEqual([]);
});

it("says first what becomes of the nodes, and then who waits for whom", () => {
  const { eventLog, scenario } = lessonOf(commit);
  const begun = new Run(scenario, eventLog).labelled("begin")!;
  const { outcome } = whatIf(commit, crashAfter(eventLog, coordinator, begun.at)!);
  expect(outcome).toMatchObject({
    kind: "stuck",
    headline: "Nothing is decided. A and B have voted yes, and stay blocked.",
    text: expect.stringContaining("A and B wait for ever for the decision of Coordinator."),
  });
});

it("refuses a message that the run does not have, a recording of another run, and an unknown node", () => {
  expect(() => whatIf(commit, { drop: { ...vote, nth: 9 } })).toThrow(
    "no moment at which VOTE from B to Coordinator",
  );
  const other = lessonOf(textOf("01-happens-before.yaml")).eventLog;
  expect(() => finish(whatIfDeck(sourceOf(commit), other, [{ drop: vote }]))).toThrow("another version");
  expect(() => parseScenario(`${commit}whatIf: [{ crash: { node: Z, at: 1s } }]`, "x.yaml")).toThrow('"Z"');
});

it("finds the message or the node under a click, and draws both runs alike up to the difference", () => {
  const { deck } = whatIf(commit, { drop: vote });
  const { handles = [] } = drawSlide(deck, 0, { ...slideSize, measure }, { nodes: [A, B] });
  const [first, second] = [false, true].map((isChanged) =>
    handles.find((handle) => handle.isChanged === isChanged && "messages" in handle.aim)!,
  );
  expect(second!.points[0]![0]).toBe(first!.points[0]![0]);
  const [[x1, y1], [x2, y2]] = first!.points as [[number, number], [number, number]];
  expect(handleAt(handles, [(x1 + x2) / 2 + 2, (y1 + y2) / 2], 10)).toBe(first);
  expect(handles.map(({ aim }) => aim)).toContainEqual({ node: A, after: null });
  expect(handleAt(handles, [0, 0], 10)).toBeUndefined();
});
