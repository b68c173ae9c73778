/**
 * The steps of a demonstration: the requests, faults and choices of messages, in the order in which they were chosen.
 * The outline, Back and Forward, the exports and `hand.continue` all count them in this way.
 */
import type { TimeMs } from "../../ids.ts";
import type { Outline, OutlineRow, RowKind } from "../outline/types.ts";
import { justBefore } from "../search/subject.ts";

export interface DemonstrationStep {
  /** Counts from 1. */
  readonly number: number;
  readonly row: OutlineRow;
  /** The state after this step is that of this moment, the last before the next step. Null for the last step. */
  readonly until: TimeMs | null;
}

const chosen: ReadonlySet<RowKind> = new Set(["request", "fault", "membership", "hand"]);

const isMode = ({ title }: OutlineRow): boolean => title.startsWith("Delivery by hand");

/** Empty for a session that was never by hand. It includes what was done before the mode began. */
export function stepsOf(outline: Outline): readonly DemonstrationStep[] {
  if (!outline.rows.some(({ kind }) => kind === "hand")) return [];
  const rows = outline.rows
    .flatMap((row) => (row.kind === "request" ? [row, ...(row.rows ?? [])] : row))
    .filter((row) => chosen.has(row.kind) && !isMode(row))
    .sort((a, b) => a.at - b.at);
  return rows.map((row, index) => {
    const next = rows[index + 1];
    return { number: index + 1, row, until: next === undefined ? null : justBefore(next.at) };
  });
}
