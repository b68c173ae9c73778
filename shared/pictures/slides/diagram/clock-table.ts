/**
 * The table beside a diagram: vectors one above the other, so that a class can merge or compare them entry by entry.
 *
 * Clocks are those of the diagram's marks, and each has the same colour at its mark and in its row. The numbers of a
 * decision are those that its node recorded.
 */
import { compare, emptyClock, merge, type VectorClock } from "../../../clock/vector-clock.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import type { NodeId } from "../../../ids.ts";
import { decisionsAt } from "../../../trace/decisions/decisions.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import type { Arrow, Mark, Story, Stub } from "../../story/types.ts";
import type { TableScript } from "./script.ts";

export interface VectorRow {
  readonly name: string;
  /** One for each node. A decisive entry is the greater of two, or the one that has ticked. */
  readonly entries: readonly { readonly text: string; readonly isDecisive: boolean }[];
  readonly tone: "text" | "value-1" | "value-2" | "value-3";
  /** The mark that has this clock. */
  readonly mark?: Mark;
  /** True when it is computed from the rows above it. */
  readonly isResult?: boolean;
}

export interface ClockTable {
  readonly title: string | null;
  readonly nodes: readonly NodeId[];
  readonly rows: readonly VectorRow[];
  /** How each entry of the first row stands to that of the second. */
  readonly signs?: readonly string[];
  readonly verdict?: string;
  readonly reason?: string;
}

/** Stands for each entry of a clock that the class is asked for. */
const unknownEntry = "?";

/** Null while an event of the table is not drawn. */
export function clockTableOf(
  eventLog: EventLog,
  story: Story,
  nodes: readonly NodeId[],
  script: TableScript,
): ClockTable | null {
  const marks = script.events.flatMap(({ id }) => story.markOf.get(id) ?? []);
  const [first, second] = marks;
  if (first === undefined || marks.length < script.events.length) return null;
  if (script.kind === "decision") return decisionTable(eventLog, script.events[0]!, script.names);
  if (second !== undefined) return comparisonTable(nodes, [first, second], script.names);
  return tickTable(story, nodes, first, script.kind === "question");
}

/** The entries that are greater than in `other` are decisive. */
const entriesOf = (nodes: readonly NodeId[], clock: VectorClock, other = clock): VectorRow["entries"] =>
  nodes.map((node) => ({
    text: String(clock[node] ?? 0),
    isDecisive: (clock[node] ?? 0) > (other[node] ?? 0),
  }));

const carrierName = ({ label }: Arrow | Stub): string => `${label ?? "message"} carries`;

function tickTable(
  { marks, arrows, stubs }: Story,
  nodes: readonly NodeId[],
  mark: Mark,
  isAsked: boolean,
): ClockTable {
  const previous = marks.slice(0, marks.indexOf(mark)).findLast(({ node }) => node === mark.node);
  const arrow = arrows.find(({ to }) => to === mark);
  const [own, carried] = [previous?.clock ?? emptyClock, arrow?.from.clock ?? emptyClock];
  const maximum = merge(own, carried);
  const input = (clock: VectorClock, other: VectorClock) =>
    entriesOf(nodes, clock, isAsked || arrow === undefined ? clock : other);
  const rows: VectorRow[] = [
    {
      name: `${mark.node} had`,
      entries: input(own, carried),
      tone: "value-3",
      ...(previous && { mark: previous }),
    },
  ];
  if (arrow !== undefined)
    rows.push({
      name: carrierName(arrow),
      entries: input(carried, own),
      tone: "value-2",
      mark: arrow.from,
    });
  if (arrow !== undefined && !isAsked)
    rows.push({ name: "maximum", entries: entriesOf(nodes, maximum), tone: "text", isResult: true });
  rows.push({
    name: isAsked ? `${mark.node} has` : `+1 for ${mark.node}`,
    entries: isAsked
      ? nodes.map(() => ({ text: unknownEntry, isDecisive: false }))
      : entriesOf(nodes, mark.clock, maximum),
    tone: "value-1",
    mark,
    isResult: true,
  });
  const sent = [...arrows, ...stubs].find(({ from }) => from === mark);
  if (sent !== undefined && !isAsked)
    rows.push({ name: carrierName(sent), entries: entriesOf(nodes, mark.clock), tone: "value-1" });
  return { title: null, nodes, rows };
}

function comparisonTable(
  nodes: readonly NodeId[],
  [a, b]: readonly [Mark, Mark],
  [first = "", second = ""]: readonly string[],
): ClockTable {
  const outcomes = {
    before: { verdict: "happened before", reason: "every entry is = or <" },
    after: { verdict: "happened after", reason: "every entry is = or >" },
    equal: { verdict: "the same event" },
    concurrent: { verdict: "concurrent", reason: "each has a greater entry" },
  };
  return {
    title: null,
    nodes,
    rows: [
      { name: first, entries: entriesOf(nodes, a.clock, b.clock), tone: "value-3", mark: a },
      { name: second, entries: entriesOf(nodes, b.clock, a.clock), tone: "value-2", mark: b },
    ],
    signs: nodes.map((node) => "<=>"[Math.sign((a.clock[node] ?? 0) - (b.clock[node] ?? 0)) + 1]!),
    ...outcomes[compare(a.clock, b.clock)],
  };
}

/** A decision that compared no vectors has only its words. */
function decisionTable(
  eventLog: EventLog,
  event: RecordedEvent,
  names: readonly string[],
): ClockTable | null {
  const decisions = decisionsAt(eventLog, event);
  const decision = decisions.find((each) => each.event.id === event.id) ?? decisions[0];
  if (decision === undefined) return null;
  const { compared, action, reason } = decision;
  const words = { verdict: `${event.node} ${action}`, reason };
  const nodes = compared?.columns.flatMap((column) => ("node" in column ? column.node : [])) ?? [];
  if (compared?.columns.length !== nodes.length) return { title: null, nodes: [], rows: [], ...words };
  const rows = compared.rows.map(({ role, value = "", cells }, index): VectorRow => ({
    name: names[index] ?? `${role} ${value}`.trim(),
    entries: cells,
    tone: cells.some(({ isDecisive }) => isDecisive) ? "value-2" : "text",
  }));
  return { title: compared.title, nodes, rows, ...words };
}

/** Sentences for a screen reader. */
export const describeClockTable = ({ title, rows, verdict, reason }: ClockTable): string =>
  [
    title,
    ...rows.map(({ name, entries }) => `${name}: ${entries.map(({ text }) => text).join(", ")}`),
    verdict,
    reason,
  ]
    .flatMap((text) => (text == null ? [] : `${text}.`))
    .join(" ");
