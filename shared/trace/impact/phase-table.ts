/**
 * The table of phases in words, for the window, reports and exported pages. It says "in this phase" and never "because":
 * the figures tell only what happened at the same time.
 */
import { capitalised, withCommas } from "../../text/phrases.ts";
import { elapsed } from "../../text/time.ts";
import { slowMotionCaveat } from "../conditions.ts";
import { naturalOrder } from "../event-log.ts";
import type { NamedRequest, PhaseFigures, PhasePart } from "./phase-figures.ts";
import { describeEnd, eventfulOf, harmOf, hasOwnFailures, type Phase, worstOf } from "./phases.ts";
import { describeRecoveryMs } from "./recovery.ts";
import {
  anomalyLabels,
  caveats,
  describeAttempts,
  describeMs,
  describeUnseen,
  hasRetries,
  noFigure,
  retriesNote,
} from "./table.ts";

export interface PhaseCell {
  /** Empty where the row does not apply to the phase. */
  readonly text: string;
  readonly isBad: boolean;
  /** The request that has this latency. */
  readonly request?: NamedRequest;
}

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

type Counted = PhaseFigures | PhasePart;
type Read<Of> = (of: Of, phase: Phase) => PhaseCell;

const plain = (text: string): PhaseCell => ({ text, isBad: false });
const bad = (count: number): PhaseCell => ({ text: withCommas(count), isBad: count > 0 });
const blank = plain("");

export const failedLaterLabel = "failed only after the next change";

/** A run ends by removing its limit, which does not count as a next change. */
export const hasLateFailures = ({ figures, endedBy }: Phase): boolean =>
  endedBy !== null && figures !== null && figures.failedLater > 0;

function describeWhen({ startMs, from, to }: Phase): string {
  const tenths = Math.round(startMs / 100) * 100;
  // Later times are rounded down, like those of the outline.
  const ms = tenths < 10_000 ? tenths : Math.max(10_000, startMs - (startMs % 1_000));
  const start = `from ${elapsed(ms, ms % 1_000 === 0 ? 1_000 : 100)}`;
  return to === null ? start : `${start}, for ${describeRecoveryMs(to - from)}`;
}

/** The cell of the row "recovery". With a fault in force, failures need not be those of an earlier one. */
export function recoveryCell(phase: Phase): PhaseCell {
  const { recovery, isAlreadyFailing, faults, endedBy } = phase;
  if (isAlreadyFailing && recovery?.isRecovered !== true) return { text: "already failing", isBad: true };
  if (recovery === undefined) return blank;
  if (recovery.isRecovered) return plain(recovery.ms === 0 ? "at once" : describeRecoveryMs(recovery.ms));
  if (faults.length > 0) return { text: "still failing", isBad: true };
  return { text: `not recovered${endedBy === null ? "" : ` ${describeEnd(endedBy)}`}`, isBad: true };
}

export const keyOfPart = ({ kind, name, nodes }: PhasePart): string =>
  `${kind} ${name} ${kind === "side" ? nodes.join() : ""}`;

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

const failedCell: Read<Counted> = ({ requests, failed, failedLater }, phase) => ({
  text: requests === 0 ? noFigure : `${withCommas(failed)} of ${withCommas(requests)}`,
  isBad: failed > 0 && hasOwnFailures(phase, { ...phase.figures!, failed, failedLater }),
});

function p99Cell(counted: Counted, kind: "reads" | "writes"): PhaseCell {
  const request = counted.p99Requests?.[kind];
  return { ...plain(describeMs(counted[kind]?.p99Ms)), ...(request && { request }) };
}

const ranLate = ({ lateMs }: PhaseFigures): boolean => lateMs !== undefined;

/** Most rows appear only if a phase has something to say in them. */
function rowsOf(phases: readonly Phase[]): PhaseRow[] {
  const all = partsIn(phases);
  // A side that is named like a node would repeat the row of that node.
  const parts = all.filter((part) => all.findLast(({ name }) => name === part.name)!.kind === part.kind);
  const some = (has: (figures: PhaseFigures) => boolean): boolean =>
    phases.some(({ figures }) => figures !== null && has(figures));
  const row = (label: string, read: Read<PhaseFigures>): PhaseRow => ({
    label,
    cells: phases.map((phase) => (phase.figures === null ? plain(noFigure) : read(phase.figures, phase))),
    parts: [],
  });
  const unfolding = (label: string, read: Read<Counted>): PhaseRow => ({
    ...row(label, read),
    parts: parts.map((part) => ({
      kind: part.kind,
      label: `at ${part.name}`,
      cells: phases.map((phase) => {
        const own = phase.figures?.parts.find((each) => keyOfPart(each) === keyOfPart(part));
        return own === undefined ? plain(part.kind === "side" ? "" : noFigure) : read(own, phase);
      }),
    })),
  });
  const recoveries = phases.map(recoveryCell);
  return [
    unfolding("failed", failedCell),
    some(ranLate) &&
      row("the lab ran late", ({ lateMs }) =>
        lateMs === undefined ? blank : { text: `for ${describeMs(lateMs)}`, isBad: true },
      ),
    recoveries.some(({ text }) => text !== "") && { label: "recovery", cells: recoveries, parts: [] },
    phases.some(hasLateFailures) &&
      row(failedLaterLabel, ({ failedLater }, { endedBy }) =>
        endedBy === null ? blank : plain(withCommas(failedLater)),
      ),
    some(({ unknown }) => unknown > 0) &&
      unfolding("outcome unknown", ({ unknown }) => plain(withCommas(unknown))),
    some(({ attempts }) => attempts !== undefined) &&
      row("attempts per request", (each) => plain(describeAttempts(each))),
    ...(["reads", "writes"] as const)
      .filter((kind) => some((each) => each[kind] !== null))
      .flatMap((kind) => [
        unfolding(`ok ${kind}, median`, (each) => plain(describeMs(each[kind]?.medianMs))),
        unfolding(`ok ${kind}, p99`, (each) => p99Cell(each, kind)),
      ]),
    row("longest gap between successes", ({ longestStallMs }) => plain(describeMs(longestStallMs))),
    some(({ queue }) => queue !== null) &&
      row("longest queue", ({ queue }) => plain(queue === null ? noFigure : withCommas(queue))),
    some(({ elections }) => elections > 0) &&
      row("elections", ({ elections }) => plain(withCommas(elections))),
    ...anomalyLabels
      .filter(([kind]) =>
        some((each) => each.anomalies[kind] > 0 || (kind === "stale read" && each.findsStaleReads)),
      )
      .map(([kind, label]) => row(label, ({ anomalies }) => bad(anomalies[kind]))),
  ].filter((each) => each !== false);
}

/** Whether requests were sent in slow motion. A lab starts in it, which does not matter if it was over before them. */
export const ranInSlowMotion = (phases: readonly Phase[]): boolean =>
  phases.some(({ isSlow, figures }) => isSlow === true && figures?.requests !== 0);

function notesOf(phases: readonly Phase[]): string[] {
  const measured = phases.flatMap(({ figures }) => figures ?? []);
  const unseen = describeUnseen(measured, [...new Set(phases.flatMap(({ unavailable }) => unavailable))]);
  return [
    measured.some(ranLate) &&
      "While the lab ran late, as on a busy machine, its clients sent and read late. Failures and latencies of that phase may not be the cluster's.",
    measured.some(hasRetries) && retriesNote,
    ranInSlowMotion(phases) && `Some requests ran in slow motion. ${slowMotionCaveat}`,
    measured.length < phases.length &&
      "A phase without measurements has more requests than the index of a long recording keeps.",
    phases.some(({ hasGap }) => hasGap) && "The recording has a gap, so requests may be missing.",
    ...new Set(measured.flatMap(({ witness }) => caveats[witness])),
    unseen && `${capitalised(unseen)}.`,
  ].filter((each) => typeof each === "string");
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
