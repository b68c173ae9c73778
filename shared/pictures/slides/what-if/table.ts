/** The words of a comparison: the cells of its table. */
import { listed } from "../../../text/listed.ts";
import type { Side } from "../../../trace/compare/comparison.ts";
import type { Cell, Table } from "../types.ts";
import { differsInTime, differsInValue, type Row } from "./comparison.ts";
import { waitText } from "./words.ts";

function cellOf(row: Row, side: Side): string {
  const { topic, [side]: result } = row;
  const { quorum = [] } = result;
  return [
    side === "right" && row.difference === "quorum" && quorum.length > 0
      ? "the same"
      : topic.cell(result.value),
    ...(quorum.length === 0 || row.difference === "time"
      ? []
      : [
          `${side === "right" && row.difference === "quorum" ? "but " : ""}${topic.quorumWords} ${topic.isBad?.(result.value) === true ? "only " : ""}${listed(quorum)}`,
        ]),
    ...(differsInTime(row) && !differsInValue(row) ? [waitText(result.waitedMs)] : []),
  ].join(", ");
}

export const resultColumns: Table["columns"] = [
  { text: "", fill: "text-3" },
  { text: "in the lesson", fill: "text-3" },
  { text: "now", fill: "accent", isBold: true },
];

export function cellsOf(row: Row): Cell[] {
  const { topic, difference } = row;
  const fillOf = (side: Side, usual: string) => (topic.isBad?.(row[side].value) === true ? "danger" : usual);
  return [
    { text: topic.name, fill: "text", isBold: true },
    { text: cellOf(row, "left"), fill: fillOf("left", "text-2") },
    difference === "none"
      ? { text: "the same", fill: "text-2" }
      : { text: cellOf(row, "right"), fill: fillOf("right", "accent"), isBold: true },
  ];
}
