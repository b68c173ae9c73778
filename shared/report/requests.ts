/**
 * The requests in the chart of a report. Those of a run come from its outline, like the window's, because its history
 * has only the operations that a model judges.
 */
import { refKey } from "../checks/recorded/event-refs.ts";
import type { History } from "../checks/types.ts";
import type { RecordedEvent } from "../events/event.ts";
import type { TimeMs } from "../ids.ts";
import { isReply, isRequest } from "../trace/clients/requests.ts";
import { isOutcome } from "../trace/impact/figures.ts";
import type { OutlineFold } from "../trace/outline/fold.ts";
import { inOrderOfBars } from "./course.ts";
import type { Course, ReportRequest, ReportRequests } from "./types.ts";

/** The place of an operation's bar, by the ids of its events. */
function barsByEvent(history: History, events: readonly RecordedEvent[]): Map<number, number | undefined> {
  const byRef = new Map(
    inOrderOfBars(history).flatMap((operation, place) =>
      (operation.events ?? []).map((ref) => [refKey(ref), place] as const),
    ),
  );
  return new Map(
    events
      .filter((event) => isRequest(event) || isReply(event))
      .map((event) => [event.id, byRef.get(refKey(event))]),
  );
}

/** `first` is the time of the run's first event. */
export function requestsOfRun(
  fold: OutlineFold,
  first: TimeMs,
  history: History,
  recorded: readonly RecordedEvent[],
): ReportRequests {
  const bars = barsByEvent(history, recorded);
  const msOf = (at: TimeMs): number => Math.round((at - first) * 1_000) / 1_000;
  return {
    faults: fold
      .chart()
      .faults.map(({ name, from, to }) => ({ name, from: msOf(from), to: to === null ? null : msOf(to) })),
    all: fold.facts.all.filter(isOutcome).map(({ node, at, endedAt, isOk, isUnknown, events }) => ({
      bar: events.map((id) => bars.get(id)).find((place) => place !== undefined),
      node,
      at: msOf(at),
      endedAt: msOf(endedAt),
      isOk,
      ...(isUnknown && { isUnknown }),
    })),
  };
}

/** A history file need not say which node was asked. */
const nameOf = (node = ""): string => node || "any node";

/** Null when it has no times, or no clients. */
export function requestsOfCourse({ of, unit, bars, faults }: Course): ReportRequests | null {
  if (of !== "operations" || unit === "order") return null;
  const all = bars.map(([, at, endedAt, outcome, , , , node], bar) => ({
    bar,
    node: nameOf(node),
    at,
    endedAt,
    isOk: outcome === "ok",
    isUnknown: outcome === "unknown",
  }));
  return { all, faults };
}

/** The events of a request and its client's record differ by the way between them. */
const wayMs = 1;

/** The place of its bar, or -1. A request that no node has recorded is found by its node and times. */
export function barOf({ bars }: Course, { bar, node, at, endedAt }: ReportRequest): number {
  if (bar !== undefined) return bar;
  let [nearest, least] = [-1, Infinity];
  for (const [place, [, from, to, , , , , asked]] of bars.entries()) {
    if (nameOf(asked) !== node || at < from - wayMs || at > (to ?? Infinity) + wayMs) continue;
    const distance = Math.abs(from - at) + (to === null || endedAt === null ? 0 : Math.abs(to - endedAt));
    if (distance < least) [nearest, least] = [place, distance];
  }
  return nearest;
}
