/** Which rows of a comparison its first slide has, and which of them it draws. */
import { detailOf } from "../../../events/typed.ts";
import { eventsOfRow } from "./chains.ts";
import type { Comparison, Row } from "./comparison.ts";

/** The first result of a quorum or a request after the change. */
function nextDecided({ runs: { right, hits } }: Comparison, rows: readonly Row[]): Row | undefined {
  const endOf = (row: Row) => eventsOfRow(right, row.right).at(-1)?.at ?? -Infinity;
  return rows
    .filter(
      (row) =>
        (row.right.quorum !== undefined || row.topic.about.kind === "request") && endOf(row) > hits[0]!.at,
    )
    .sort((a, b) => endOf(a) - endOf(b))[0];
}

const endInLesson = ({ left }: Row): number =>
  Math.max(0, ...(left.events ?? []).map((event) => event?.at ?? 0));

/** Those that differ, and the lesson's answer. It comes first if no value differs, with the next decision behind it. */
export function tableRowsOf(comparison: Comparison): Row[] {
  const rows = comparison.rows.filter(({ difference, isAsked }) => isAsked || difference !== "staging");
  const differing = rows.filter(({ difference }) => difference !== "none");
  const asked = rows.filter(({ isAsked }) => isAsked);
  const answer =
    asked.find(({ topic }) => topic.isMain) ?? asked.sort((a, b) => endInLesson(b) - endInLesson(a))[0];
  const all =
    differing[0]?.difference === "value"
      ? [differing[0], answer, ...differing]
      : [
          answer ?? rows[0] ?? comparison.rows[0],
          ...asked.filter(({ topic }) => topic.isMain),
          nextDecided(comparison, rows),
          ...differing,
        ];
  return [...new Set(all.filter((row) => row !== undefined))];
}

/** Whether a node has dropped out of a quorum although no what-if has touched it. */
export function mayBeChance({ runs: { hits } }: Comparison, { difference, left, right }: Row): boolean {
  const touched = hits.flatMap((hit) => [hit.node, hit.peer, detailOf(hit, "kill").node]);
  return (
    difference === "quorum" &&
    (left.quorum ?? []).some((node) => !right.quorum?.includes(node) && !touched.includes(node))
  );
}

export const firstDrawn = (comparison: Comparison, rows: readonly Row[]): Row =>
  (rows[0]!.difference === "value" ? undefined : nextDecided(comparison, rows)) ??
  (comparison.runs.hits[0]!.type === "send"
    ? rows.find(
        (row) => eventsOfRow(comparison.runs.right, row.right).length > 0 && (row === rows[0] || row.isAsked),
      )
    : undefined) ??
  rows[0]!;
