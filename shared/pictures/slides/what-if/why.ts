/** Why's sentences for a what-if that no decision explains. Each rests on claims that the changed run bears out. */
import { type Change, type ChangedResult, explainChange, leadsTo } from "../../../explain/causes/change.ts";
import { eventsIn, type Explanation, Inquiry, type ShownSentence } from "../../../explain/explanation.ts";
import { claiming } from "../../../explain/claims/sentence.ts";
import { Causality } from "../../../trace/order/causality.ts";
import { timeOrder } from "../../../trace/event-log.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { detailOf, isLocal } from "../../../events/typed.ts";
import { stepOf } from "../../../trace/steps.ts";
import { messageName } from "../diagram/words.ts";
import { eventsOfRow, withChains } from "./chains.ts";
import type { Comparison, Row } from "./comparison.ts";
import type { Result, Runs, SettledRun } from "./topic.ts";

/** Longer than the chains of all shipped protocols. */
const chainMax = 12;
/** Two lines. More would take the room of the diagram. */
const lettersMax = 220;

const wayTo = (run: SettledRun, result: Result): RecordedEvent[] =>
  withChains(run, eventsOfRow(run, result), chainMax)
    .filter((event) => event.type === "receive" || isLocal(event, "timer"))
    .sort(timeOrder);

/** The same in both runs for a timer of one node, and for both ends of a kind of message between two. */
const signatureOf = (step: RecordedEvent): string =>
  [
    step.type === "send" ? [step.peer, step.node] : [step.node, step.peer],
    step.name,
    detailOf(step, "timer").timer,
  ].join();

function changedResult({ left, right, hits }: Runs, row: Row, words: string): ChangedResult {
  const way = wayTo(right, row.right);
  // A timeout that comes when all is decided does nothing, and so does not count.
  const timers = left.eventLog.all
    .filter((event) => event.id > left.start.id && isLocal(event, "timer"))
    .filter((timer) => stepOf(left.eventLog, timer).some(({ type }) => type === "send"));
  const usual = [...wayTo(left, row.left), ...timers]
    .filter(({ message }) => message === undefined || message !== hits[0]!.message)
    .map(signatureOf);
  const isUsual = (step: RecordedEvent) => usual.includes(signatureOf(step));
  const isFailure = row.topic.isBad?.(row.right.value) === true;
  return {
    words,
    events: row.right.value === null ? [] : eventsOfRow(right, row.right),
    way,
    detour: way.filter((step) => !isUsual(step)),
    isUsual,
    quorum: isFailure ? [] : (row.right.quorum ?? []),
    differs: row.difference === "value",
  };
}

/** The first result that differs, and to which the changed message leads in the lesson's run. */
function usualEffect({ runs: { left, hits }, rows }: Comparison, chosen: Row): ShownSentence[] {
  const { message } = hits[0]!;
  const [arrival] = message === undefined ? [] : left.eventLog.receives(message);
  const row = [chosen, ...rows].find(
    (each) => each.difference === "value" && wayTo(left, each.left).includes(arrival!),
  );
  if (row === undefined) return [];
  const inquiry = new Inquiry(left.eventLog, new Causality(left.eventLog));
  const words =
    row === chosen
      ? "The lesson's result follows from this message."
      : `In the lesson, this message has an effect: ${row.topic.sentence(row.left.value)}.`;
  const claim = leadsTo(inquiry, arrival!, eventsOfRow(left, row.left));
  return inquiry.sifted([claiming(words, claim)]);
}

/** `why`: the answer to a question about the row's events. Empty where Why can prove nothing. */
export function whySentences(
  inquiry: Inquiry,
  comparison: Comparison,
  row: Row,
  { why, isHeadline }: { readonly why: Explanation | undefined; readonly isHeadline: boolean },
): ShownSentence[] {
  const { runs } = comparison;
  const { hits, right } = runs;
  // An answer about the lesson's own faults would seem to be about the change.
  const isOfChange = why !== undefined && hits.some(({ id }) => eventsIn(why.sentences).includes(id));
  if (isOfChange && isHeadline && row.difference === "value" && why.answer.length <= lettersMax)
    return [{ words: why.answer, events: [] }];
  // Of several faults, none can be given the blame alone.
  if (hits.length !== 1 || row.difference === "staging") return [];
  const change: Change = {
    hit: hits[0]!,
    start: right.start,
    isTold: ({ op }) => op !== "membership",
    nameOf: (send) => `“${messageName(right.scenario, right.eventLog, send)}”`,
  };
  const last = eventsOfRow(right, row.right).at(-1);
  const own = last && row.topic.sentenceAt?.(last);
  const words = own ?? (isHeadline ? "This result comes" : row.topic.sentence(row.right.value));
  const sentences = inquiry.sifted(explainChange(inquiry, change, changedResult(runs, row, words)));
  const isEnough = row.difference !== "value" || sentences.length > (row.right.quorum === undefined ? 1 : 0);
  let letters = 0;
  return [...sentences, ...(isEnough ? [] : usualEffect(comparison, row))].filter(
    (sentence) => (letters += sentence.words.length) < lettersMax,
  );
}
