/** The fault tables of a session with a load, two side by side. They have the same values as those of the window. */
import { describeMoment } from "../../../explain/episodes/account.ts";
import type { Episodes } from "../../../explain/episodes/episodes.ts";
import { describeRow } from "../../../explain/episodes/groups.ts";
import { isDemonstration } from "../../../trace/demonstration/steps.ts";
import { tableOfRow } from "../../../trace/impact/table.ts";
import type { OutlineRow } from "../../../trace/outline/types.ts";
import { type Measure, moved } from "../../drawing/shapes.ts";
import { type Block, Column } from "./column.ts";
import { asLine } from "./sections.ts";

export const faultTablesTitle = "Requests before, during and after each fault";

/** Of more faults, those with the most failed requests have a table. */
const tablesMax = 18;
const columnGap = 44;

const failedDuring = ({ impact }: OutlineRow): number => impact?.during.failed ?? 0;

/** One block for each pair of tables, in the order of time. None if the session has no load. */
export function faultTables({ outline, inquiry }: Episodes, width: number, measure: Measure): Block[] {
  // The requests that a script sends in a demonstration are its steps.
  const isLoad = ({ kind, chosenAt }: OutlineRow): boolean =>
    kind === "load" && (chosenAt == null || !isDemonstration(outline));
  if (!outline.rows.some(isLoad)) return [];
  const faults = outline.rows.filter((row) => tableOfRow(row) !== null);
  const worst = new Set(faults.toSorted((a, b) => failedDuring(b) - failedDuring(a)).slice(0, tablesMax));
  const halfWidth = (width - columnGap) / 2;
  const tables = faults
    .filter((row) => worst.has(row))
    .map((row) => {
      const column = new Column(halfWidth, measure);
      column.write("heading", asLine(describeRow(row)));
      column.write("quiet", `Began at ${describeMoment(inquiry.eventLog, row.at)}.`);
      column.writeTable(tableOfRow(row)!);
      return column;
    });
  const pairs = [...Map.groupBy(tables, (_, index) => Math.floor(index / 2)).values()].map((pair) => ({
    shapes: pair.flatMap(({ shapes }, side) =>
      shapes.map((shape) => moved(shape, [side * (halfWidth + columnGap), 0])),
    ),
    height: Math.max(...pair.map(({ height }) => height)),
  }));
  if (faults.length === worst.size) return pairs;
  const rest = new Column(width, measure);
  rest.write(
    "body",
    `Of ${faults.length} faults, these ${tablesMax} had the most failed requests. The web page has all tables.`,
  );
  return [...pairs, rest];
}
