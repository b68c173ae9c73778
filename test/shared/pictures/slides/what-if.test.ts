/** "What if?" on every simulated lesson: what stays, what is hit, and what is said. */
import { describe, expect, it } from "vitest";
import { drawSlide, slideSize } from "../../../../shared/pictures/slides/draw-slide.ts";
import { handleAt } from "../../../../shared/pictures/slides/handles.ts";
import { canHit, crashAfter, hitBy, nameOfSend } from "../../../../shared/pictures/slides/what-if/aims.ts";
import { whatIfDeck } from "../../../../shared/pictures/slides/what-if/deck.ts";
import { whatIfFile } from "../../../../shared/pictures/slides/what-if/runs.ts";
import { Run } from "../../../../shared/pictures/slides/shot.ts";
import type { NodeId } from "../../../../shared/ids.ts";
import { createRandom } from "../../../../shared/random.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { takesRarePaths } from "../../../../shared/scenario/rare-paths.ts";
import type { Scenario } from "../../../../shared/scenario/schema.ts";
import type { WhatIf } from "../../../../shared/scenario/schema/what-if.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import { finish } from "../../../../shared/work.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { textOf } from "../../../assets/scenarios.ts";
import { lessonFiles, whatIfOn } from "../../what-ifs/offers.ts";
import { sweepOver } from "../../../sweep.ts";
import { lessonOf, measure, wordsOn } from "./decks.ts";

const eventsOf = (scenario: Scenario) =>
  simulate({ scenario, seed: 1, version: "", buggify: takesRarePaths(scenario), hasher: null }).record.events;
const textsOf = (events: readonly RecordedEvent[]) => JSON.stringify(events);
const lostByHand = ({ all }: EventLog) => all.filter(({ detail }) => detail?.["reason"] === "hand");
const sourceOf = (text: string) =>
  ({ format: 1, kind: "scenario", file: "lesson.yaml", text, seed: 1, holds: true }) as const;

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
    expect(words).not.toEqual([]);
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

const headlineOf = (text: string, ...whatIfs: WhatIf[]) => whatIfOn(text, ...whatIfs).deck.slides[0]!.caption;
const notesOf = (text: string, ...whatIfs: WhatIf[]) =>
  whatIfOn(text, ...whatIfs)
    .deck.slides[0]!.remarks!.map((note) => note.text)
    .join(" ");

it("tells another outcome, draws what the author hides if it is new, and drops the words that may not hold", () => {
  const { deck } = whatIfOn(commit, { drop: vote });
  expect(deck.slides[0]!.caption).toContain("abort");
  const words = wordsOn(deck, 0).join(" ");
  expect(words).toContain("lost");
  expect(words).toContain("timeout");
  expect(words).not.toMatch(/all said yes|and it will work/);
});

it("tells the same outcome, and stacks what-ifs", () => {
  const late = { delay: { ...vote, by: 100 } };
  expect(headlineOf(commit, late)).toMatch(/^The same outcome.*commit/);
  expect(headlineOf(commit, late, { drop: { ...vote, from: A } })).toContain("abort");
});

it("names each broken assumption once", () => {
  const mutex = textOf("39-ricart-agrawala.yaml");
  const lost = (from: typeof A, to: typeof A) => ({ drop: { message: "ASK", from, to, nth: 1 } });
  expect(notesOf(mutex, lost(A, B), lost(B, A)).match(/no message is lost/g)).toHaveLength(1);
  expect(notesOf(mutex, lost(A, B), { crash: { node: B, at: 500 } })).toMatch(
    /no message is lost.*no node crashes/,
  );
});

it("names the number of traitors only where there are enough nodes for it", () => {
  const three = textOf("44-byzantine-generals.yaml");
  const four = three.replace("nodes: [General, A, B]", "nodes: [General, A, B, C]");
  const crash = { crash: { node: A, at: 30.577 } };
  expect(notesOf(three, crash)).not.toContain("assumption");
  expect(notesOf(four, crash)).toContain("protocol: at most 1 node may lie or crash");
});

it("takes the bound on delays from the lesson, or else from its algorithm", () => {
  const lesson = textOf("41-primary-backup.yaml");
  const stating = (line: string) => lesson.replace(/^assumes:.*/m, line);
  const late = { delay: { message: "BEAT", from: A, to: B, nth: 1, by: 100 } };
  const notesIn = (text: string) => notesOf(text, late);
  expect(notesIn(stating(""))).toMatch(/protocol: messages arrive within 50\sms/);
  expect(notesIn(lesson)).not.toContain("assumption");
  // The network adds its own latency.
  expect(notesIn(stating("assumes: { maxDelay: 100 }"))).toMatch(/within 100\sms/);
});

it("says who wins an election, and draws the roles", () => {
  const drop = { message: "VOTE", from: B, to: A, nth: 1 };
  const { deck } = whatIfOn(textOf("48-raft-election.yaml"), { drop });
  expect(deck.slides[0]!.caption).toMatch(/^B .*term 2.*B and C/);
  expect(wordsOn(deck, 0)).toContainEqual(expect.stringMatching(/^leader/));
});

it("does not count a dead leader as a leader", () => {
  const text = textOf("48-raft-election.yaml");
  const { eventLog } = lessonOf(text);
  expect(headlineOf(text, crashAfter(eventLog, B, eventLog.last - 50)!)).toMatch(/, then [AC] in term/);
});

it("says who stays blocked", () => {
  const { eventLog, scenario } = lessonOf(commit);
  const begun = new Run(scenario, eventLog).labelled("begin")!;
  expect(headlineOf(commit, crashAfter(eventLog, coordinator, begun.at)!)).toContain("A and B stay blocked");
});

it("refuses a message that the run does not have, a recording of another run, and an unknown node", () => {
  expect(() => whatIfOn(commit, { drop: { ...vote, nth: 9 } })).toThrow(
    "no moment at which VOTE from B to Coordinator",
  );
  const other = lessonOf(textOf("01-happens-before.yaml")).eventLog;
  expect(() => finish(whatIfDeck(sourceOf(commit), other, [{ drop: vote }]))).toThrow("another version");
  expect(() => parseScenario(`${commit}whatIf: [{ crash: { node: Z, at: 1s } }]`, "x.yaml")).toThrow('"Z"');
});

it("finds the message or the node under a click", () => {
  const { deck } = whatIfOn(commit, { drop: vote });
  const { handles = [] } = drawSlide(deck, 0, { ...slideSize, measure }, { nodes: [A, B] });
  const first = handles.find((handle) => handle.isChanged === true && "messages" in handle.aim);
  const [[x1, y1], [x2, y2]] = first!.points as [[number, number], [number, number]];
  expect(handleAt(handles, [(x1 + x2) / 2 + 2, (y1 + y2) / 2], 10)).toBe(first);
  expect(handles.map(({ aim }) => aim)).toContainEqual({ node: A, after: null });
  expect(handleAt(handles, [0, 0], 10)).toBeUndefined();
});
