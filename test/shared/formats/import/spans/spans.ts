/** Writes spans by hand, imports them, and reads the result. */
import { surestWay } from "../../../../../shared/explain/causes/guesses.ts";
import { type Execution, executionOf } from "../../../../../shared/formats/import/execution.ts";
import { draftsOfSpans } from "../../../../../shared/formats/import/spans/drafts.ts";
import type { Span } from "../../../../../shared/formats/import/spans/span.ts";
import type { Detail, TraceEvent } from "../../../../../shared/events/event.ts";
import { guessedMessage } from "../../../../../shared/trace/imported/imported.ts";
import { recorded } from "../../../trace/events.ts";

export const epoch = 1_735_732_800_000;

/** A span whose name is its id. Its process is a resource, or the name of a service that runs on one known host. */
export const span = (
  name: string,
  process: string | Detail,
  start: number,
  end: number,
  more: Partial<Span> = {},
): Span => ({
  trace: "t",
  id: name,
  parent: "",
  links: [],
  kind: "internal",
  name,
  start: epoch + start,
  end: epoch + end,
  error: null,
  attributes: {},
  events: [],
  resource: typeof process === "string" ? { "service.name": process, "host.name": process } : process,
  shared: false,
  place: { file: { name: "in", text: "" }, offset: 0 },
  ...more,
});

export const imported = (spans: readonly Span[]): Execution =>
  executionOf("", (problems) => draftsOfSpans(spans, problems));

const stepOf = ({ detail, name }: TraceEvent) => (detail?.["for"] ?? name) as string;

/** Each message as "cause > effect", with "?" behind a guess. */
export function arrowsOf({ events }: Execution): string[] {
  const sends = new Map(events.filter(({ type }) => type === "send").map((send) => [send.message, send]));
  return events
    .filter(({ type }) => type === "receive")
    .map(
      (event) =>
        `${stepOf(sends.get(event.message)!)} > ${stepOf(event)}${guessedMessage(event) === null ? "" : " ?"}`,
    )
    .sort();
}

export const named = ({ events }: Execution, name: string): TraceEvent =>
  events.find((event) => event.name === name)!;

export const lanesOf = ({ events }: Execution): string[] =>
  [...new Set(events.map(({ node }) => node))].sort();

export const timesOf = ({ events }: Execution, lane: string): number[] =>
  events.filter(({ node }) => node === lane).map(({ at }) => Math.round((at - epoch) * 100) / 100);

/** What the causal index says about two events. */
export function relationOf({ events }: Execution, a: string, b: string): string {
  const idOf = (name: string) => events.findIndex((event) => event.name === name) + 1;
  return recorded(events).causality.relation(idOf(a), idOf(b));
}

/** The guesses that Why names for the order of two events. */
export function guessesBetween({ events }: Execution, a: string, b: string): string[] {
  const { eventLog, causality } = recorded(events);
  const eventOf = (name: string) => eventLog.all.find((event) => event.name === name)!;
  return (surestWay(eventLog, causality, eventOf(a), eventOf(b)) ?? []).flatMap(({ guess }) => guess ?? []);
}
