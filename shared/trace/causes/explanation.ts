/**
 * An explanation: the answer to one question about a session, and the sentences that lead to it. The window shows each
 * sentence as a link to its events, and `lightcone why` prints their numbers.
 */
import type { Causality } from "../causality.ts";
import type { RecordedEvent } from "../event.ts";
import { describeGaps, gapSentence, gapsDuring } from "../gaps.ts";
import { type History, lowerBound, programOrder, timeOrder } from "../history.ts";
import { sentenceOf } from "../sentences.ts";

export interface Sentence {
  readonly words: string;
  /** The events that prove the sentence. The last one is its subject. */
  readonly events: readonly number[];
}

export interface Explanation {
  readonly question: string;
  readonly answer: string;
  readonly sentences: readonly Sentence[];
  /** Those of the sentences that say what an import has guessed. Absent when the answer rests on no guess. */
  readonly guesses?: readonly Sentence[];
}

/** A sentence with its events; those that the trace lacks are left out. */
export const say = (words: string, ...events: readonly (RecordedEvent | undefined)[]): Sentence => ({
  words,
  events: events.flatMap((event) => event?.id ?? []),
});

export const eventsIn = (sentences: readonly Sentence[]): number[] => [
  ...new Set(sentences.flatMap(({ events }) => events)),
];

/** Adds the gaps that lie within the time of an explanation, and says in its answer that they limit it. */
export function withGaps(history: History, explanation: Explanation): Explanation {
  const times = eventsIn(explanation.sentences).flatMap((id) => history.event(id)?.at ?? []);
  const gaps = gapsDuring(history, Math.min(...times), Math.max(...times));
  if (gaps.length === 0) return explanation;
  return {
    ...explanation,
    answer: `${explanation.answer} This answer is limited by ${describeGaps(gaps)} in the recording.`,
    sentences: [
      ...explanation.sentences,
      ...gaps.map((gap) => ({ words: gapSentence(gap), events: [gap.event] })),
    ],
  };
}

/** Leaves out repetitions: one partition may explain the loss of many messages. */
export const distinct = (sentences: readonly Sentence[]): Sentence[] => [
  ...new Map(sentences.map((sentence) => [`${sentence.events.join()} ${sentence.words}`, sentence])).values(),
];

/** The position of an event in its lane. */
export const placeOf = (history: History, event: RecordedEvent): number =>
  lowerBound(history.lane(event.node), (other) => programOrder(other, event) < 0);

/** A session that is asked questions. What was found out is kept with it, so a session that has grown needs a new one. */
export class Inquiry {
  readonly history: History;
  readonly causality: Causality;

  constructor(history: History, causality: Causality) {
    this.history = history;
    this.causality = causality;
  }

  /** The usual sentence about an event. */
  tell(event: RecordedEvent): Sentence {
    return say(sentenceOf(event, this.history), event);
  }

  /** Sorts sentences by the time of their subjects, and leaves out repetitions. */
  inTime(sentences: readonly Sentence[]): Sentence[] {
    const momentOf = ({ events }: Sentence) => this.history.event(events.at(-1) ?? 0) ?? { at: 0, id: 0 };
    return distinct(sentences).sort((a, b) => timeOrder(momentOf(a), momentOf(b)));
  }

  /** The events of the same process before this one, the latest first. */
  *before(event: RecordedEvent): Generator<RecordedEvent> {
    const lane = this.history.lane(event.node);
    for (let place = placeOf(this.history, event) - 1; lane[place]?.life === event.life; place--)
      yield lane[place]!;
  }

  /** The message that a node was handling at this event. All events of one step of a node have the same time. */
  triggerOf(event: RecordedEvent): RecordedEvent | undefined {
    const found = this.before(event).find(
      ({ at, type }) => type === "receive" || (type !== "lost" && at < event.at),
    );
    return found?.at === event.at ? found : undefined;
  }

  sendOf(end: RecordedEvent | undefined): RecordedEvent | undefined {
    return end?.message === undefined ? undefined : this.history.send(end.message);
  }
}
