/** The remarks at the foot of a what-if: what would mislead without them, and the assumptions that are broken. */
import { detailOf } from "../../../events/typed.ts";
import { listed } from "../../../text/listed.ts";
import { plural } from "../../../text/phrases.ts";
import type { Cell } from "../types.ts";
import type { Comparison, Row } from "./comparison.ts";

/** Whether a node has dropped out of a quorum although no what-if has touched it. */
function mayBeChance({ runs: { hits } }: Comparison, { difference, left, right }: Row): boolean {
  const touched = hits.flatMap((hit) => [hit.node, hit.peer, detailOf(hit, "kill").node]);
  return (
    difference === "quorum" &&
    (left.quorum ?? []).some((node) => !right.quorum?.includes(node) && !touched.includes(node))
  );
}

function stagingLine(rows: readonly Row[]): string | null {
  const names = rows.flatMap(({ topic, difference }) => (difference === "staging" ? `“${topic.name}”` : []));
  if (names.length === 0) return null;
  const subject = names.length > 2 ? `${names.length} results` : listed(names);
  return `This run lasts longer than the lesson. That alone changes ${subject}.`;
}

function restLine(others: readonly Row[]): string | null {
  const { length } = others.filter(({ difference }) => difference !== "none" && difference !== "staging");
  return length === 0 ? null : `${plural(length, "other result differs", "other results differ")}.`;
}

function cellsOf({ broken }: Comparison, lines: readonly (string | null | undefined)[]): Cell[] {
  const assumption = `This breaks an assumption of the protocol: ${broken.join(", and ")}.`;
  return [
    { text: [...new Set(lines)].filter((line) => line != null).join(" "), fill: "text-3" },
    { text: broken.length === 0 ? "" : assumption, fill: "danger" },
  ].filter(({ text }) => text !== "");
}

const caveatsOf = (comparison: Comparison, rows: readonly Row[]): (string | undefined)[] =>
  rows.flatMap((row) => [
    row.topic.caveat,
    mayBeChance(comparison, row) ? "The first responses count; their order may vary by chance." : undefined,
  ]);

/** For a slide whose headline stands for these rows. One that tells of no other value says why the outcome is not the same. */
export function headlineRemarks(comparison: Comparison, rows: readonly Row[]): Cell[] {
  const others = comparison.rows.filter((row) => !rows.includes(row));
  const rest = rows[0]!.difference === "value" ? [] : [stagingLine(comparison.rows), restLine(others)];
  return cellsOf(comparison, [...caveatsOf(comparison, rows), ...rest]);
}

/** For a page of the table with these rows. */
export const tableRemarks = (comparison: Comparison, rows: readonly Row[]): Cell[] =>
  cellsOf(comparison, [...caveatsOf(comparison, rows), stagingLine(rows)]);
