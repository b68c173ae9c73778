/** An explanation as it is stored in the lab's event that reports a failure: limited in size, and validated when read. */
import type { Json, RecordedEvent } from "../events/event.ts";
import { proofWithNewIds, reportsFailure } from "../trace/proof.ts";
import {
  boolean,
  list,
  nullable,
  number,
  object,
  oneOf,
  pair,
  type ReadBy,
  text,
  texts,
} from "../events/schema.ts";
import type { Explanation } from "./explanation.ts";
import { type ProofFigure, tones } from "./figure/types.ts";
import type { Step, StepList } from "./steps/types.ts";

/** Maximum size of a list's steps as JSON. Its event stays below a mebibyte, which pages and imports read at once. */
const listCharsMax = 900_000;
const figureCharsMax = 100_000;

export const fitsEvent = (figure: ProofFigure): boolean => JSON.stringify(figure).length <= figureCharsMax;

const sizeOf = (step: Step) => JSON.stringify(step).length;
const worthOf = ({ verdict, fold }: Step) => (verdict ? 3 : !fold ? 2 : fold === "unrelated" ? 0 : 1);

/** Drops steps until the list fits: unrelated ones first, then other folded ones, each time the earliest. */
export function bounded(whole: StepList): StepList {
  let excess = whole.steps.reduce((sum, step) => sum + sizeOf(step), -listCharsMax);
  if (excess <= 0) return whole;
  const kept = new Set(whole.steps);
  const omitted = { ...whole.omitted };
  for (const step of whole.steps.toSorted((a, b) => worthOf(a) - worthOf(b))) {
    if (excess <= 0 || step.verdict !== undefined) break;
    const fold = step.fold ?? "stretch";
    omitted[fold] = (omitted[fold] ?? 0) + 1;
    excess -= sizeOf(step);
    kept.delete(step);
  }
  return { ...whole, steps: [...kept], omitted };
}

const stepSchema = object({
  kind: oneOf("operation", "message", "statement", "local", "log", "fault"),
  events: list(number),
  at: number,
  lane: nullable(text),
  text,
  fields: text,
  client: text,
  answer: text,
  effects: texts,
  notes: texts,
  state: text,
  details: list(pair(text, text)),
  arrow: object({ from: text, to: text, send: number, lost: oneOf("message", "answer") }),
  connection: text,
  transaction: text,
  openUntil: number,
  isMinor: boolean,
  verdict: oneOf("wrong", "last right"),
  fold: oneOf("stretch", "unrelated", "undelivered"),
} satisfies Record<keyof Step, unknown>);

const listSchema = object({
  rule: text,
  unit: oneOf("step", "line", "ms"),
  lanes: texts,
  steps: list(stepSchema),
  omitted: object({ stretch: number, unrelated: number, undelivered: number }),
} satisfies Record<keyof StepList, unknown>);

const label = { text, badge: text, tone: oneOf(...tones) };

const figureSchema = object({
  bars: list(object({ ...label, client: text, from: number, to: nullable(number), after: number })),
  chains: list(object({ heading: text, links: list(object({ ...label, note: text })), isCycle: boolean })),
  objections: texts,
  notes: texts,
} satisfies Record<keyof ProofFigure, unknown>);

const explanationSchema = object({
  question: text,
  answer: text,
  sentences: list(object({ words: text, events: list(number), isDetail: boolean })),
  list: listSchema,
  figure: figureSchema,
});

const completeStep = ({ arrow, ...step }: ReadBy<typeof stepSchema>): Step => ({
  kind: "local",
  events: [],
  at: 0,
  lane: null,
  text: "",
  ...step,
  ...(arrow && { arrow: { from: "", to: "", ...arrow } }),
});

function completeList({ steps = [], ...rest }: ReadBy<typeof listSchema>): StepList {
  return { rule: "", unit: "ms", lanes: [], ...rest, steps: steps.map(completeStep) };
}

const completeFigure = ({ bars = [], chains = [], ...rest }: ReadBy<typeof figureSchema>): ProofFigure => ({
  objections: [],
  notes: [],
  ...rest,
  bars: bars.map((bar) => ({ text: "", client: "", from: 0, to: null, ...bar })),
  chains: chains.map(({ heading = "", links = [], isCycle = false }) => ({
    heading,
    links: links.map((link) => ({ text: "", note: "", ...link })),
    isCycle,
  })),
});

/** Needs no other event. The event may come from any file. Null when it holds no explanation. */
export function storedExplanation(event: RecordedEvent): Explanation | null {
  if (!reportsFailure(event)) return null;
  const read = explanationSchema.read(event.detail?.["explanation"] ?? null);
  if (read?.answer === undefined) return null;
  return {
    question: read.question ?? "",
    answer: read.answer,
    sentences: (read.sentences ?? []).map((sentence) => ({ words: "", events: [], ...sentence })),
    ...(read.list && { list: completeList(read.list) }),
    ...(read.figure && { figure: completeFigure(read.figure) }),
  };
}

export const withExplanation = (event: RecordedEvent, explanation: Explanation): RecordedEvent => ({
  ...event,
  detail: { ...event.detail, explanation: JSON.parse(JSON.stringify(explanation)) as Json },
});

/** The event for a session in which events have new ids. A step whose events have none keeps its text. */
export function withNewIds(
  event: RecordedEvent,
  ids: ReadonlyMap<number | undefined, number>,
): RecordedEvent {
  const explanation = storedExplanation(event);
  const renumbered = proofWithNewIds(event, ids);
  return explanation === null
    ? renumbered
    : withExplanation(renumbered, explanationWithNewIds(explanation, ids));
}

function explanationWithNewIds(
  explanation: Explanation,
  ids: ReadonlyMap<number | undefined, number>,
): Explanation {
  const renumber = (events: readonly number[]) => events.flatMap((id) => ids.get(id) ?? []);
  const renumberStep = (step: Step): Step => {
    const events = renumber(step.events);
    if (step.arrow === undefined) return { ...step, events };
    const { send, ...arrow } = step.arrow;
    const id = send === undefined ? undefined : ids.get(send);
    return { ...step, events, arrow: id === undefined ? arrow : { ...arrow, send: id } };
  };
  return {
    ...explanation,
    sentences: explanation.sentences.map((each) => ({ ...each, events: renumber(each.events) })),
    ...(explanation.list && {
      list: { ...explanation.list, steps: explanation.list.steps.map(renumberStep) },
    }),
  };
}
