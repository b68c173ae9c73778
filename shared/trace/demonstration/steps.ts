/**
 * The steps of a demonstration: the requests, faults and choices of messages, in the order in which they were chosen.
 * The outline, Back and Forward, the exports and `hand.continue` all count them in this way.
 */
import type { TimeMs } from "../../ids.ts";
import { oncePer } from "../../memoise.ts";
import type { Outline, OutlineRow, RowKind } from "../outline/types.ts";
import { justBefore } from "../search/subject.ts";

export interface DemonstrationStep {
  /** Counts from 1. */
  readonly number: number;
  readonly row: OutlineRow;
  /** The state after this step is that of this moment, the last before the next step. Null for the last step. */
  readonly until: TimeMs | null;
}

const chosenKinds: ReadonlySet<RowKind> = new Set([
  "request",
  "demonstration",
  "task",
  "fault",
  "membership",
  "hand",
]);

export const beginningOf = ({ chosenAt, at }: OutlineRow): TimeMs => chosenAt ?? at;

/** When a row comes about. A conflict may have the time of its write, but shows only when the versions meet. */
export const momentOf = (row: OutlineRow): TimeMs =>
  row.kind === "conflict" ? (row.subject.span?.to ?? row.at) : beginningOf(row);

function chosenIn(row: OutlineRow): readonly OutlineRow[] {
  const isChosen = row.chosenAt === undefined ? chosenKinds.has(row.kind) : row.chosenAt !== null;
  if (!isChosen) return [];
  return row.kind === "load" ? (row.rows ?? []) : [row];
}

/** Whether messages were delivered by hand at any time. */
export const isDemonstration = ({ rows }: Outline): boolean => rows.some(({ kind }) => kind === "hand");

/** Empty for a session that was never by hand. It includes what was done before the mode began. */
export const stepsOf = oncePer((outline: Outline): readonly DemonstrationStep[] => {
  if (!isDemonstration(outline)) return [];
  const rows = outline.rows.flatMap(chosenIn).sort((a, b) => beginningOf(a) - beginningOf(b));
  return rows.map((row, index) => {
    const next = rows[index + 1];
    return { number: index + 1, row, until: next === undefined ? null : justBefore(beginningOf(next)) };
  });
});
