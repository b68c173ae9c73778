/** Offers: the what-ifs that the window offers for the shipped lessons, by a click or in a slide's menu. */
import type { Source } from "../../../shared/contract/source.ts";
import { drawFrom } from "../../../shared/draw.ts";
import type { TimeMs } from "../../../shared/ids.ts";
import { Cache } from "../../../shared/memoise.ts";
import { drawSlide, sizeFor } from "../../../shared/pictures/slides/draw-slide.ts";
import type { Deck, Handle } from "../../../shared/pictures/slides/types.ts";
import {
  canHit,
  crashAfter,
  delaysMs,
  nameOfSend,
  sendsOffered,
} from "../../../shared/pictures/slides/what-if/aims.ts";
import { whatIfDeck, type WhatIfDeck } from "../../../shared/pictures/slides/what-if/deck.ts";
import { messageIn, type WhatIf } from "../../../shared/scenario/schema/what-if.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import type { EventLog } from "../../../shared/trace/event-log.ts";
import { finish } from "../../../shared/work.ts";
import { demonstrations, textOf } from "../../assets/scenarios.ts";
import { lessonOf, measure, runOf } from "../pictures/slides/decks.ts";
import { watchingNodes } from "./node-steps.ts";

export interface Offer {
  readonly file: string;
  readonly whatIfs: readonly WhatIf[];
  /** For the site, with the first slide that offers it. */
  readonly link: string;
}

export interface Tried extends Omit<Offer, "file">, WhatIfDeck {}

type Lesson = ReturnType<typeof lessonOf>;

export const lessonFiles = (): string[] => demonstrations.filter((file) => /^proof:/m.test(textOf(file)));

const lessonIn = (file: string): Lesson => lessonOf(textOf(file));

function aimsOn(deck: Deck, slide: number, inChanged: boolean): Handle["aim"][] {
  const { handles = [] } = drawSlide(deck, slide, { ...sizeFor(16, 9), measure });
  return handles.filter(({ isChanged = false }) => isChanged === inChanged).map(({ aim }) => aim);
}

const sendsAt = (eventLog: EventLog, aims: readonly Handle["aim"][]): RecordedEvent[] =>
  aims
    .flatMap((aim) => ("messages" in aim ? aim.messages : []))
    .flatMap((message) => eventLog.send(message) ?? []);

const crashesAt = (eventLog: EventLog, aims: readonly Handle["aim"][]): WhatIf[] =>
  aims.flatMap(
    (aim) => ("node" in aim && aim.after !== null && crashAfter(eventLog, aim.node, aim.after)) || [],
  );

const faultsOf = (eventLog: EventLog, sends: readonly RecordedEvent[]): WhatIf[] =>
  sends.flatMap((send) => {
    const named = nameOfSend(eventLog, send);
    return [{ drop: named }, ...delaysMs.map((by) => ({ delay: { ...named, by } }))];
  });

function offeredOn({ deck, scenario, eventLog }: Lesson, slide: number): WhatIf[] {
  const momentOf = (index: number): TimeMs => deck.slides[index]!.at ?? eventLog.last;
  const aims = aimsOn(deck, slide, false);
  const drawn = sendsAt(eventLog, aims);
  const sends = sendsOffered(scenario, eventLog, drawn, momentOf(0), momentOf(slide));
  return [
    ...eventLog.lanes.flatMap((node) => crashAfter(eventLog, node, momentOf(slide)) ?? []),
    ...crashesAt(eventLog, aims),
    ...faultsOf(eventLog, sends),
  ];
}

function textFor(whatIf: WhatIf): string {
  if ("crash" in whatIf) return `crash:${whatIf.crash.node}:${whatIf.crash.at}`;
  const { message, from, to, nth } = messageIn(whatIf)!;
  const named = [message, from, to, nth].join(":");
  return "drop" in whatIf ? `drop:${named}` : `delay:${named}:${whatIf.delay.by}`;
}

const known = new Cache<readonly Offer[]>(64);

/** All single what-ifs. */
export const offersOf = (file: string): readonly Offer[] => known.of(file, () => findOffers(file));

function findOffers(file: string): Offer[] {
  const lesson = lessonIn(file);
  const offers = new Map<string, Offer>();
  for (const slide of lesson.deck.slides.keys())
    for (const whatIf of offeredOn(lesson, slide)) {
      const text = textFor(whatIf);
      const link = `#lesson=${lesson.scenario.lesson}&slide=${slide + 1}&whatif=${text},end`;
      if (!offers.has(text)) offers.set(text, { file, whatIfs: [whatIf], link });
    }
  return [...offers.values()];
}

/** Keeps the order. */
export function sampleOf(offers: readonly Offer[], count: number, seed: number): Offer[] {
  const chosen = new Set(drawFrom(seed).shuffled(offers).slice(0, count));
  return offers.filter((offer) => chosen.has(offer));
}

const sources = new Cache<Source>(128);

/** `text`: that of a lesson. */
export function whatIfOn(text: string, ...whatIfs: readonly WhatIf[]): WhatIfDeck {
  const source = sources.of(text, () => ({
    format: 1,
    kind: "scenario",
    file: "lesson.yaml",
    text,
    seed: 1,
    holds: true,
  }));
  const { eventLog } = runOf(text);
  return watchingNodes(() => finish(whatIfDeck(source, eventLog, whatIfs)));
}

export const play = (offer: Offer): Tried => ({
  ...offer,
  ...whatIfOn(textOf(offer.file), ...offer.whatIfs),
});

/** Adds a what-if by a random click in the changed run. Undefined if that run has nothing to click. */
export function stackedOn(offer: Offer, seed: number): Offer | undefined {
  const { file, whatIfs, link } = offer;
  const { deck, runs } = play(offer);
  const { eventLog } = runs.right;
  const aims = [...deck.slides.keys()].flatMap((slide) => aimsOn(deck, slide, true));
  const sends = sendsAt(eventLog, aims).filter((send) => canHit(eventLog, send));
  const offered = [...crashesAt(eventLog, aims), ...faultsOf(eventLog, sends)];
  const [next] = drawFrom(seed).shuffled(offered);
  return next && { file, whatIfs: [...whatIfs, next], link: link.replace(/end$/, `${textFor(next)},end`) };
}

/** Plays the first offer of a lesson whose link has this text. */
export function tried(lesson: number, change: string): Tried {
  const file = lessonFiles().find((each) => Number.parseInt(each) === lesson)!;
  return play(offersOf(file).find(({ link }) => link.includes(change))!);
}
