/** The words above the slides of a what-if. A sentence about one moment stands over the diagram that draws it. */
import { labLane } from "../../../trace/event.ts";
import { timeOrder } from "../../../trace/event-log.ts";
import type { Slide } from "../types.ts";
import { isFailedRequest } from "./failed-requests.ts";
import { type Outcome, textMax } from "./outcome.ts";
import { draws, type Part } from "./pages.ts";

export type Caption = Pick<Slide, "caption" | "text">;

/** For a lesson's own figure, which shows the final state. */
export function finalCaptionOf({ told, headline }: Outcome): Caption {
  const sentences = told
    .filter(({ sentence, isOfWhole }) => isOfWhole && !headline.includes(sentence))
    .map(({ sentence }) => sentence);
  return { caption: headline, text: sentences.join(" ") || null };
}

const captionOf = ([first, ...others]: readonly string[]): Caption => ({
  caption: first!,
  text: others.join(" ") || null,
});

/** The answer, with the reasons that no following slide gives. `isLater`: a slide before it has had the headline. */
export function answerCaptionOf(
  { told, headline }: Outcome,
  isLater: boolean,
  following: readonly Caption[],
): Caption {
  const elsewhere = [headline, ...following.flatMap(({ caption, text }) => [caption, text])].join(" ");
  const reasons = told.filter(({ sentence, isOfFigure }) => !isOfFigure && !elsewhere.includes(sentence));
  const sentences = reasons.map(({ sentence }) => sentence);
  return captionOf(isLater && (reasons[0]?.events.length ?? 0) > 0 ? sentences : [headline, ...sentences]);
}

/** Adds a sentence to the text, if it has room. */
export function withRemark(words: Caption, remark: string | null): Caption {
  if (remark === null) return words;
  const text = words.text === null ? remark : `${words.text} ${remark}`;
  return text.length > textMax ? words : { ...words, text };
}

/** The first reason without room in the text that happens after the last diagram. */
export function sequelOf({ figure }: Part, { spare }: Outcome): string | undefined {
  return spare
    .find(({ events = [] }) => events.length > 0 && events.every(({ at }) => at > figure.eventLog.last))
    ?.sentence.replace(/\.$/, " (not drawn).");
}

/** One for each part of the changed run. `change`: the words for a first part that ends no sentence. */
export function captionsOf(
  parts: readonly Part[],
  { told, spare, headline }: Outcome,
  change: string,
): Caption[] {
  const places = told.map(({ sentence, events, isNew, isOfFigure }) => {
    if (isOfFigure) return -1;
    const last = events.toSorted(timeOrder).at(-1);
    if (last !== undefined && !isNew)
      return parts.findIndex(({ figure }) => events.every((event) => draws(figure, event)));
    if (last !== undefined && (last.node !== labLane || isFailedRequest(last)))
      return parts.findIndex(({ figure }) => draws(figure, last));
    // A reason without a step speaks of the change itself.
    return isNew && !headline.includes(sentence) && !sentence.startsWith("(") ? 0 : -1;
  });
  return parts.map(({ figure }, index) => {
    const placed = told.filter((_, place) => places[place] === index);
    // Under a sentence that only repeats the lesson, a reason would seem to explain that sentence.
    const news = placed.filter(({ sentence, isNew }) => isNew || !headline.includes(sentence));
    const ending = news.length > 0 ? news : placed;
    if (index === 0 && ending.length === 0) return { caption: `The change: ${change}.`, text: null };
    const own =
      ending.length > 0 ? ending : told.filter(({ events }) => events.some((event) => draws(figure, event)));
    const sentences = own.map(({ sentence }) => sentence);
    // The first slide has had the headline, so this one makes its own point if it can.
    const points = own.filter(({ sentence }) => !headline.includes(sentence));
    if ((points[0]?.events.length ?? 0) > 0) return captionOf(points.map(({ sentence }) => sentence));
    const drawn = spare.find(
      ({ events = [] }) => events.length > 0 && events.every((event) => draws(figure, event)),
    );
    if (points.length === 0 && drawn !== undefined) return captionOf([drawn.sentence]);
    if (points.length === 0 && index === 0 && parts.length > 1)
      return captionOf([`The change: ${change}.`, ...sentences]);
    // Such a reason may refer to the headline: "B crashes only after that."
    if (own[0] === undefined || (own[0].isOfWhole && own[0].events.length === 0)) sentences.unshift(headline);
    return captionOf(sentences);
  });
}
