/** A table of compared numbers as text. Square brackets stand for the frame of a decisive entry. */
import type { Comparison } from "../explain/explanation.ts";
import { escapeLine } from "../text/escape.ts";
import { aligned } from "../text/layout.ts";
import { truncated } from "../text/phrases.ts";
import type { Compared } from "../trace/decisions/decision.ts";

const labelMax = 48;

export const headingOf = (column: Compared["columns"][number]): string =>
  "node" in column ? column.node : column.name;

function labelOf({ role, value }: Compared["rows"][number]): string {
  if (value === undefined) return role;
  const text = escapeLine(truncated(value, labelMax));
  return role === "" ? text : `${text} (${role})`;
}

/** In columns, for a font of fixed width. */
export function comparedLines({ title, columns, rows }: Compared): string[] {
  return aligned([
    [escapeLine(truncated(title, labelMax)), ...columns.map(headingOf)],
    ...rows.map((row) => [
      labelOf(row),
      ...row.cells.map(({ text, isDecisive }) => (isDecisive ? `[${text}]` : ` ${text}`)),
    ]),
  ]);
}

/** One line for each row, for a format that aligns nothing. */
export function comparedRemarks({ title, columns, rows }: Compared): string[] {
  const entriesOf = ({ cells }: Compared["rows"][number]) =>
    cells.map(
      ({ text, isDecisive }, index) => `${headingOf(columns[index]!)}: ${isDecisive ? `[${text}]` : text}`,
    );
  return [`${title}:`, ...rows.map((row) => `${labelOf(row)} – ${entriesOf(row).join(", ")}`)];
}

/** The table and its conclusion, between empty lines. */
export const comparisonLines = (comparison: Comparison | undefined): string[] =>
  comparison === undefined ? [] : ["", ...comparedLines(comparison), escapeLine(comparison.conclusion), ""];
