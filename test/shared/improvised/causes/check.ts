/** Checks that Why names the true cause: in an improvised session, and in one of the same seed with a single fault. */
import { type Explanation, Inquiry } from "../../../../shared/explain/explanation.ts";
import { questionsAbout } from "../../../../shared/explain/causes/questions.ts";
import { explainRow } from "../../../../shared/explain/causes/rows.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { outlineOf } from "../../../../shared/trace/outline/outline.ts";
import type { OutlineRow } from "../../../../shared/trace/outline/types.ts";
import { recorded } from "../../trace/events.ts";
import type { Check } from "../checks.ts";
import { fields } from "../story/truth.ts";
import { plant } from "./planted.ts";
import { type Failure, failuresIn, faultOf, handFaults, isCutOff, touches } from "./truth.ts";

type Events = readonly RecordedEvent[];

/** What the product says about one row. */
export interface Told {
  readonly row: OutlineRow;
  readonly explanation: Explanation | null;
  readonly refuted: readonly string[];
  /** For a failed request: the answer to a question about its last message. */
  readonly asked: string | undefined;
}

export function tell(events: Events): Told[] {
  const { eventLog, causality } = recorded(events);
  const inquiry = new Inquiry(eventLog, causality);
  const failures = failuresIn(events);
  return outlineOf(eventLog)
    .rows.flatMap((row) => [row, ...(row.rows ?? []).filter(({ status }) => status !== "ok")])
    .map((row) => {
      const explanation = explainRow(inquiry, row);
      const refuted = inquiry.refuted.map(({ text, why }) => `${text} ${why}`);
      const failure = failures.find((each) => isRowOf(row, each));
      const event = failure?.events.findLast(({ type }) => type !== "local") ?? failure?.began;
      const asked = event && questionsAbout(inquiry, event)[0]?.explain().answer;
      inquiry.refuted.length = 0;
      return { row, explanation, refuted, asked };
    });
}

const isRowOf = (row: OutlineRow, { began }: Failure) =>
  row.kind === "request" && row.subject.request === began.request;

function citedBy({ sentences }: Explanation, events: Events): Events {
  const ids = new Set(sentences.flatMap((sentence) => sentence.events));
  return events.filter(({ id }) => ids.has(id));
}

/** What an answer says of a node, and the act of the lab that makes it true. */
const acts = { killed: "kill", paused: "pause", wiped: "wipe" };

/** Whether the event blocks a link, and the answer says that a node was cut off from one of its ends. */
function isNamedBlockedLink(event: RecordedEvent, answer: string): boolean {
  const { from, to, settings } = fields(event);
  const named = new RegExp(`cut off from [^.]*\\b(${from}|${to})\\b`);
  return event.name === "link" && settings["blocked"] === true && named.test(answer);
}

function* judgeRow({ row, explanation, refuted }: Told, events: Events): Generator<string> {
  for (const why of refuted) yield `refuted claim: ${why}`;
  if (explanation === null) {
    if (["request", "loss", "conflict", "stale read", "leader"].includes(row.kind))
      yield `no explanation: ${row.title}`;
    return;
  }
  const { question, answer } = explanation;
  const cited = citedBy(explanation, events);
  const { key } = row.subject;
  if (
    key &&
    ["request", "loss", "conflict", "stale read"].includes(row.kind) &&
    (!question.includes(key) || cited.some((each) => (each.key ?? key) !== key))
  )
    yield `another key: ${question}`;
  const topic = { loss: / lost\?$/, "stale read": / miss /, conflict: /conflict| lose / }[row.kind as string];
  if (topic?.test(question) === false) yield `another question: ${question}`;
  if (
    row.status === "failed" &&
    row.outcome === "no response" &&
    !cited.some((each) => faultOf(each)?.named.test(answer))
  )
    yield `no cause: ${answer}`;
  if (/[A-Z]{4}|undefined|\bnull\b|does not show|do not say|not among these/.test(answer))
    yield `no plain answer: ${answer}`;
  if (answer.includes("took too long")) yield `speed judged: ${answer}`;
  for (const [verb, act] of Object.entries(acts))
    for (const [, node] of answer.matchAll(new RegExp(`(node-\\d+) (?:was|were|had been) ${verb}`, "g")))
      if (!cited.some(({ name, detail }) => name === act && detail?.["node"] === node))
        yield `invented fault: ${answer}`;
  for (const [clause] of answer.matchAll(
    /from node-\d+ to (node-\d+|, | and )+ \w+ (dropped|held back) by hand/g,
  ))
    if (!handFaults(events, cited).some(({ named }) => named.test(clause))) yield `invented fault: ${answer}`;
  if (
    /\b(cut|partition(ed)?)\b|link between \S+ and \S+ was blocked/.test(answer) &&
    !cited.some((event) => event.name === "partition" || isNamedBlockedLink(event, answer))
  )
    yield `invented fault: ${answer}`;
}

/** A request also fails without a fault while the ring changes. */
const isOfRing = ({ name, detail }: RecordedEvent) =>
  name === "STALE" || (name === "move" && detail?.["kind"] !== "rebuild");

function* judgeFailure(
  failure: Failure,
  told: Told | undefined,
  events: Events,
  isPlanted: boolean,
): Generator<string> {
  if (!told?.explanation) return yield "failure not explained: it has no row, or no answer";
  const { answer } = told.explanation;
  if (told.asked !== answer) yield `another answer at its message: ${told.asked}`;
  const cited = citedBy(told.explanation, events);
  const faults = cited.flatMap((event) => faultOf(event) ?? []);
  for (const fault of faults) {
    if (fault.event.at > (failure.end?.at ?? Infinity)) yield `fault after the failure: ${answer}`;
    if (!touches(fault, failure, cited)) yield `fault elsewhere: ${answer}`;
  }
  if (isCutOff(failure) && !cited.some(({ name }) => name === "partition" || name === "link"))
    yield `cut left out: ${answer}`;
  if ([...faults, ...handFaults(events, cited)].some(({ named }) => named.test(answer))) return;
  const isByHand = events.findLast(({ name }) => name === "hand-mode")?.detail!["on"] === true;
  if (isByHand && failure.end === undefined && answer.includes("time must pass")) return;
  if (isPlanted) yield `planted fault not named: ${answer}`;
  else if (!cited.some(isOfRing) || !/ring|leaving|joining/.test(answer)) yield `no cause: ${answer}`;
}

export function judge(events: Events, told: readonly Told[], isPlanted: boolean): string[] {
  const at = (id: number | undefined) => (text: string) =>
    `${text} (${isPlanted ? "planted, " : ""}event ${id})`;
  return [
    ...told.flatMap((each) => [...judgeRow(each, events)].map(at(each.row.events[0]))),
    ...failuresIn(events).flatMap((failure) => {
      const own = told.find(({ row }) => isRowOf(row, failure));
      return [...judgeFailure(failure, own, events, isPlanted)].map(at(failure.began.id));
    }),
  ];
}

export const check: Check = async ({ seed, events }) => {
  const planted = (await plant(seed)).events;
  return [...judge(events, tell(events), false), ...judge(planted, tell(planted), true)];
};
