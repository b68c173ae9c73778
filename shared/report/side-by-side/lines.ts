/** A table of runs side by side, for the terminal. */
import { aligned } from "../../text/layout.ts";
import type { SideBySide } from "./table.ts";

export function sideBySideLines({
  headline,
  warning,
  conditions,
  columns,
  sections,
  notes,
}: SideBySide): string[] {
  const [head, ...body] = aligned([
    ["", ...columns.map(({ title }) => ` ${title}`)],
    ...sections.flatMap(({ rows }) =>
      rows.map(({ label, cells }) => [label, ...cells.map(({ text }) => ` ${text}`)]),
    ),
  ]);
  return [
    headline,
    ...(warning === null ? [] : [warning]),
    ...(conditions === "" ? [] : [conditions]),
    ...columns.flatMap(({ title, about }) => (about === "" ? [] : `${title}: ${about}`)),
    "",
    head!,
    ...sections.flatMap(({ title, rows }) => [title, ...body.splice(0, rows.length)]),
    ...(notes.length === 0 ? [] : ["", ...notes]),
  ];
}
