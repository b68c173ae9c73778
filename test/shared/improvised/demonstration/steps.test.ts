/** The steps and pictures of generated demonstrations agree with the lecturer's own list. */
import { describe, expect, it } from "vitest";
import { sourceOfRun } from "../../../../shared/contract/source.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { detailOf } from "../../../../shared/events/typed.ts";
import { episodesIn } from "../../../../shared/explain/episodes/episodes.ts";
import { pageEpisodesOf } from "../../../../shared/formats/export/episodes.ts";
import { HandEvents } from "../../../../shared/formats/saved-scenario/hand-events.ts";
import { savedScenario } from "../../../../shared/formats/saved-scenario/saved-scenario.ts";
import type { MessageId, TimeMs } from "../../../../shared/ids.ts";
import { episodeDeck } from "../../../../shared/pictures/handouts/episodes/deck.ts";
import { pagesOf } from "../../../../shared/pictures/handouts/episodes/pages.ts";
import { defaultDeck } from "../../../../shared/pictures/slides/default-deck.ts";
import type { Diagram } from "../../../../shared/pictures/slides/diagram/diagram.ts";
import type { Slide } from "../../../../shared/pictures/slides/types.ts";
import { recordedWaiting } from "../../../../shared/pictures/story/by-hand.ts";
import type { Story } from "../../../../shared/pictures/story/types.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { withVerdicts } from "../../../../shared/scenario/verdict-events.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import { decisionsAt } from "../../../../shared/trace/decisions/decisions.ts";
import { stepsOf } from "../../../../shared/trace/demonstration/steps.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { waitsByHand } from "../../../../shared/trace/hand.ts";
import { Causality } from "../../../../shared/trace/order/causality.ts";
import { outlineOf } from "../../../../shared/trace/outline/outline.ts";
import { sweep } from "../../../sweep.ts";
import { measure } from "../labels/measure.ts";
import { pictureOfRow } from "../picture.ts";
import { type Lecture, lecture } from "./lecture.ts";

const titlesIn = (eventLog: EventLog): string[] => stepsOf(outlineOf(eventLog)).map(({ row }) => row.title);
const storyOn = (slide: Slide): Story => (slide.panels()[0]!.figure as Diagram).story;
const lettersIn = ({ stubs }: Story): string[] =>
  stubs
    .flatMap(({ from, receivers, waiting }) =>
      waiting ? `${waiting.label} ${from.node} ${receivers.join()}` : [],
    )
    .sort();
const lettersOf = ({ waiting }: Lecture["steps"][number]): string[] =>
  waiting.map(({ label, from, to }) => `${label} ${from} ${to}`).sort();

/** Where messages go by themselves, chance decides who answers first. */
const textsOfDeliveries = (slides: readonly Slide[]): (string | null)[] =>
  slides.filter(({ caption }) => /^Step \d+: deliver (?!all)/.test(caption)).map(({ text }) => text);

/** As release 0.8.0 records it. */
const withoutWaiting = (events: readonly RecordedEvent[]): EventLog =>
  EventLog.of(
    events
      .filter(({ name }) => !name.startsWith("waiting"))
      .map((event, index) => ({ ...event, id: index + 1 })),
  );

describe.each(Array.from({ length: sweep(12, 1) }, (_, index) => index + 4))("demonstration %i", (seed) => {
  let played: Promise<Lecture> | undefined;
  async function recording() {
    const { steps, events } = await (played ??= lecture(seed));
    const eventLog = EventLog.of(events);
    const episodes = episodesIn({ eventLog, causality: new Causality(eventLog) }, []);
    return { steps, events, eventLog, choice: { title: "Test", episodes, ids: episodes.defaultIds } };
  }

  it("is its list of steps, also in an older recording", async () => {
    const { steps, events, eventLog } = await recording();
    expect(titlesIn(eventLog)).toEqual(steps.map(({ title }): unknown => expect.stringMatching(title)));
    expect(titlesIn(withoutWaiting(events))).toEqual(titlesIn(eventLog));
  });

  it("draws after each step what waits, and all that has waited", async () => {
    const { steps, eventLog } = await recording();
    const all = stepsOf(outlineOf(eventLog));
    const { key, isStrong } = all[0]!.row.subject;
    for (const [index, step] of all.entries()) {
      const span = step.until === null ? null : { from: step.row.at, to: step.until };
      const { story } = pictureOfRow(eventLog, {
        ...step.row,
        subject: { key, isStrong, request: null, span },
      });
      const ends = [
        ...story.arrows.map(({ to }) => to.events[0]!),
        ...story.stubs.flatMap(({ events }) => events),
      ];
      const waited = steps.slice(0, index + 1).flatMap(({ waiting }) => waiting);
      expect(lettersIn(story), step.row.title).toEqual(lettersOf(steps[index]!));
      expect(waited.filter(({ messageId }) => !ends.some(({ message }) => message === messageId))).toEqual(
        [],
      );
    }
  });

  it("draws a message as waiting from its send on, although the lab notes it later", async () => {
    const { events, eventLog } = await recording();
    const notes = events.filter(({ name }) => name === "waiting");
    const noted = Map.groupBy(notes, (note) => detailOf(note, "waiting").messageId as MessageId);
    const lagging = EventLog.of(
      events.map((event) => (event.name.startsWith("waiting") ? { ...event, at: event.at + 0.5 } : event)),
    );
    const sends = [...noted.keys()]
      .flatMap((message) => eventLog.send(message) ?? [])
      .filter((send) => waitsByHand(eventLog, send, send.at));
    expect(sends).not.toEqual([]);
    for (const { message, at } of sends) {
      const copies = (moment: TimeMs) =>
        recordedWaiting(lagging, moment).filter(({ messageId }) => messageId === message).length;
      expect([copies(at - 0.1), copies(at)]).toEqual([0, 1]);
    }
  });

  it("has a slide for each step, and all steps on its pages", async () => {
    const { steps, eventLog, choice } = await recording();
    const slides = episodeDeck(choice).slides.slice(-steps.length);
    expect(slides.map((slide) => lettersIn(storyOn(slide)))).toEqual(steps.map(lettersOf));
    const [summary, ...diagram] = pagesOf(choice, measure, undefined, true)
      .filter(({ id }) => id === "summary")
      .map(({ draw }) =>
        draw()
          .shapes.flatMap((shape) => (shape.kind === "text" ? shape.text : []))
          .join(" "),
      );
    for (const [index, title] of titlesIn(eventLog).entries()) {
      expect(summary).toContain(`${index + 1}. ${title}`);
      expect(diagram.join(" ")).toContain(`(${index + 1}) ${title}`);
    }
    expect(pageEpisodesOf(choice.episodes)[0]!.title).toBe("The whole demonstration");
  });

  it("tells on slide and page a decision that the receiver made in that step, and none for a drop", async () => {
    const { steps, eventLog, choice } = await recording();
    const texts = episodeDeck(choice)
      .slides.slice(-steps.length)
      .map(({ text }) => text);
    const pages = pagesOf(choice, measure, undefined, true).filter(({ id }) => id === "summary");
    const printed = pages.flatMap(({ draw }) =>
      draw().shapes.flatMap((shape) => (shape.kind === "text" ? shape.text : [])),
    );
    expect(texts.filter((text) => text !== null)).not.toEqual([]);
    for (const [index, { row }] of stepsOf(outlineOf(eventLog)).entries()) {
      const text = texts[index] ?? null;
      if (text !== null)
        expect(printed.join(" ")).toContain(`(${index + 1}) ${row.title}. ${text.replace(/…$/, "")}`);
      const { choice: verb, messageId } = detailOf(eventLog.event(row.events[0]!), "hand-choice");
      if (verb === "drop" || verb === "duplicate") expect(text).toBeNull();
      if (verb !== "deliver") continue;
      const arrival = eventLog.receives(messageId as MessageId).find(({ at }) => at >= row.at);
      const [decision] = arrival === undefined ? [] : decisionsAt(eventLog, arrival);
      if (decision !== undefined) expect(text).toMatch(new RegExp(`^${decision.event.node} `));
    }
  });

  it("has the same steps when it is saved and played, and one slide for each step of the file", async () => {
    const { steps, events, eventLog } = await recording();
    const { text } = savedScenario(new HandEvents().add(events), { name: "Test" });
    const scenario = parseScenario(text, "test.yaml");
    const { record, verdict } = simulate({ scenario, seed: 1, version: "", buggify: false, hasher: null });
    const run = EventLog.of(withVerdicts(record, verdict));
    expect(titlesIn(run)).toEqual(titlesIn(eventLog));
    const deck = defaultDeck(scenario, sourceOfRun({ file: "test.yaml", text, seed: 1 }, verdict), run);
    expect(deck.slides).toHaveLength(scenario.steps.length + 2);
    expect(deck.slides[deck.opensAt!]!.caption).toMatch(/^Step 1: /);
    const numbered = deck.slides.filter(({ caption }) => caption.startsWith("Step "));
    expect(numbered.map(({ caption }) => caption)).toEqual(
      titlesIn(run).map((title, index) => `Step ${index + 1}: ${title}`),
    );
    const live = episodeDeck((await recording()).choice).slides.slice(-steps.length);
    expect(textsOfDeliveries(numbered)).toEqual(textsOfDeliveries(live));
    expect(numbered.map((slide) => lettersIn(storyOn(slide)).length)).toEqual(
      steps.map(({ waiting }) => waiting.length),
    );
  });
});
