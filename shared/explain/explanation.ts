/**
 * An explanation: the answer to one question about a session, and the sentences that lead to it. The window shows each
 * sentence as a link to its events, and `lightcone why` prints their numbers.
 *
 * An explainer writes a draft, whose sentences carry the claims that they rest on. A sentence with a claim that the
 * events do not bear out is left out of the explanation.
 */
import type { Causality } from "../trace/order/causality.ts";
import { ClaimChecker } from "./claims/checker.ts";
import type { Claim, Pattern } from "./claims/claim.ts";
import { claiming, type Refuted, type Sentence, sift } from "./claims/sentence.ts";
import type { RecordedEvent } from "../events/event.ts";
import { describeGaps, gapSentence, gapsDuring } from "../trace/gaps.ts";
import { type EventLog, lowerBound, programOrder, timeOrder } from "../trace/event-log.ts";
import { sentenceOf } from "../trace/words/sentences.ts";
import type { ProofFigure } from "./figure/types.ts";
import type { StepList } from "./steps/types.ts";
import type { Key, TimeMs } from "../ids.ts";
import type { Compared } from "../trace/decisions/decision.ts";

/** What is printed and stored of a sentence, once its claims have been tested. */
export interface ShownSentence extends Pick<Sentence, "words" | "events"> {
  /** It belongs to a long argument that the figure sums up. The terminal prints the figure's words instead. */
  readonly isDetail?: boolean;
}

const withoutClaims = ({ words, events }: Sentence): ShownSentence => ({ words, events });

/** The numbers that a node compared, such as the version vectors of a conflict, and what follows from them. */
export interface Comparison extends Compared {
  /** The key whose versions the rows are. */
  readonly key: Key;
  /** The id of the event at which the node compared them. */
  readonly event: number;
  readonly conclusion: string;
}

export interface DraftComparison extends Omit<Comparison, "conclusion"> {
  readonly conclusion: Sentence;
}

/** One numbered part of an account, such as the log replay of a recovery. */
export interface Stage {
  /** It says how the stage went: "Restored its vector clock", "Still behind". */
  readonly title: string;
  readonly text: string;
  readonly table?: Compared;
  /** A lesson that the window links to. */
  readonly lesson?: { readonly id: string; readonly title: string };
  /** It went wrong, or has not ended. */
  readonly isTrouble: boolean;
}

export interface DraftStage extends Omit<Stage, "text"> {
  readonly sentences: readonly Sentence[];
}

export interface Explanation {
  readonly question: string;
  readonly answer: string;
  /** They are shown in place of the answer, which then has their words in one paragraph. */
  readonly stages?: readonly Stage[];
  /** It stands below the answer. */
  readonly comparison?: Comparison;
  readonly sentences: readonly ShownSentence[];
  /** Those of the sentences that say what an import has guessed. Absent when the answer rests on no guess. */
  readonly guesses?: readonly ShownSentence[];
  /** The proof of a failure. */
  readonly list?: StepList;
  /** For an invalid history: the bars or the cycle above the list. */
  readonly figure?: ProofFigure;
}

/** An explanation that has not been checked. Its answer is in sentences, so that one can be left out. */
export interface Draft {
  readonly question: string;
  readonly answer: readonly Sentence[];
  readonly stages?: readonly DraftStage[];
  readonly comparison?: DraftComparison | undefined;
  readonly sentences: readonly Sentence[];
  readonly guesses?: readonly Sentence[];
}

/** Links a sentence to its events; those that the trace lacks are left out. */
export const say = (sentence: Sentence, ...events: readonly (RecordedEvent | undefined)[]): Sentence => ({
  ...sentence,
  events: events.flatMap((event) => event?.id ?? []),
});

/** The claim that an event is of this sort. */
export const is = (event: Pick<RecordedEvent, "id">, pattern: Pattern): Claim => ({
  kind: "is",
  event: event.id,
  ...pattern,
});

/** Words that only repeat the fields of an event. */
export const reporting = (words: string, event: RecordedEvent): Sentence =>
  claiming(words, is(event, { node: event.node, name: event.name }));

export const inOrder = (...events: readonly Pick<RecordedEvent, "id">[]): Claim => ({
  kind: "order",
  events: events.map(({ id }) => id),
});

export const eventsIn = (sentences: readonly ShownSentence[]): number[] => [
  ...new Set(sentences.flatMap(({ events }) => events)),
];

/** Adds the gaps that lie within the time of an explanation, and says in its answer that they limit it. */
export function withGaps(eventLog: EventLog, explanation: Explanation): Explanation {
  const times = eventsIn(explanation.sentences).flatMap((id) => eventLog.event(id)?.at ?? []);
  const gaps = gapsDuring(eventLog, Math.min(...times), Math.max(...times));
  if (gaps.length === 0) return explanation;
  const limit = `This answer is limited by ${describeGaps(gaps)} in the recording.`;
  const { stages } = explanation;
  return {
    ...explanation,
    answer: `${explanation.answer} ${limit}`,
    ...(stages && {
      stages: stages.with(stages.length - 1, { ...stages.at(-1)!, text: `${stages.at(-1)!.text} ${limit}` }),
    }),
    sentences: [
      ...explanation.sentences,
      ...gaps.map((gap) => ({ words: gapSentence(gap), events: [gap.event] })),
    ],
  };
}

/** Late events, such as the beginning of a resync, come within this time. */
const settlingMs = 10_000;

/** Whether all stages have ended well, and so long ago that newer events add nothing. */
export function isSettled(eventLog: EventLog, { stages, sentences }: Explanation): boolean {
  if (stages === undefined || stages.some(({ isTrouble }) => isTrouble)) return false;
  const last = eventLog.withIds(eventsIn(sentences)).at(-1);
  return last !== undefined && (eventLog.wholeTo ?? eventLog.last) - last.at > settlingMs;
}

/** Leaves out repetitions: one partition may explain the loss of many messages. */
export const distinct = (sentences: readonly Sentence[]): Sentence[] => [
  ...new Map(sentences.map((sentence) => [`${sentence.events.join()} ${sentence.words}`, sentence])).values(),
];

/** The position of an event in its lane. */
export const placeOf = (eventLog: EventLog, event: RecordedEvent): number =>
  lowerBound(eventLog.lane(event.node), (other) => programOrder(other, event) < 0);

/** A session that is asked questions. What was found out is kept with it, so a session that has grown needs a new one. */
export class Inquiry {
  readonly eventLog: EventLog;
  readonly causality: Causality;
  /** The account of a kill or a restart ends at this moment: by hand, that of the shown step. */
  readonly until: TimeMs;
  /** What was left out of its explanations, and why. */
  readonly refuted: Refuted[] = [];
  #checker: ClaimChecker | undefined;

  constructor(eventLog: EventLog, causality: Causality, until: TimeMs = Infinity) {
    this.until = until;
    this.eventLog = eventLog;
    this.causality = causality;
  }

  /** It reads all events, so it is made only when somebody asks for an explanation. */
  get checker(): ClaimChecker {
    const { eventLog } = this;
    const earlier = () => eventLog.lasting.filter(({ id }) => eventLog.event(id) === undefined);
    return (this.#checker ??= new ClaimChecker([...earlier(), ...eventLog.all]));
  }

  /** Those whose claims all hold. */
  sifted(sentences: readonly Sentence[]): Sentence[] {
    const { kept, refuted } = sift(this.checker, sentences);
    this.refuted.push(...refuted);
    return kept;
  }

  checked({ question, answer, stages: drafted, comparison, sentences, guesses }: Draft): Explanation {
    const wordsOf = (some: readonly Sentence[]) => this.sifted(some).map(({ words }) => words);
    const stages = drafted?.map(({ sentences: own, ...stage }) => ({
      ...stage,
      text: wordsOf(own).join(" "),
    }));
    const said = [...wordsOf(answer), ...(stages ?? []).map(({ title, text }) => `${title}. ${text}`)];
    return {
      question,
      ...(guesses && { guesses: guesses.map(withoutClaims) }),
      answer: said.join(" ") || "The recording does not show that.",
      ...(stages && { stages }),
      ...(comparison &&
        this.sifted([comparison.conclusion]).length > 0 && {
          comparison: { ...comparison, conclusion: comparison.conclusion.words },
        }),
      sentences: this.sifted(sentences).map(withoutClaims),
    };
  }

  /** The usual sentence about an event. `more`: the claims that make it a part of this explanation. */
  tell(event: RecordedEvent, ...more: readonly Claim[]): Sentence {
    const { id, node, type, name, peer, key, message } = event;
    const { eventLog } = this;
    const fates: Claim[] = [];
    if (type === "send" && message !== undefined) {
      if (eventLog.receives(message).length > 0) fates.push({ kind: "arrived", send: id });
      else if (eventLog.lost(message) !== undefined) fates.push({ kind: "dropped", send: id });
    }
    const claims = [is(event, { node, type, name, peer, key }), ...fates, ...more];
    return say(claiming(sentenceOf(event, eventLog), ...claims), event);
  }

  /** Sorts sentences by the time of their subjects, and leaves out repetitions. */
  inTime(sentences: readonly Sentence[]): Sentence[] {
    const momentOf = ({ events }: Sentence) => this.eventLog.event(events.at(-1) ?? 0) ?? { at: 0, id: 0 };
    return distinct(sentences).sort((a, b) => timeOrder(momentOf(a), momentOf(b)));
  }

  /** The events of the same process before this one, the latest first. */
  *before(event: RecordedEvent): Generator<RecordedEvent> {
    const lane = this.eventLog.lane(event.node);
    for (let place = placeOf(this.eventLog, event) - 1; lane[place]?.life === event.life; place--)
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
    return end?.message === undefined ? undefined : this.eventLog.send(end.message);
  }
}
