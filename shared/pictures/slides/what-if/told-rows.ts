/** Which row of a comparison is the headline of its first slide, and which one is nearest to the change. */
import { eventsOfRow } from "./chains.ts";
import type { Comparison, Row } from "./comparison.ts";

const endInLesson = ({ left }: Row): number =>
  Math.max(0, ...(left.events ?? []).map((event) => event?.at ?? 0));

/** The first whose value differs, or else the lesson's answer. */
export function headlineRow(comparison: Comparison): Row {
  const rows = comparison.rows.filter(({ difference, isAsked }) => isAsked || difference !== "staging");
  const asked = rows.filter(({ isAsked }) => isAsked);
  return (
    rows.find(({ difference }) => difference === "value") ??
    asked.find(({ topic }) => topic.isMain) ??
    asked.sort((a, b) => endInLesson(b) - endInLesson(a))[0] ??
    rows[0] ??
    comparison.rows[0]!
  );
}

/** The headline's row if its value differs. Otherwise the changed message's request, or the next quorum or request to end. */
export function nearestRow({ runs: { right, hits }, rows }: Comparison, headline: Row): Row {
  if (headline.difference === "value") return headline;
  const { at, request } = hits[0]!;
  const lastOf = (row: Row) => eventsOfRow(right, row.right).at(-1);
  const later = rows
    .filter(({ difference, isAsked }) => isAsked || difference !== "staging")
    .filter((row) => row.right.quorum !== undefined || row.topic.about.kind === "request")
    .filter((row) => (lastOf(row)?.at ?? -Infinity) > at)
    .sort((a, b) => lastOf(a)!.at - lastOf(b)!.at);
  return (
    later.find((row) => request !== undefined && lastOf(row)!.request === request) ?? later[0] ?? headline
  );
}
