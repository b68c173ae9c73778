/** The export of a class with a conflict, a demonstration, failures and notes, and of sessions of other kinds. */
import { beforeAll, expect, it } from "vitest";
import { recordingOf } from "../../../../main/scenario/recorded-lesson.ts";
import { type Episodes, episodesIn } from "../../../../shared/explain/episodes/episodes.ts";
import { pageEpisodesOf, sourceOfEpisode } from "../../../../shared/formats/export/episodes.ts";
import { mermaid } from "../../../../shared/formats/export/mermaid.ts";
import { replay } from "../../../../shared/formats/recorded-lesson/replay.ts";
import { diagramOf } from "../../../../shared/pictures/handouts/diagram/diagram.ts";
import { episodeDeck } from "../../../../shared/pictures/handouts/episodes/deck.ts";
import { pagesOf } from "../../../../shared/pictures/handouts/episodes/pages.ts";
import { sheetOf } from "../../../../shared/pictures/handouts/sheet.ts";
import { episodeSource } from "../../../../shared/pictures/part/episode.ts";
import { storyOfPart } from "../../../../shared/pictures/part/story.ts";
import { drawSlide, slideSize } from "../../../../shared/pictures/slides/draw-slide.ts";
import { Causality } from "../../../../shared/trace/order/causality.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { pathOf, textOf } from "../../../assets/scenarios.ts";
import { importedSamples, lesson, sample, sessionOf } from "../../formats/export/sessions.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { measure } from "../labels/measure.ts";
import { storedSession } from "../stored.ts";
import { check, layoutFlaws, storyFlaws, wordsOf } from "./check.ts";

let taught: Episodes;

beforeAll(async () => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 3, preset: "lab" });
  await lab.call("data.put", { node: "node-1", key: "cart", value: "bread" });
  await lab.call("partition.make", { kind: "isolate", node: "node-1" });
  await lab.call("data.put", { node: "node-1", key: "seat:12A", value: "Ada", w: 1 });
  await lab.call("data.put", { node: "node-2", key: "seat:12A", value: "Bob" });
  for (const key of ["cart", "lamp"]) await lab.call("data.get", { node: "node-1", key }).catch(() => null);
  await lab.call("partition.heal", {});
  await lab.pass(15_000);
  await lab.call("merkle.differ", { from: "node-1", to: "node-2" });
  await lab.pass(3_000);
  await lab.call("node.kill", { node: "node-3" });
  await lab.call("data.get", { node: "node-1", key: "cart", r: 3 }).catch(() => null);
  const { id, at } = lab.recorded().find(({ name }) => name === "conflict")!;
  taught = episodesIn(sessionOf(lab.recorded()), [{ id: "a", event: id, at, text: "Who gets the seat?" }]);
});

const choiceOf = (episodes: Episodes, ids = episodes.defaultIds) => ({ title: "Class", episodes, ids });
const sheetsOf = (episodes: Episodes, ids?: string[]) =>
  pagesOf(choiceOf(episodes, ids), measure).map(({ draw }) => draw());
const conflictOf = ({ all }: Episodes) => all.find(({ kind }) => kind === "conflict")!;

const titles = [
  "2 requests failed: node-1 cut off",
  "Conflict in seat:12A: 2 siblings",
  expect.stringContaining("read cart, R 3, at node-1: failed"),
];

it("has a page for each cause, and one line for the lab's own writes", () => {
  const [summary, ...pages] = sheetsOf(taught);
  expect(pages.map(({ caption }) => caption)).toEqual(titles);
  expect(wordsOf(summary!)).toMatch(
    /3 nodes.*write cart = bread.*differ: \d+ writes.*3 of \d+ requests failed/,
  );
  expect(pages.map(wordsOf).join()).not.toMatch(/(write|value of) demo-/);
  expect(wordsOf(pages[1]!)).toMatch(
    /of seat:12A .*node-1.*Ada.*Bob.*versions are concurrent. node-\d keeps both/,
  );
  expect(wordsOf(pages[1]!)).toMatch(
    /Who gets the seat\?.*write Ada.*write Bob.*the node's value of seat:12A/,
  );
});

it("counts all that went wrong, and explains only the terms that a page uses", () => {
  const [summary, , conflict] = sheetsOf(taught).map(wordsOf);
  expect(summary).toMatch(/has 1 conflict.*when it was sent.*A hint is/);
  expect(summary).not.toContain("Raft");
  expect(conflict).toMatch(/colours tell values apart.*Siblings are/);
});

it("takes eight pages at most, and names the rest on the first", () => {
  const { inquiry } = taught;
  const notes = Array.from({ length: 12 }, (_, index) => ({
    id: `${index}`,
    at: inquiry.eventLog.first + index,
    text: `Question ${index}?`,
  }));
  const episodes = episodesIn(inquiry, notes);
  const sheets = sheetsOf(episodes);
  expect(sheets).toHaveLength(8);
  expect(sheets.map(({ caption }) => caption)).toEqual(expect.arrayContaining(titles));
  expect(wordsOf(sheets[0]!)).toMatch(/Not drawn.*Question 4\?.*Question 11\?/);
  expect(wordsOf(sheetsOf(episodes, ["summary"])[0]!)).not.toContain("Question 0?");
});

it("draws each row of a whole diagram with its own key, and the lab's writes only if they are asked for", () => {
  const source = { title: "Class", eventLog: taught.inquiry.eventLog, isWanted: () => true };
  const words = wordsOf(diagramOf(source, { heightMax: Infinity }, measure).sheets[0]!);
  expect(words).toMatch(/Values of cart.*Values of seat:12A.*demonstration writes \(/);
  expect(words).not.toMatch(/write demo-|truncated here/);
  const { key } = taught.all.find(({ kind }) => kind === "demonstration")!.example.subject;
  const { story } = storyOfPart({ ...source, isWanted: (event) => event.key === key }, { eventsMax: 100 });
  expect(story.bars).toHaveLength(2);
});

it("previews no empty diagram for a time that is not loaded, and offers only what the export knows", () => {
  const { all, lab, first } = taught.inquiry.eventLog;
  const from = lab.find(({ name }) => name === "demonstration")!.id;
  const eventLog = new EventLog({ from, first, lanes: {}, lasting: lab.filter(({ id }) => id < from) });
  eventLog.append(all.slice(from - 1));
  const part = episodesIn({ eventLog, causality: new Causality(eventLog) }, [], taught.outline);
  const pages = sheetsOf(part).map(wordsOf);
  expect(pages[1]).toContain("has not loaded this part");
  expect(pages.at(-1)).toContain("Time runs to the right");
  expect(taught.withIds(part.defaultIds).map(({ title }) => title)).toEqual(titles);
});

it("has the same episodes on slides and on the web page", () => {
  const deck = episodeDeck(choiceOf(taught));
  expect(deck.slides.slice(2).map(({ caption }) => caption)).toEqual(titles);
  expect(pageEpisodesOf(taught).map(({ title }) => title)).toEqual(titles);
  for (const [index, { caption }] of deck.slides.entries()) {
    const { layers } = drawSlide(deck, index, { ...slideSize, measure });
    expect([...layoutFlaws(sheetOf({ caption, ...slideSize }, layers))]).toEqual([]);
  }
});

it("exports any row alone, and one episode as Mermaid", () => {
  for (const { id } of taught.all) expect(sheetsOf(taught, [id])).toHaveLength(1);
  const text = [...mermaid(sourceOfEpisode(taught, expect.unreachable, [conflictOf(taught).id]))].join("");
  expect(text.replaceAll("<br/>", " ")).toMatch(
    /title Conflict in seat:12A[^]*Ada[^]*Bob[^]*Who gets the seat/,
  );
  expect(text.replaceAll("<br/>", " ")).toMatch(
    /of seat:12A: Ada – .*\[.*Bob – .*\[.*versions are concurrent/,
  );
  expect(text).not.toMatch(/demo-|cart/);
  expect(() => sourceOfEpisode(taught, expect.unreachable)).toThrow("choose exactly one");
  expect(() => taught.withIds(["loss-1"])).toThrow('no episode "loss-1"');
});

it("the check notices the diagram of another key", () => {
  const { inquiry, all } = taught;
  const { story } = storyOfPart(episodeSource(inquiry, all[0]!), { eventsMax: 100 });
  expect([...storyFlaws(inquiry.eventLog.all, conflictOf(taught), story)].join()).toMatch(
    /other key.*siblings not drawn/,
  );
});

it.each(["35-two-phase-commit", "28-vote-not-durable", ...importedSamples])("%s fits its pages", (name) => {
  const session = importedSamples.includes(name) ? sample(name) : lesson(name);
  const { id, at } = session.eventLog.all.at(-1)!;
  const sheets = sheetsOf(episodesIn(session, [{ id: "a", event: id, at, text: "The end." }]));
  expect(sheets.flatMap((sheet) => [...layoutFlaws(sheet)])).toEqual([]);
  expect(sheets.slice(1).map(wordsOf).join()).toContain("Note: The end.");
});

it("leaves out the list of steps before a page outgrows A4", () => {
  const { inquiry } = taught;
  const [note] = conflictOf(taught).notes;
  const pageWith = (length: number) => {
    const episodes = episodesIn(
      inquiry,
      Array.from({ length }, (_, index) => ({ ...note!, id: `${index}` })),
    );
    return sheetsOf(episodes, [conflictOf(episodes).id])[0]!;
  };
  let count = 8;
  while ([...layoutFlaws(pageWith(count + 1))].length === 0) count += 1;
  expect(wordsOf(pageWith(count))).toMatch(/Not listed: \d+ steps/);
  expect(wordsOf(pageWith(count))).not.toContain("Step by step");
});

it.each([1, 2, 3])("a session with many lanes stays on A4: %i", async (number) => {
  expect(check(await storedSession(`many-lanes-${number}`))).toEqual([]);
});

it("tells how a real server lost a write, with the steps of the proof", () => {
  const file = "46-redis-sentinel-loses-writes.yaml";
  const { events } = replay(file, textOf(file), recordingOf(pathOf(file))).session;
  const pages = sheetsOf(episodesIn(sessionOf(events), [])).map(wordsOf);
  expect(pages[0]).toMatch(/A cut off.*B is the new master \(page 2\)/);
  expect(pages.at(-1)).toMatch(/is lost.*still master.*Step by step.*the contradiction/);
});
