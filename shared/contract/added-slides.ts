/**
 * Added slides: what a user has kept of the screen, for Present and for exports. A slide is a reference into the
 * recording, from which ../pictures/slides/added draws it.
 *
 * A recording has them under a `meta` key of their own. Earlier releases rewrite the key of the notes, and leave this one.
 */
import { z } from "zod";
import { asKey, type Key } from "../ids.ts";
import { LabError } from "./errors.ts";

export const slidesMax = 200;
export const captionLengthMax = 200;
export const titleLengthMax = 100;
export const markedMax = 500;
/** Of `details`, as JSON. In an exported page, a slide of the ring has the positions of 5,000 keys. */
export const detailsLengthMax = 80_000;

const eventId = z.number().int().min(1);
const slideId = z.string().min(1).max(64);
const span = z.object({ from: z.number(), to: z.number() });
const namedKey = z.object({ key: z.string(), isStrong: z.boolean() });

export const addedSlideSchema = z.object({
  id: slideId,
  caption: z.string().max(captionLengthMax),
  /** The caption is a question to the class. */
  isQuestion: z.boolean().optional(),
  /** The name of its picture, such as "timeline" or "ring". A slide with "none" has only its caption. */
  view: z.string().min(1).max(40),
  /** The moment that it shows, on the clock of the events. Nothing later is drawn. */
  at: z.number(),
  /** The time that was in sight. */
  span: span.optional(),
  /** The id of the chosen row of the outline. */
  row: z.string().max(200).optional(),
  /** The key that all views follow, and its request. */
  subject: namedKey.extend({ request: z.string().optional() }).optional(),
  /** The keys that the story draws. */
  keys: z.array(namedKey).max(32).optional(),
  /** The selected node, and the node whose perspective is shown. */
  node: z.string().optional(),
  seenBy: z.string().optional(),
  /** Events by their role: "selected", "compared", "downtime", or a name that the picture chooses. */
  events: z.record(z.string().max(40), eventId).optional(),
  marked: z.array(eventId).max(markedMax).optional(),
  /** The numbers on the story, the event clock, and the moment from which it counts. */
  clocks: z.enum(["versions", "events", "off"]).optional(),
  eventClock: z.enum(["diagram", "node"]).optional(),
  clocksFrom: z.number().optional(),
  /** What only its picture reads, such as the two nodes of a Merkle diff. It has no ids of events, which an export may change. */
  details: z
    .record(z.string(), z.unknown())
    .refine((details) => JSON.stringify(details).length <= detailsLengthMax, {
      message: `The details of a slide can have ${detailsLengthMax} characters of JSON.`,
    })
    .optional(),
});

export type AddedSlide = z.infer<typeof addedSlideSchema>;

/** A slide without its words. */
export type SlideReference = Omit<AddedSlide, "id" | "caption" | "isQuestion">;

/** The keys whose values a slide shows. A part of a long session needs their earlier events. */
export const keysOfSlide = ({ subject, keys = [] }: SlideReference): Key[] => [
  ...new Set([subject ?? [], keys].flat().map(({ key }) => asKey(key))),
];

export interface AddedDeck {
  /** Empty until the user gives one. Exports then use the name of the recording. */
  readonly title: string;
  readonly slides: readonly AddedSlide[];
}

export const emptyDeck: AddedDeck = { title: "", slides: [] };

/** Its parts are applied in this order. */
export const deckChangeSchema = z
  .object({
    title: z.string().max(titleLengthMax),
    /** Ids of slides to remove. */
    remove: z.array(slideId).max(slidesMax),
    /** Each replaces the slide with its id, or else is appended. */
    put: z.array(addedSlideSchema).max(slidesMax),
    /** Ids in their new order. Slides that are not named follow. */
    order: z.array(slideId).max(slidesMax),
  })
  .partial();

export type DeckChange = z.infer<typeof deckChangeSchema>;

/** Throws LabError when there would be too many slides. */
export function withDeckChange(before: AddedDeck, change: DeckChange): AddedDeck {
  const { title = before.title, remove = [], put = [], order = [] } = change;
  const kept = before.slides.filter(({ id }) => !remove.includes(id));
  const byId = new Map([...kept, ...put].map((slide) => [slide.id, slide]));
  if (byId.size > slidesMax)
    throw new LabError("refused", `A recording can hold ${slidesMax} slides: remove some first.`);
  return { title, slides: [...new Set([...order, ...byId.keys()])].flatMap((id) => byId.get(id) ?? []) };
}

/** The change that takes `change` back. */
export function undoingOf(before: AddedDeck, change: DeckChange): DeckChange {
  const touched = new Set([...(change.remove ?? []), ...(change.put ?? []).map(({ id }) => id)]);
  const order = before.slides.map(({ id }) => id);
  return {
    ...(change.title !== undefined && { title: before.title }),
    remove: [...touched].filter((id) => !order.includes(id)),
    put: before.slides.filter(({ id }) => touched.has(id)),
    order,
  };
}

export const isEmptyDeck = ({ title, slides }: AddedDeck): boolean => title === "" && slides.length === 0;
