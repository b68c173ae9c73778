/** Explains a failure in an imported session. A trace tells what else failed below a span, but not what caused what. */
import { duration } from "../../text/time.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { type EventLog, timeOrder } from "../../trace/event-log.ts";
import { failureOf, isUnanswered } from "../../trace/imported/imported.ts";
import { laneName } from "../../trace/imported/sketched.ts";
import { type Span, spanAround } from "../../trace/imported/traces.ts";
import { describeNoAnswer, withFullStop, writtenText } from "../../trace/imported/written.ts";
import { type Draft, type Inquiry, is } from "../explanation.ts";
import { guessesBefore } from "./guesses.ts";
import { claiming } from "../claims/sentence.ts";

const hasFailed = ({ end }: Span): boolean => end !== null && failureOf(end) !== null;

/** From a failed span down to the failure below it that came first. It ends at a call that got no answer. */
function failuresBelow(span: Span): Span[] {
  const chain = [span];
  for (const { children, end } of chain) {
    if (isUnanswered(end!)) break;
    const failed = children.filter((child) => hasFailed(child) && timeOrder(child.end!, end!) < 0);
    chain.push(...failed.sort((a, b) => timeOrder(a.end!, b.end!)).slice(0, 1));
  }
  return chain;
}

const describeSpan = (eventLog: EventLog, { start, node }: Span): string =>
  `“${writtenText(start)}” at ${laneName(eventLog, node)}`;

const said = (failed: RecordedEvent): string => (failureOf(failed) ? `: ${failureOf(failed)}` : "");

const recorded = (event: RecordedEvent) => is(event, { node: event.node, name: event.name });

/** What became of a call that got no answer. */
function fateOfCall(eventLog: EventLog, call: Span, served: Span | undefined): string {
  if (served === undefined) return "No response arrived, and the file has no span of the called service.";
  const none = describeNoAnswer(call);
  if (served.end === null) return `${none}, but ${describeSpan(eventLog, served)} has begun.`;
  const late = served.end.at - call.end!.at;
  const when = late > 0 ? ` ${duration(late)} after the caller had given up` : "";
  return hasFailed(served)
    ? `${none}, and ${describeSpan(eventLog, served)} failed${when}${withFullStop(said(served.end))}`
    : `${none}, but ${describeSpan(eventLog, served)} was carried out: it ended without an error${when === "" ? "" : `,${when}`}.`;
}

/** `event`: one that has failed. */
export function explainFailure(inquiry: Inquiry, event: RecordedEvent): Draft {
  const { eventLog } = inquiry;
  const span = spanAround(eventLog, event);
  const reason = failureOf(event) ? `The file says${said(event)}` : "The file gives no reason";
  if (span?.end !== event)
    return {
      question: `Why did “${writtenText(event)}” at ${laneName(eventLog, event.node)} fail?`,
      answer: [claiming(withFullStop(reason), recorded(event))],
      sentences: [inquiry.tell(event)],
    };
  const chain = failuresBelow(span);
  const origin = chain.at(-1)!;
  const isLost = isUnanswered(origin.end!);
  const served = isLost ? origin.children.find(({ node }) => node !== origin.node) : undefined;
  const first =
    origin === span
      ? `It failed${said(event) || " without a message"}`
      : `The first failure among its child spans was that of ${describeSpan(eventLog, origin)}${said(origin.end!)}`;
  const events = [origin.start, ...chain.map(({ end }) => end), served?.start, served?.end].filter(
    (each) => each != null,
  );
  const guesses = chain.flatMap(({ end }) => guessesBefore(eventLog, end!));
  return {
    question: `Why did ${describeSpan(eventLog, span)} fail?`,
    answer: [withFullStop(first), ...(isLost ? [fateOfCall(eventLog, origin, served)] : [])].map((words) =>
      claiming(words, ...events.map(recorded)),
    ),
    sentences: inquiry.inTime([...events.map((each) => inquiry.tell(each)), ...guesses]),
    ...(guesses.length > 0 && { guesses }),
  };
}

/** The answer alone, for an overview. It only quotes the file, so it does without the checker's pass over all events. */
export const describeFailure = (inquiry: Inquiry, event: RecordedEvent): string =>
  explainFailure(inquiry, event)
    .answer.map(({ words }) => words)
    .join(" ");
