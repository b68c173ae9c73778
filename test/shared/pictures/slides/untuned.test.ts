/** What the slides of a lesson show without any tuning, and the words that hold in all its runs. */
import { describe, expect, it } from "vitest";
import type { Diagram } from "../../../../shared/pictures/slides/diagram/diagram.ts";
import { messageName } from "../../../../shared/pictures/slides/diagram/words.ts";
import type { Deck } from "../../../../shared/pictures/slides/types.ts";
import { whatIfDeck } from "../../../../shared/pictures/slides/what-if/deck.ts";
import { tupleText } from "../../../../shared/pictures/story/states.ts";
import { whatIfSchema } from "../../../../shared/scenario/schema/what-if.ts";
import { finish } from "../../../../shared/work.ts";
import { textOf } from "../../../assets/scenarios.ts";
import { lessonOf, wordsOn } from "./decks.ts";

const diagramOn = ({ slides }: Deck, index = -1) => slides.at(index)!.panels()[0]!.figure as Diagram;

const arrowsOf = ({ story }: Diagram, name: string) =>
  story.arrows.filter(({ to }) => to.events[0]!.name === name);

const labelsOf = (diagram: Diagram, name: string) =>
  arrowsOf(diagram, name).flatMap(({ label }) => label ?? []);

it.each(["{}", "{ only: [done] }"])("a majority of nine is drawn whole in the diagram %s", (options) => {
  const { deck } = lessonOf(`
name: Nine voters
cluster: { nodes: [A, B, C, D, E, F, G, H, I], replication: { consistency: strong, raft: { voters: 9 } } }
rarePaths: false
steps:
  - { do: { transfer: { to: A } } }
  - { after: 200ms, do: { kill: A }, caption: The leader crashes. }
  - { after: 4s, do: { put: { node: B, key: x, value: tea } }, caption: A write succeeds. }
label: { done: { name: reply, op: put } }
picture: { diagram: ${options} }`);
  const diagram = diagramOn(deck);
  expect(arrowsOf(diagram, "VOTE_REPLY")).toHaveLength(4);
  expect(arrowsOf(diagram, "APPEND_ACK")).toHaveLength(4);
  expect(labelsOf(diagram, "VOTE_REPLY")).toEqual(["yes"]);
});

const replicas = ({ rule = "to: C", r = 1, options = "{}" }) =>
  lessonOf(`
name: A slow copy
cluster: { nodes: [A, B, C], n: 3, r: ${r}, w: 1, replication: { hints: false, readRepair: off } }
rarePaths: false
steps:
  - do: [{ rule: { do: delay, message: REPLICATE, by: 300ms, ${rule} } }, { put: { node: A, key: k, value: tea } }]
    caption: A write.
  - { after: 50ms, do: { get: { node: C, key: k } } }
  - { after: 400ms, do: { note: end }, caption: A read., look: [read] }
label: { read: { name: reply, op: get } }
picture: { diagram: ${options} }`).deck;

describe("the messages of a request", () => {
  it("only the one that a rule has delayed is called slow", () => {
    expect(wordsOn(replicas({}), 1)).toContain("slow write to C");
    expect(labelsOf(diagramOn(replicas({})), "REPLICATE")).toEqual(["slow write to C"]);
    expect(labelsOf(diagramOn(replicas({ rule: "nth: 2" })), "REPLICATE")).toHaveLength(1);
    expect(labelsOf(diagramOn(replicas({ rule: "nth: 9" })), "REPLICATE")).toEqual([]);
  });

  it.each([1, 2, 3])("with R = %i, those are drawn that it has waited for", (r) => {
    const diagram = diagramOn(replicas({ r }));
    expect(arrowsOf(diagram, "READ")).toHaveLength(r - 1);
    expect(arrowsOf(diagram, "READ_REPLY")).toHaveLength(r - 1);
    expect(arrowsOf(diagram, "REPLICATE_ACK")).toEqual([]);
  });

  it("the author can ask for the others", () => {
    const diagram = diagramOn(replicas({ options: "{ also: [{ name: READ_REPLY }] }" }));
    expect(arrowsOf(diagram, "READ_REPLY")).toHaveLength(2);
  });
});

it("a slow message keeps its body", () => {
  const { deck } = lessonOf(`
name: Paxos
cluster: { kind: paxos, nodes: [A, B] }
rarePaths: false
steps:
  - do: [{ rule: { do: delay, message: ACCEPT, to: B, by: 20ms } }, { act: { node: A, action: propose, value: milk } }]
    caption: A proposes.
end: 1s`);
  expect(labelsOf(diagramOn(deck), "ACCEPT")).toEqual(["accept (1, milk), slow"]);
});

it("a message has the lesson's words for its type, or else those of its kind", () => {
  const { deck, scenario, eventLog } = lessonOf(`
name: Paxos
cluster: { kind: paxos, nodes: [A, B] }
rarePaths: false
steps: [{ do: { act: { node: A, action: propose, value: milk } }, caption: A proposes. }]
end: 1s
picture: { diagram: { words: { PREPARE: "", PROMISE: "{ballot}, {nothing}", timer: "begins {ballot}" } } }`);
  const diagram = diagramOn(deck);
  expect(labelsOf(diagram, "PREPARE")).toEqual([]);
  expect(labelsOf(diagram, "PROMISE")).toEqual(["1, {nothing}"]);
  expect(labelsOf(diagram, "ACCEPT")).toEqual(["accept (1, milk)"]);
  expect(diagram.story.marks.map(({ label }) => label)).toContain("begins 1");
  const prepare = eventLog.all.find(({ name }) => name === "PREPARE")!;
  expect(messageName(scenario, eventLog, prepare)).toBe("prepare 1");
});

it("both runs of a what-if have the lesson's words", () => {
  const { source, eventLog } = lessonOf(textOf("51-two-phase-commit-without-a-crash.yaml"));
  const whatIf = whatIfSchema.parse({ drop: { message: "PREPARE", from: "Coordinator", to: "B", nth: 1 } });
  const { title, slides } = finish(whatIfDeck(source, eventLog, [whatIf])).deck;
  const diagrams = ["The lesson's run", "The whole run"].map((name) =>
    diagramOn(slides[0]!.links!.find(({ text }) => text === name)!.deck(), 0),
  );
  expect(title).toContain("“prepare” from Coordinator to B");
  expect(diagrams.map((diagram) => labelsOf(diagram, "VOTE"))).toEqual([["yes", "yes"], ["yes"]]);
});

it("a list inside a record keeps its brackets", () => {
  expect(tupleText({ text: "reply", vc: [1, 1, 0], seen: [] })).toBe("(reply, [1, 1, 0], [])");
});

it("Paxos keeps its first phase in view during the second", () => {
  const { deck } = lessonOf(textOf("50-paxos-chooses-a-value.yaml"));
  for (let slide = 7; slide < deck.slides.length; slide++)
    expect(arrowsOf(diagramOn(deck, slide), "PREPARE")).toHaveLength(3);
});
