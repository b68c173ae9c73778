/** The PDF of a demonstration: the page of a step shows the numbers that the class saw, and nothing later. */
import { expect, it } from "vitest";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { episodesIn } from "../../../../shared/explain/episodes/episodes.ts";
import { Column } from "../../../../shared/pictures/handouts/episodes/column.ts";
import { writeStepPage } from "../../../../shared/pictures/handouts/episodes/demonstration.ts";
import { type Page, pagesOf } from "../../../../shared/pictures/handouts/episodes/pages.ts";
import type { Sheet } from "../../../../shared/pictures/handouts/sheet.ts";
import { stepsOf } from "../../../../shared/trace/demonstration/steps.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { outlineOf } from "../../../../shared/trace/outline/outline.ts";
import { sweep } from "../../../sweep.ts";
import { sessionOf } from "../../formats/export/sessions.ts";
import { lecture } from "../../improvised/demonstration/lecture.ts";
import { layoutFlaws, wordsOf } from "../../improvised/episodes/check.ts";
import { measure } from "../../improvised/labels/measure.ts";
import { demonstrations } from "../../lab/hand/demonstrations.ts";
import { Instructor } from "../../lab/hand/instructor.ts";
import { simulatedLab } from "../../lab/hand/simulated.ts";

function handoutOf(events: readonly RecordedEvent[], arePictures = false): Page[] {
  const episodes = episodesIn(sessionOf(events), []);
  return pagesOf({ title: "Class", episodes, ids: episodes.pdfIds }, measure, undefined, arePictures);
}

const sheetsOf = (events: readonly RecordedEvent[]): Sheet[] => handoutOf(events).map(({ draw }) => draw());
const isOfStep = ({ caption }: Sheet): boolean => caption.startsWith("Step ");

function expectPlain(sheets: readonly Sheet[]): void {
  expect(sheets.flatMap((sheet) => [...layoutFlaws(sheet)])).toEqual([]);
  for (const sheet of sheets)
    expect(wordsOf(sheet)).not.toMatch(/Conditions|In anti-entropy|(recorded|simulated) for|\d\.\d+\ss\b/);
}

it.each(Array.from({ length: sweep(6, 2) }, (_, index) => index + 4))(
  "the page of each step of demonstration %i is the same if the demonstration stops there",
  async (seed) => {
    const { events, steps } = await lecture(seed, 10);
    const sheets = sheetsOf(events);
    const pages = sheets.filter(isOfStep);
    expectPlain(sheets);
    expect(pages).toHaveLength(steps.length);
    for (const length of [3, 6, 9]) {
      const stopped = await lecture(seed, length);
      const last = sheetsOf(stopped.events).findLast(isOfStep)!;
      expect(wordsOf(last)).toBe(wordsOf(pages[length - 1]!));
    }
  },
);

async function recorded(name: string): Promise<readonly RecordedEvent[]> {
  const lab = simulatedLab();
  await demonstrations[name]!(new Instructor(lab));
  return lab.recorded();
}

it.each([
  [
    "figure 3 of the Dynamo paper",
    /Version vectors of cart.*\{node-1: 2, node-2: 1\}.*\{node-1: 2, node-3: 1\}/,
  ],
  ["a write survives its leader", /The Raft logs.*bread.*term \d.*milk/],
])("the handout of “%s” has its numbers, and no step tells of a later one", async (name, numbers) => {
  const events = await recorded(name);
  const sheets = sheetsOf(events);
  const pages = sheets.filter(isOfStep);
  expectPlain(sheets);
  expect(pages.map(wordsOf)).toContainEqual(expect.stringMatching(numbers));
  const steps = stepsOf(outlineOf(EventLog.of(events)));
  expect(pages).toHaveLength(steps.length);
  const heightWithin = (heightMax: number): number => {
    const column = new Column(1030, measure);
    writeStepPage(column, EventLog.of(events), steps.slice(-1), heightMax);
    return column.height;
  };
  const lower = heightWithin(Infinity) - 100;
  expect(heightWithin(lower), "the diagram gives way on a full page").toBeLessThanOrEqual(lower);
  for (const [index, { until }] of steps.slice(0, -1).entries()) {
    const stopped = handoutOf(events.filter(({ at }) => at <= until!));
    expect(stopped[index + 1]!.draw().shapes).toEqual(pages[index]!.shapes);
  }
});

it("has the whole diagram only once, and keeps the pages of a folder of pictures", async () => {
  const { events } = await lecture(3, 3);
  expect(sheetsOf(events).filter((sheet) => !isOfStep(sheet))).toMatchObject([{ caption: "Class" }]);
  expect(handoutOf(events, true).map(({ draw }) => wordsOf(draw()))).toEqual([
    expect.stringMatching(/What was done.*The whole demonstration/),
  ]);
});

it("gives consecutive drops one page, but only when it is asked to", async () => {
  const lab = simulatedLab();
  const by = new Instructor(lab);
  await by.begin({ nodes: 3 });
  for (const value of ["milk", "eggs"]) await by.put(1, value, { w: 1 });
  for (const line of ["copy 1>2 milk", "copy 1>3 milk", "copy 1>2"]) await by.choose("drop", line);
  await by.deliver("copy 1>3");
  await by.choose("drop", "ack 3>1");
  const episodes = episodesIn(sessionOf(lab.recorded()), []);
  const [single, merged] = [false, true].map((mergeDrops) =>
    pagesOf({ title: "Class", episodes, ids: episodes.pdfIds, mergeDrops }, measure).map(({ draw }) =>
      draw(),
    ),
  ) as [Sheet[], Sheet[]];
  const captions = single.map(({ caption }) => caption);
  expect(merged.map(({ caption }) => caption)).toEqual(
    captions.toSpliced(3, 3, "Steps 3 to 5: 3 messages dropped"),
  );
  for (const caption of captions.slice(3, 6)) expect(wordsOf(merged[3]!)).toContain(caption);
  expectPlain(merged);
});
