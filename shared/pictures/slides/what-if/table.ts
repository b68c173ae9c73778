/** The words of a comparison: its headline, and the cells of its table. */
import { listed } from "../../../text/listed.ts";
import { duration } from "../../../text/time.ts";
import type { Side } from "../../../trace/compare/comparison.ts";
import type { Cell, Table } from "../types.ts";
import { differsInTime, type Row } from "./comparison.ts";
import type { Result } from "./topic.ts";
import { listedOr } from "./words.ts";

const waitText = ({ waitedMs = 0 }: Result): string => `after ${duration(Math.round(waitedMs))}`;

function cellOf(row: Row, side: Side): string {
  const { topic, [side]: result } = row;
  const { quorum = [] } = result;
  return [
    ...(side === "right" && row.difference === "quorum" && quorum.length > 0
      ? []
      : [topic.cell(result.value)]),
    ...(quorum.length === 0
      ? []
      : [`${topic.quorumWords} ${topic.isBad?.(result.value) === true ? "only " : ""}${listed(quorum)}`]),
    ...(differsInTime(row) && row.difference !== "value" ? [waitText(result)] : []),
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

export function headlineOf(row: Row, all: readonly Row[]): string {
  const { topic, right, difference } = row;
  const sentence = topic.sentence(right.value);
  if (difference === "value") return `${sentence}.`;
  if (difference === "time") return `${sentence} as before, but ${waitText(right)}.`;
  if (difference === "quorum")
    return `${sentence} as before, but ${topic.quorumWords} ${listedOr(right.quorum ?? [], "no node")}.`;
  if (all[0]!.difference === "none") return `The same outcome. ${sentence}.`;
  return difference === "crash" ? `${sentence}.` : `${sentence}, as before.`;
}

export const sameLine = ({ length }: readonly Row[]): string =>
  length === 0 ? "" : `(${length} more unchanged)`;

export const assumptionLine = (broken: readonly string[]): string | null =>
  broken.length === 0 ? null : `This breaks an assumption of the protocol: ${broken.join(", and ")}.`;
