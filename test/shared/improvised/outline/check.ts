/** Every request, fault and loss is in the outline, none is invented, and the counts add up. */
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { outlineOf } from "../../../../shared/trace/outline/outline.ts";
import type { Outline, OutlineRow } from "../../../../shared/trace/outline/types.ts";
import type { Check } from "../checks.ts";
import type { Session } from "../session.ts";
import { faultProblems } from "./faults.ts";
import { lossProblems } from "./losses.ts";
import { readProblems, requestProblems } from "./requests.ts";

const failedIn = (some: readonly OutlineRow[]) => some.filter(({ status }) => status === "failed").length;

function* countProblems({ counts, buckets = [] }: Outline, rows: readonly OutlineRow[]): Generator<string> {
  const ofKind = (kind: string, some = rows) => some.filter((row) => row.kind === kind).length;
  const listed = {
    requests: ofKind("request"),
    failed: failedIn(rows),
    losses: ofKind("loss"),
    faults: ofKind("fault"),
  };
  if (JSON.stringify(listed) !== JSON.stringify(counts))
    yield `wrong count: ${JSON.stringify([counts, listed])}`;
  for (const { from, to, requests, failed } of buckets) {
    const within = rows.filter(({ at }) => from <= at && at < to);
    if (ofKind("request", within) !== requests || failedIn(within) !== failed)
      yield `wrong count: at ${from}`;
  }
  for (const { kind, title, outcome = "0 failed", rows: inner = [] } of rows) {
    if (kind !== "load" && kind !== "demonstration") continue;
    if (!title.includes(`: ${ofKind("request", inner)} `) || outcome !== `${failedIn(inner)} failed`)
      yield `wrong count: ${title}, ${outcome}`;
  }
}

function* placeProblems(rows: readonly OutlineRow[], outer = { from: 0, to: Infinity }): Generator<string> {
  for (const [index, { at, title, subject, rows: inner = [] }] of rows.entries()) {
    const { from, to } = subject.span!;
    if (at < (rows[index - 1]?.at ?? at)) yield `row out of order: ${title}`;
    if (!(outer.from <= from && from <= at && at <= to && to <= outer.to)) yield `wrong span: ${title}`;
    yield* placeProblems(inner, { from, to });
  }
}

function* conflictProblems({ events }: Session, rows: readonly OutlineRow[]): Generator<string> {
  const reports = events.filter(({ name }) => name === "conflict");
  for (const [name, same] of Map.groupBy(reports, ({ key, detail }) => JSON.stringify([key, detail]))) {
    const own = rows.filter(
      (row) => row.kind === "conflict" && !row.rows && same.some(({ id }) => id === row.events[0]),
    );
    if (own.length !== 1) yield `conflict not listed once: ${name}`;
  }
}

export function problemsOf(session: Session, outline: Outline): string[] {
  const rows = outline.rows.flatMap((row) => [row, ...(row.rows ?? [])]);
  return [
    ...(new Set(rows.map(({ id }) => id)).size === rows.length ? [] : ["id used twice: in this outline"]),
    ...requestProblems(session, outline.rows),
    ...readProblems(session, rows),
    ...faultProblems(session, rows),
    ...lossProblems(session, outline.rows),
    ...conflictProblems(session, rows),
    ...countProblems(outline, rows),
    ...placeProblems(outline.rows),
  ];
}

export const check: Check = (session) => problemsOf(session, outlineOf(EventLog.of(session.events)));
