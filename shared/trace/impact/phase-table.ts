/**
 * The table of phases in words, for the window, reports and exported pages. It says "in this phase" and never "because":
 * the figures tell only what happened at the same time. Its rows are those of ./measures.ts.
 */
import { capitalised } from "../../text/phrases.ts";
import { elapsed } from "../../text/time.ts";
import { slowMotionCaveat } from "../conditions.ts";
import { naturalOrder } from "../event-log.ts";
import { blank, measures, missing, ranLate, type Reading } from "./measures.ts";
import type { PhasePart } from "./phase-figures.ts";
import { eventfulOf, harmOf, type Phase, worstOf } from "./phases.ts";
import { describeRecoveryMs } from "./recovery.ts";
import { caveats, describeUnseen, hasRetries, retriesNote } from "./table.ts";

export type PhaseCell = Pick<Reading, "text" | "isBad" | "request">;

export interface PhaseRow {
  readonly label: string;
  /** One for each column. */
  readonly cells: readonly PhaseCell[];
  /** What it unfolds to: zones, then sides, then nodes. */
  readonly parts: readonly (Omit<PhaseRow, "parts"> & Pick<PhasePart, "kind">)[];
}

export interface PhaseColumn extends Pick<Phase, "name" | "from" | "to" | "faults"> {
  /** "from 20 s, for 13 s", or "from 20 s, lab late". */
  readonly when: string;
}

/** It is plain JSON. */
export interface PhaseTable {
  readonly columns: readonly PhaseColumn[];
  readonly rows: readonly PhaseRow[];
  readonly notes: readonly string[];
}

function describeWhen({ startMs, from, to }: Phase): string {
  const tenths = Math.round(startMs / 100) * 100;
  // Later times are rounded down, like those of the outline.
  const ms = tenths < 10_000 ? tenths : Math.max(10_000, startMs - (startMs % 1_000));
  const start = `from ${elapsed(ms, ms % 1_000 === 0 ? 1_000 : 100)}`;
  return to === null ? start : `${start}, for ${describeRecoveryMs(to - from)}`;
}

const keyOfPart = ({ kind, name, nodes }: PhasePart): string =>
  `${kind} ${name} ${kind === "side" ? nodes.join() : ""}`;

/** The phase's own figures for a part that any phase has. Undefined if it got no request. */
export const partOfPhase = ({ figures }: Phase, part: PhasePart): PhasePart | undefined =>
  figures?.parts.find((each) => keyOfPart(each) === keyOfPart(part));

const partOrder: readonly PhasePart["kind"][] = ["zone", "side", "node"];

/** The sides keep the order of their phases. A single zone or node would repeat its row. */
export function partsIn(phases: readonly Phase[]): PhasePart[] {
  const all = phases.flatMap(({ figures }) => figures?.parts ?? []);
  const distinct = [...new Map(all.map((part) => [keyOfPart(part), part])).values()];
  return partOrder.flatMap((kind) => {
    const own = distinct.filter((part) => part.kind === kind);
    if (kind === "side") return own;
    return own.length < 2 ? [] : own.sort((a, b) => naturalOrder(a.name, b.name));
  });
}

const cellOf = ({ text, isBad, request }: Reading): PhaseCell => ({
  text,
  isBad,
  ...(request && { request }),
});

/** A row appears only if a phase has something to say in it. */
function rowsOf(phases: readonly Phase[]): PhaseRow[] {
  const all = partsIn(phases);
  // A side that is named like a node would repeat the row of that node.
  const parts = all.filter((part) => all.findLast(({ name }) => name === part.name)!.kind === part.kind);
  return measures
    .filter(({ isShown }) => phases.some(isShown))
    .map(({ label, read, readPart }) => ({
      label,
      cells: phases.map((phase) => cellOf(read(phase))),
      parts:
        readPart === undefined
          ? []
          : parts.map((part) => ({
              kind: part.kind,
              label: `at ${part.name}`,
              cells: phases.map((phase) => {
                const own = partOfPhase(phase, part);
                return cellOf(own ? readPart(own, phase) : part.kind === "side" ? blank : missing);
              }),
            })),
    }));
}

/** Whether requests were sent in slow motion. A lab starts in it, which does not matter if it was over before them. */
export const ranInSlowMotion = (phases: readonly Phase[]): boolean =>
  phases.some(({ isSlow, figures }) => isSlow === true && figures?.requests !== 0);

/** What limits the figures of these phases. */
export function caveatsOf(phases: readonly Phase[]): string[] {
  const measured = phases.flatMap(({ figures }) => figures ?? []);
  return [
    measured.some(ranLate) &&
      "While the lab ran late, as on a busy machine, its clients sent and read late. Failures and latencies of that phase may not be the cluster's.",
    measured.some(hasRetries) && retriesNote,
    ranInSlowMotion(phases) && `Some requests ran in slow motion. ${slowMotionCaveat}`,
    measured.length < phases.length &&
      "A phase without measurements has more requests than the index of a long recording keeps.",
    phases.some(({ hasGap }) => hasGap) && "The recording has a gap, so requests may be missing.",
    ...new Set(measured.flatMap(({ witness }) => caveats[witness])),
  ].filter((each) => typeof each === "string");
}

function notesOf(phases: readonly Phase[]): string[] {
  const measured = phases.flatMap(({ figures }) => figures ?? []);
  const unseen = describeUnseen(measured, [...new Set(phases.flatMap(({ unavailable }) => unavailable))]);
  return [...caveatsOf(phases), ...(unseen === null ? [] : [`${capitalised(unseen)}.`])];
}

/** One column for each of these phases. Those of an excerpt get no rows, because requests are missing. */
export function phaseTable(phases: readonly Phase[]): PhaseTable {
  const columns = phases.map((phase) => {
    const { name, from, to, faults } = phase;
    const isLate = phase.figures !== null && ranLate(phase.figures);
    return { name, from, to, faults, when: describeWhen(phase) + (isLate ? ", lab late" : "") };
  });
  if (phases.some(({ figures }) => figures?.witness === "part"))
    return { columns, rows: [], notes: caveats.part };
  return { columns, rows: phases.length === 0 ? [] : rowsOf(phases), notes: notesOf(phases) };
}

/** For a page that cannot scroll: the phases with requests, and of more than `max` the first and the worst. */
export function exportedTable(phases: readonly Phase[], max: number): PhaseTable {
  const eventful = eventfulOf(phases);
  const table = phaseTable(worstOf(eventful, max, harmOf));
  if (eventful.length <= max) return table;
  const note = `Of ${eventful.length} phases with requests, the first and the ${max - 1} worst are shown.`;
  return { ...table, notes: [note, ...table.notes] };
}
