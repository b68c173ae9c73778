/** The table of phases of a session with a load. It has the same values as that of the window. */
import type { Episodes } from "../../../explain/episodes/episodes.ts";
import { isDemonstration } from "../../../trace/demonstration/steps.ts";
import { exportedTable, type PhaseRow } from "../../../trace/impact/phase-table.ts";
import { phasesIn } from "../../../trace/outline/outline.ts";
import type { OutlineRow } from "../../../trace/outline/types.ts";
import type { Measure } from "../../drawing/shapes.ts";
import { type Block, Column, type TableLine } from "./column.ts";

export const phaseTablesTitle = "Requests in each phase";

/** So many fit side by side. */
const columnsMax = 5;
const phasesMax = 4 * columnsMax;

/** Paper cannot unfold. So failures are divided by zone and side, and medians by zone. */
function linesOf({ label, cells, parts }: PhaseRow, from: number, to: number): TableLine[] {
  const own = cells.slice(from, to);
  const kinds = label === "failed" && own.some(({ isBad }) => isBad) ? ["zone", "side"] : [];
  const shown = parts
    .filter(({ kind }) => kinds.includes(kind) || (kind === "zone" && label.endsWith("median")))
    .map((part) => ({ label: part.label, cells: part.cells.slice(from, to), isPart: true }));
  return [{ label, cells: own, isPart: false }, ...shown].filter((line) =>
    line.cells.some(({ text }) => text !== ""),
  );
}

/** One block for each few phases, and one for the notes. None if the session has no load, or nothing was changed. */
export function phaseTables({ outline, inquiry }: Episodes, width: number, measure: Measure): Block[] {
  // The requests that a script sends in a demonstration are its steps.
  const isLoad = ({ kind, chosenAt }: OutlineRow): boolean =>
    kind === "load" && (chosenAt == null || !isDemonstration(outline));
  if (!outline.rows.some(isLoad)) return [];
  const { columns, rows, notes } = exportedTable(phasesIn(inquiry.eventLog), phasesMax);
  if (columns.length < 2 && columns.every(({ faults }) => faults.length === 0)) return [];
  const count = rows.length === 0 ? 0 : Math.ceil(columns.length / columnsMax);
  const size = Math.ceil(columns.length / count);
  const tables = Array.from({ length: count }, (_, index) => {
    const [from, to, block] = [index * size, (index + 1) * size, new Column(width, measure)];
    block.writeTable(
      columns.slice(from, to),
      rows.flatMap((row) => linesOf(row, from, to)),
    );
    return block;
  });
  const rest = new Column(width, measure);
  for (const note of notes) rest.write("quiet", note);
  return [...tables, rest];
}
