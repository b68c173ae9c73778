/** Each rule for lessons, on lessons that break it. */
import { describe, expect, it } from "vitest";
import { parse, stringify } from "yaml";
import { recordingOf } from "../../../../../main/scenario/recorded-lesson.ts";
import { replay } from "../../../../../shared/formats/recorded-lesson/replay.ts";
import type { Key } from "../../../../../shared/ids.ts";
import { deckOf } from "../../../../../shared/pictures/slides/deck.ts";
import { Diagram } from "../../../../../shared/pictures/slides/diagram/diagram.ts";
import { warningsOf } from "../../../../../shared/pictures/slides/rules/warnings.ts";
import type { ScenarioSource } from "../../../../../shared/scenario/schema.ts";
import { EventLog } from "../../../../../shared/trace/event-log.ts";
import { pathOf, textOf } from "../../../../assets/scenarios.ts";
import { codeBlocks, guideText } from "../../../../docs/guides/guide.ts";
import { lessonOf } from "../decks.ts";
import { sweepOver } from "../../../../sweep.ts";
import { deckWith, faultsOf, faultsWith, oldText, redrawn, soundSteps } from "./lessons.ts";

type Setting = NonNullable<ScenarioSource["changes"]>[number]["set"];

const [write, read] = [soundSteps[0]!, soundSteps[1]!];
const proof = { look: ["read"], until: "read" };

it("a sound lesson gets no warning, and neither does the example of the manual", () => {
  expect(faultsWith({})).toEqual([]);
  const { deck } = lessonOf(codeBlocks(guideText("writing-lessons.md"))[0]!.text);
  expect(deck.lesson).toBeDefined();
  expect(warningsOf(deck)).toEqual([]);
});

it.each(
  sweepOver(
    [
      ["27-stale-leader", 'the name gives the answer away with "stale"'],
      ["35-two-phase-commit", "changes 2 things, (cluster.settings.disk) and (sends: 3)"],
      ["44-byzantine-generals", 'the name gives the answer away with "needs"'],
      ["20-gossip-spreads", 'the deciding event "last hears" comes with its explanation'],
    ],
    3,
  ),
)("%s of version 0.4.0 plays, and gets a warning", (name, words) => {
  const { deck } = lessonOf(oldText(name));
  expect(deck.slides.at(-1)).toMatchObject({
    kind: "change",
    caption: expect.not.stringContaining("did not go"),
  });
  expect(deck.problems).toEqual([]);
  expect(warningsOf(deck)).toContainEqual(expect.stringContaining(words));
});

it("a warning has file, line and slide, and says what to do", () => {
  const text = oldText("27-stale-leader");
  const line = text.split("\n").indexOf("proof:") + 2;
  expect(warningsOf(lessonOf(text).deck)).toContain(
    `lesson.yaml:${line}: on slide 6, the deciding event "answered" comes with its explanation: show it first on a step's slide, with a "caption" and "look: [answered]".`,
  );
});

/** Without the causes that the diagram of a lesson adds. */
const drawnWith = (only: readonly string[]) =>
  faultsOf(
    redrawn(deckWith({}), (shot) => {
      const { eventLog, start } = shot;
      const hidden = eventLog.all.filter(({ name }) => name === "REPLICATE");
      const script = {
        from: start,
        keys: ["k" as Key],
        hidden,
        only: only.map((name) => shot.labelled(name)!),
      };
      return new Diagram(eventLog, script);
    }),
  );

describe("causes", () => {
  it("a lane must not change without a mark", () => {
    expect(drawnWith(["read"])).toContain('the lane of B turns to "25 kg" without a mark');
  });

  it("a mark must have the arrow of its message", () => {
    expect(drawnWith(["stored"])).toContain("B acts on a REPLICATE from A that has no arrow");
  });

  it("a lesson's diagram draws both, although its author hides them", () => {
    const diagram = { only: ["read"], hide: [{ name: "REPLICATE" }, { name: "stored" }] };
    expect(faultsWith({ picture: { diagram } })).toEqual([]);
  });

  it("a voter is asked before it votes, and a follower is told before it applies", () => {
    const { slides } = lessonOf(oldText("27-stale-leader")).deck;
    const { story } = slides.find(({ kind }) => kind === "answer")!.panels()[0]!.figure as Diagram;
    const toC = story.arrows.filter(({ to }) => to.node === "C");
    expect(toC.map(({ to }) => to.events[0]!.name)).toEqual(["VOTE", "APPEND", expect.any(String)]);
    expect(story.bands.findLast(({ node }) => node === "C")!.from).toBe(toC[2]!.to.x);
  });
});

const withLanes = (...lanes: string[]) => ({ proof: { ...proof, picture: { diagram: { lanes } } } });

describe("nodes", () => {
  it("a sender needs its lane", () => {
    expect(faultsWith(withLanes("B", "C"))).toEqual(["B acts on a REPLICATE from A, whose lane is left out"]);
  });

  it.each([
    ["A has the value.", ["the words name A, which is not drawn"]],
    ["A client gets nothing.", []],
    ["It is no majority.", ['readers cannot count the "majority" without A and B']],
  ])("with only C drawn: %s", (answer, faults) => {
    expect(faultsWith({ ...withLanes("C"), answer })).toEqual(faults);
  });

  it("a label must not name a node without a lane", () => {
    const picture = { diagram: { say: { read: { note: "does not ask B" } } } };
    expect(faultsWith({ ...withLanes("C"), picture })).toEqual(["the words name B, which is not drawn"]);
  });

  it("a real server does not take the lead without those that it has heard", () => {
    const file = "46-redis-sentinel-loses-writes.yaml";
    const source = parse(textOf(file));
    const text = stringify({
      ...source,
      picture: { diagram: { ...source.picture.diagram, lanes: ["A", "B"] } },
    });
    const { session } = replay(file, text, recordingOf(pathOf(file)));
    expect(faultsOf(deckOf(session.source, EventLog.of(session.events))!)).toContain(
      "B takes the lead after messages from C, whose lane is left out",
    );
  });
});

describe("numbers", () => {
  it("get no warning", () => {
    expect(faultsWith({ answer: "The network falls into twelve parts." })).toEqual([]);
    expect(lessonOf(oldText("15-merkle-anti-entropy")).deck.problems).toEqual([]);
  });

  it("the answer counts the events of a label, and the members of a list", () => {
    const label = {
      read: { node: "C", name: "reply" },
      "a copy": { name: "stored" },
      hint: { name: "hint-kept" },
    };
    const answer = "{count.a copy}, {count.hint}, {read.answered.length}, {count.constructor}";
    expect(deckWith({ label, answer }).slides.at(-1)!.caption).toBe("2, 0, 1, {count.constructor}");
  });

  it("a caption takes details and counts from the run", () => {
    const why = [{ caption: "{count.messages} messages, and ok is {read.ok}. {no.such} stays." }];
    expect(deckWith({ why }).slides.at(-1)!.caption).toBe("3 messages, and ok is true. {no.such} stays.");
  });
});

describe("the deciding event", () => {
  const fault = 'the deciding event "read" comes with its explanation';

  it("must stand out on a step's slide, and have happened by then", () => {
    expect(faultsWith({ steps: [write, { ...read, look: ["stored"] }] })).toEqual([fault]);
    expect(faultsWith({ steps: [write, { ...read, until: "stored" }] })).toEqual([fault]);
  });

  it("may have a further slide of its step", () => {
    const deck = deckWith({
      steps: [write, { ...read, look: [], slides: [{ caption: "It is answered.", look: ["read"] }] }],
    });
    expect(deck.slides.slice(-3, -1).map(({ caption }) => caption)).toEqual([
      "A client reads.",
      "It is answered.",
    ]);
    expect(faultsOf(deck)).toEqual([]);
  });
});

describe("a change", () => {
  const found = { operations: { as: "read", values: ["25 kg"], count: 1 } };
  const changing = (set: Setting) =>
    faultsWith({
      changes: [{ instead: "Before", what: "After", answer: "It differs.", set, proof, expect: [found] }],
    });
  const put = { put: { node: "A", key: "k", value: "25 kg" } };
  const slow = { rule: { do: "delay", message: "REPLICATE", to: "C", by: "1s" } };

  it.each<[string, Setting]>([
    ["a setting", { "cluster.r": 3 }],
    ["an action less, in a list that is written anew", { "steps.1.do": [put] }],
    ["a setting, and a wait that does not matter", { "cluster.r": 3, "steps.2.after": "20ms" }],
    ["only a wait", { "steps.2.after": "20s" }],
  ])("may change %s", (_, set) => {
    expect(changing(set)).toEqual([]);
  });

  it.each<[string, Setting]>([
    ["two settings", { "cluster.r": 3, "cluster.w": 1 }],
    ["two settings in one table", { "cluster.replication": { readRepair: "off" } }],
    ["two actions in one list", { "steps.1.do": [{ put: { ...put.put, w: 1 } }] }],
    ["an action, and a wait that decides the race", { "steps.1.do.1": slow, "steps.2.after": "2s" }],
  ])("must not change %s", (_, set) => {
    expect(changing(set)).toEqual([expect.stringContaining("the change changes 2 things")]);
  });

  it("must change something", () => {
    expect(changing({ "cluster.r": 1 })).toEqual([expect.stringContaining("changes nothing")]);
  });
});

it.each([
  [{ name: "Why reads miss" }, 'the name gives the answer away with "Why"'],
  [{ name: "A stale read" }, 'the name gives the answer away with "stale"'],
  [{ name: "Emptiness", choices: ["Milk", "Emptiness"], right: "Emptiness" }, 'with "Emptiness"'],
  [{ summary: "A read that returns no value." }, 'the summary gives the answer away with "No value"'],
  [
    { setting: "Soon the read finds nothing." },
    'the setting gives the answer away with "The read finds nothing"',
  ],
])("%j gives the answer away", (fields, fault) => {
  expect(faultsWith(fields)).toEqual([expect.stringContaining(fault)]);
});

it.each(["Is a read never stale?", "A lost copy"])("the name %s keeps it", (name) => {
  expect(faultsWith({ name })).toEqual([]);
});
