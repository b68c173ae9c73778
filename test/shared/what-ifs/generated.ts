/** What-ifs that are drawn from a seed, on the lessons of ./generated. */
import { expect, it } from "vitest";
import { type Draw, drawFrom } from "../../../shared/draw.ts";
import { canHit, crashAfter, delaysMs, nameOfSend } from "../../../shared/pictures/slides/what-if/aims.ts";
import type { WhatIfDeck } from "../../../shared/pictures/slides/what-if/deck.ts";
import type { WhatIf } from "../../../shared/scenario/schema/what-if.ts";
import { carriesDataIn } from "../../../shared/trace/order/data-messages.ts";
import type { EventLog } from "../../../shared/trace/event-log.ts";
import { runOf } from "../pictures/slides/decks.ts";
import { tableIsDifference } from "./difference.ts";
import { diagramsTellResult } from "./extent.ts";
import { whatIfOn } from "./offers.ts";
import { reasonFollowsRule } from "./reasons.ts";
import { linksOpen, slidesShowRows } from "./slides.ts";

/** Hits something after the first step has begun. */
function whatIfIn(draw: Draw, eventLog: EventLog, until: number): WhatIf | null {
  const from = eventLog.lab.find(({ name }) => name === "step")!.at;
  const sends = eventLog.all
    .filter(
      (event) => event.type === "send" && from <= event.at && event.at <= until && canHit(eventLog, event),
    )
    .filter(carriesDataIn(eventLog));
  if (sends.length === 0 || draw.chance(0.3))
    return crashAfter(eventLog, draw.one(eventLog.lanes), sends.length === 0 ? from : draw.one(sends).at);
  const named = nameOfSend(eventLog, draw.one(sends));
  return draw.chance(0.5) ? { drop: named } : { delay: { ...named, by: draw.one(delaysMs) } };
}

type MakeLesson = (draw: Draw, seed: number) => string;

/** A lesson with one what-if, and then with up to two more on top of it. */
function generatedWhatIfs(makeLesson: MakeLesson, seed: number): { text: string; all: WhatIfDeck[] } {
  const draw = drawFrom(seed);
  const text = makeLesson(draw, seed);
  const { eventLog: recorded, verdict } = runOf(text);
  if (verdict.broken !== null) throw new Error(`${verdict.broken}\n${text}`);
  const whatIfs: WhatIf[] = [];
  const all: WhatIfDeck[] = [];
  for (let tries = 0, count = draw.between(1, 3); whatIfs.length < count && tries < 20; tries++) {
    const next = whatIfIn(draw, all.at(-1)?.runs.right.eventLog ?? recorded, recorded.last);
    if (next === null) continue;
    whatIfs.push(next);
    all.push(whatIfOn(text, ...whatIfs));
  }
  return { text, all };
}

/** `all` has the lesson with its first what-if, with its first two, and so on. */
export function expectTrueTables(text: string, all: readonly WhatIfDeck[]): void {
  expect(all).not.toEqual([]);
  for (const tried of all) {
    const ofPictures = tried === all.at(-1) ? [diagramsTellResult, linksOpen] : [];
    const checks = [tableIsDifference, slidesShowRows, reasonFollowsRule, ...ofPictures];
    expect(
      checks.flatMap((check) => check(tried)),
      `${text}\n${JSON.stringify(tried.runs.whatIfs)}`,
    ).toEqual([]);
  }
}

/** Declares a test for each seed. */
export function testGenerated(makeLesson: MakeLesson, seeds: readonly number[]): void {
  it.each(seeds)(`the table of ${makeLesson.name} %i is the difference of its runs`, (seed) => {
    const { text, all } = generatedWhatIfs(makeLesson, seed);
    expectTrueTables(text, all);
  });
}
