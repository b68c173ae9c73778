/**
 * The lessons as decks: each has the whole beat, and its answer shows the events that its expectations judge.
 *
 * After a change of a lesson, run this file with `UPDATE=1` to write its small picture anew. A new lesson also needs a
 * chapter in renderer/catalogue/course.ts.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { recordingOf } from "../../main/scenario/recorded-lesson.ts";
import { replay } from "../../shared/formats/recorded-lesson/replay.ts";
import { deckOf } from "../../shared/pictures/slides/deck.ts";
import { sizeFor } from "../../shared/pictures/slides/draw-slide.ts";
import { warningsOf } from "../../shared/pictures/slides/rules/warnings.ts";
import { judge } from "../../shared/scenario/expectations/judge.ts";
import { parseLesson } from "../../shared/scenario/parse.ts";
import { simulate } from "../../shared/simulation/simulate.ts";
import { Diagram } from "../../shared/pictures/slides/diagram/diagram.ts";
import { labLane } from "../../shared/events/event.ts";
import { EventLog } from "../../shared/trace/event-log.ts";
import { faultsOfDeck, layOutWithMetrics } from "../renderer/slides/laid-out.ts";
import { lessonOf } from "../shared/pictures/slides/decks.ts";
import { diagramsIn, misplacedLabels } from "../shared/pictures/slides/label-owners.ts";
import { unproven } from "./proofs.ts";
import { complaints, everyFile, pathOf, recordedLessons, sourceOf, textOf } from "./scenarios.ts";
import { thumbnailOf } from "./thumbnails.ts";

const numbered = everyFile.filter((file) => /^\d/.test(file));
const lessons = numbered.filter((file) => sourceOf(file).proof !== undefined);
const limits = { states: 1_000_000, isTimeUp: () => false };

const thumbnails = new Map<string, string>();

/** The lesson with the runs of its changes: simulated, or from its recording. */
function played(file: string) {
  const text = textOf(file);
  const { scenario, twins } = parseLesson(text, file);
  if (!recordedLessons.includes(file)) {
    const options = { seed: 1, version: "test", buggify: false, hasher: null };
    return {
      ...lessonOf(text),
      twins: twins.map((twin) => ({ twin, ...simulate({ ...options, scenario: twin }) })),
    };
  }
  const recording = recordingOf(pathOf(file));
  const { verdict, session } = replay(file, text, recording);
  const eventLog = EventLog.of(session.events);
  const changed = twins.map((twin, index) => {
    const record = recording.runs[index + 1]!;
    return { twin, record, verdict: judge(twin, record, limits) };
  });
  return {
    scenario,
    record: recording.runs[0]!,
    verdict,
    eventLog,
    deck: deckOf(session.source, eventLog)!,
    twins: changed,
  };
}

it("each number has exactly one lesson with slides", () => {
  const numbers = new Set(numbered.map((file) => sourceOf(file).lesson));
  expect(lessons.map((file) => sourceOf(file).lesson)).toEqual([...numbers]);
});

it("a student who always takes the same position is right in at most two lessons of five", () => {
  const positions = lessons.map(sourceOf).map(({ choices, right }) => choices!.indexOf(right!));
  for (const same of Map.groupBy(positions, (position) => position).values())
    expect(same.length / lessons.length).toBeLessThanOrEqual(0.4);
});

it.each(lessons)("%s shows what its run proves", (file) => {
  const { scenario, record, verdict, eventLog, deck, twins } = played(file);
  expect(complaints(verdict)).toEqual([]);
  thumbnails.set(file.replace(".yaml", ""), thumbnailOf(deck));
  expect(deck.slides.map(({ kind }) => kind).join(" ")).toMatch(
    /^scene question( step)+ answer( why)+( change)+$/,
  );
  expect(scenario.summary).toBeDefined();
  expect(deck.choices[deck.right!]).toBeDefined();
  expect(deck.problems).toEqual([]);
  expect(warningsOf(deck)).toEqual([]);
  expect(unproven(scenario, record, verdict)).toEqual([]);

  expect(faultsOfDeck(layOutWithMetrics(deck), sourceOf(file))).toEqual([]);
  for (const size of [sizeFor(4, 3), sizeFor(16, 9)])
    for (const { slide, picture } of diagramsIn(deck, size))
      expect([...misplacedLabels(picture), ...picture.missing], `slide ${slide}`).toEqual([]);

  for (const { caption, events, panels } of deck.slides) {
    const figures = panels().flatMap(({ figure, isChanged }) => (isChanged ? [] : [figure]));
    const isDrawn = (id: number) =>
      eventLog.event(id)!.node === labLane ||
      figures.some((figure) => !(figure instanceof Diagram) || figure.story.markOf.has(id));
    expect(
      events.filter((id) => !isDrawn(id)),
      caption,
    ).toEqual([]);
  }

  for (const [index, { what }] of scenario.changes!.entries()) {
    const { twin, ...run } = twins[index]!;
    expect(complaints(run.verdict), what).toEqual([]);
    expect(unproven(twin, run.record, run.verdict), what).toEqual([]);
    expect(judge(twin, record, limits).verdict, `${what}: the first run must differ`).not.toBe("holds");
  }
});

it("the small pictures in the list of lessons are those of these runs (UPDATE=1 writes them)", () => {
  const path = join(import.meta.dirname, "../../renderer/catalogue/thumbnails.json");
  const lines = lessons.map((file) => {
    const id = file.replace(".yaml", "");
    return `"${id}":${thumbnails.get(id) ?? thumbnailOf(played(file).deck)}`;
  });
  const text = `{\n${lines.join(",\n")}\n}\n`;
  if (process.env["UPDATE"]) writeFileSync(path, text);
  expect(readFileSync(path, "utf8") === text).toBe(true);
});

it("the band of a node that is a traitor before the first slide begins at the far left", () => {
  const { deck } = lessonOf(textOf("44-byzantine-generals.yaml"));
  const { figure } = deck.slides.find(({ kind }) => kind === "answer")!.panels()[0]!;
  const band = (figure as Diagram).story.bands.find(({ values }) => values[0]!.id === "lies");
  expect(band?.from).toBe(-Infinity);
});

describe("a proof is refused", () => {
  const text = textOf("12-quorum-not-linearizable.yaml");
  const faultsWith = (from: string, to: string) => {
    expect(text).toContain(from);
    const { scenario, record, verdict } = lessonOf(text.replace(from, to));
    return unproven(scenario, record, verdict);
  };

  it("when its event does not exist", () => {
    expect(faultsWith("second answered: { node: C,", "second answered: { node: A,")).toEqual([
      '"second answered" is not in the run',
    ]);
  });

  it("when its event lies after its moment", () => {
    expect(faultsWith("\n  until: second answered", "\n  until: first answered")).toEqual([
      '"second answered" comes after the moment that is shown',
    ]);
  });

  it("when no expectation is about its event", () => {
    expect(faultsWith("{ node: C, name: reply, op: get, key: k }", "{ node: A, name: start }")).toContain(
      'no expectation is about "second answered"',
    );
  });
});
