/** Offers: every single what-if that the window offers for the shipped lessons, by a click or in a slide's menu. */
import { drawFrom } from "../../../shared/draw.ts";
import type { NodeId, TimeMs } from "../../../shared/ids.ts";
import { Cache } from "../../../shared/memoise.ts";
import { drawSlide, sizeFor } from "../../../shared/pictures/slides/draw-slide.ts";
import {
  canHit,
  crashAfter,
  delaysMs,
  nameOfSend,
  sendsAround,
} from "../../../shared/pictures/slides/what-if/aims.ts";
import { whatIfDeck, type WhatIfDeck } from "../../../shared/pictures/slides/what-if/deck.ts";
import { messageIn, type WhatIf } from "../../../shared/scenario/schema/what-if.ts";
import { finish } from "../../../shared/work.ts";
import { demonstrations, textOf } from "../../assets/scenarios.ts";
import { lessonOf, measure } from "../pictures/slides/decks.ts";

export interface Offer {
  readonly file: string;
  readonly whatIf: WhatIf;
  /** For the site, with the first slide that offers it. */
  readonly link: string;
}

export interface Tried extends Omit<Offer, "file">, WhatIfDeck {}

type Lesson = ReturnType<typeof lessonOf>;

export const lessonFiles = (): string[] => demonstrations.filter((file) => /^proof:/m.test(textOf(file)));

const lessons = new Cache<Lesson>(4);
const lessonIn = (file: string): Lesson => lessons.of(file, () => lessonOf(textOf(file)));

function offeredOn({ deck, scenario, eventLog }: Lesson, slide: number): WhatIf[] {
  const momentOf = (index: number): TimeMs => deck.slides[index]!.at ?? eventLog.last;
  const crash = (node: NodeId, moment: TimeMs) => crashAfter(eventLog, node, moment) ?? [];
  const { handles = [] } = drawSlide(deck, slide, { ...sizeFor(16, 9), measure });
  const aims = handles.filter(({ isChanged }) => isChanged !== true).map(({ aim }) => aim);
  const drawn = aims
    .flatMap((aim) => ("messages" in aim ? aim.messages : []))
    .flatMap((message) => eventLog.send(message) ?? [])
    .filter((send) => canHit(eventLog, send));
  const sends = drawn.length > 0 ? drawn : sendsAround(scenario, eventLog, momentOf(0), momentOf(slide));
  return [
    ...eventLog.lanes.flatMap((node) => crash(node, momentOf(slide))),
    ...aims.flatMap((aim) => ("node" in aim && aim.after !== null ? crash(aim.node, aim.after) : [])),
    ...sends.flatMap((send) => {
      const named = nameOfSend(eventLog, send);
      return [{ drop: named }, ...delaysMs.map((by) => ({ delay: { ...named, by } }))];
    }),
  ];
}

function textFor(whatIf: WhatIf): string {
  if ("crash" in whatIf) return `crash:${whatIf.crash.node}:${whatIf.crash.at}`;
  const { message, from, to, nth } = messageIn(whatIf)!;
  const named = [message, from, to, nth].join(":");
  return "drop" in whatIf ? `drop:${named}` : `delay:${named}:${whatIf.delay.by}`;
}

export function offersOf(file: string): Offer[] {
  const lesson = lessonIn(file);
  const offers = new Map<string, Offer>();
  for (const slide of lesson.deck.slides.keys())
    for (const whatIf of offeredOn(lesson, slide)) {
      const text = textFor(whatIf);
      const link = `#lesson=${lesson.scenario.lesson}&slide=${slide + 1}&whatif=${text},end`;
      if (!offers.has(text)) offers.set(text, { file, whatIf, link });
    }
  return [...offers.values()];
}

/** Keeps the order, so that each lesson is simulated once. */
export function sampleOf(offers: readonly Offer[], count: number, seed: number): Offer[] {
  const chosen = new Set(drawFrom(seed).shuffled(offers).slice(0, count));
  return offers.filter((offer) => chosen.has(offer));
}

export function play(offer: Offer): Tried {
  const { source, eventLog } = lessonIn(offer.file);
  return { ...offer, ...finish(whatIfDeck(source, eventLog, [offer.whatIf])) };
}

/** Plays the first offer of a lesson whose link has this text. */
export function tried(lesson: number, change: string): Tried {
  const file = lessonFiles().find((each) => Number.parseInt(each) === lesson)!;
  return play(offersOf(file).find(({ link }) => link.includes(change))!);
}
