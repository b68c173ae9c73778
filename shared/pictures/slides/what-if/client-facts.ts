/** Client facts: what the reads and writes of a run are answered. */
import type { CallRecord, DataRequest } from "../../../scenario/run.types.ts";
import { listed } from "../../../text/listed.ts";
import { capitalised } from "../../../text/phrases.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import { shortened } from "../../story/labels.ts";
import { type Fact, localsOf, type SettledRun, type Statement, stating } from "./facts.ts";
import { isFailedRequest, isFilling, isNamedClient } from "./failed-requests.ts";
import { quorumOf, type QuorumSize, valueStored } from "./quorums.ts";

const valueMax = 24;

export const quoted = (value: string): string => `“${shortened(value, valueMax)}”`;
export const valuesText = (values: readonly string[]): string =>
  values.length === 0 ? "nothing" : listed(values.toSorted().map(quoted));

function subjectOf(record: CallRecord): string {
  const { request, node, client } = record.call;
  const { op, value = "" } = request as DataRequest;
  if (isFilling(record)) return `The write of other keys at ${node}`;
  if (op === "put") return `The write of ${quoted(value)} at ${node}`;
  return `${isNamedClient(client) ? `${capitalised(client)}'s` : "The"} ${op === "get" ? "read" : op} at ${node}`;
}

function resultOf({ call, answer }: CallRecord): string {
  const isRead = (call.request as DataRequest).op === "get";
  if (answer === null) return "gets no answer";
  if (answer.ok) return isRead ? `returns ${valuesText(answer.values)}` : "is acknowledged";
  if (answer.code === "unreachable")
    return `${answer.definite ? "fails" : "gets no answer"}, because ${call.node} is down`;
  if (answer.code === "compare_failed")
    return "is a compare-and-set that finds another value: it is logged, but has no effect";
  return `${answer.definite || isRead ? "fails" : "is not acknowledged"} (${answer.code.replaceAll("_", " ")})`;
}

function resultsText(results: readonly string[]): string {
  if (results.length === 1) return results[0]!;
  if (new Set(results).size === 1) {
    const twice = results[0]!.startsWith("is not") ? " either time" : " both times";
    return `${results[0]}${results[0]!.includes(",") ? "" : results.length === 2 ? twice : " each time"}`;
  }
  // A reason that both have is given once.
  if (results.length === 2)
    return `${results[0]}; when repeated, it ${results[1]}`.replace(/(, because [^;]+)(;.*\1)$/, "$2");
  const counted = Map.groupBy(results, (result) => result);
  const tally = listed(
    [...counted].map(([result, { length }]) =>
      result.replace(/(?=,)|$/, length === 1 ? " once" : ` ${length} times`),
    ),
  );
  return `is made ${results.length} times: it ${tally}`;
}

export const siblingsText = "Neither write has seen the other, so both values stay.";

/** Why a read returns two values. */
const siblingsIn = ({ call, answer }: CallRecord): Statement[] =>
  (call.request as DataRequest).op === "get" && answer?.ok === true && answer.values.length === 2
    ? stating(siblingsText)
    : [];

/** Why a read returns a value that it does not return in the lesson. */
function earlierCopies(run: SettledRun, lesson: SettledRun, read: CallRecord): Statement[] {
  const former = lesson.record.calls.findLast(
    (each) => each.call.request.kind === "data" && subjectOf(each) === subjectOf(read),
  );
  if (read.answer?.ok !== true || former?.answer?.ok !== true) return [];
  const { op, key } = read.call.request as DataRequest;
  const [value] = read.answer.values;
  if (op !== "get" || value === undefined || former.answer.values.includes(value)) return [];
  const holdersIn = (each: SettledRun, { invokedAt }: CallRecord) =>
    localsOf(each, "stored")
      .filter((stored) => stored.key === key && stored.at < each.record.span!.from + invokedAt)
      .filter((stored) => valueStored(each, stored) === value)
      .map(({ node }) => node);
  const others = [...new Set(holdersIn(run, read))].filter(
    (node) => !holdersIn(lesson, former).includes(node),
  );
  return others.length === 0
    ? []
    : stating(
        `Unlike in the lesson, ${quoted(value)} has already reached ${listed(others.sort())} when the read at ${read.call.node} begins.`,
      );
}

/** The latest first, because a lesson leads up to its last request. */
export function clientFacts(run: SettledRun, sizeOf: QuorumSize): Fact[] {
  const { calls, span } = run.record;
  const ends = [...localsOf(run, "request"), ...localsOf(run, "reply")];
  const isTold = ({ call, returnedAt, outcome }: CallRecord) =>
    call.request.kind === "data" && (outcome !== "ok" || span!.from + returnedAt! > run.start.at + 0.001);
  const isOpen = ({ returnedAt }: CallRecord) =>
    span!.from + (returnedAt ?? Infinity) > run.eventLog.event(run.lastShared)!.at;
  return [...Map.groupBy(calls.filter(isTold), subjectOf)].toReversed().map(([subject, own]) => {
    const isOwn = ({ node, at }: RecordedEvent) =>
      own.some(
        ({ call, invokedAt, returnedAt }) =>
          call.node === node && at >= span!.from + invokedAt && at <= span!.from + (returnedAt ?? Infinity),
      );
    const failures = run.eventLog.lab.filter(
      (act) => isFailedRequest(act) && own.some(({ call }) => call.id === act.detail!["call"]),
    );
    return {
      topic: subject,
      sentence: `${subject} ${resultsText(own.map(resultOf))}.`,
      otherwise: `${subject} is never made.`,
      ...(isFilling(own[0]!) ? { role: "untold" as const } : { askedAt: span!.from + own[0]!.invokedAt }),
      reasons: (lesson) => [
        ...earlierCopies(run, lesson, own.at(-1)!),
        ...quorumOf(
          run,
          own.findLast(({ outcome }) => outcome !== "ok") ?? own.find(isOpen) ?? own[0]!,
          sizeOf,
        ),
        ...siblingsIn(own.at(-1)!),
      ],
      isOfWhole: true,
      events: [...ends.filter(isOwn), ...failures],
    };
  });
}
