/** Adds to the row of each fault what it cost the clients. A change of a setting that cost requests gets that too. */
import type { TimeMs } from "../../ids.ts";
import { lowerBound } from "../event-log.ts";
import type { Change, JudgedPhase } from "../impact/phases.ts";
import { impactsOfFaults, type PlacedFault, type RowImpact, settingImpact } from "../impact/row-impact.ts";
import { noSubject } from "../search/subject.ts";
import type { FaultPeriods } from "./fault-periods.ts";
import { rowOrder } from "./rows.ts";
import type { OutlineRow } from "./types.ts";

/** A change of the running load, or of its client, has no act of its own. */
function rowOfChange(
  { row, event, title }: Required<Change>,
  at: TimeMs,
  impact: RowImpact | null,
): OutlineRow {
  const subject = { ...noSubject, span: { from: at, to: at } };
  return {
    id: row,
    kind: "note",
    at,
    title,
    subject,
    events: [event],
    chosenAt: null,
    ...(impact && { impact }),
  };
}

const isRowless = (change: Change): change is Required<Change> =>
  (change.kind === "load" || change.kind === "client") && change.title !== undefined;

export function withImpacts(
  rows: readonly OutlineRow[],
  phases: readonly JudgedPhase[],
  periods: FaultPeriods,
): readonly OutlineRow[] {
  if (phases.length === 0) return rows;
  const places = new Map<string | undefined, number>();
  const [ofSettings, added] = [new Map<string | undefined, RowImpact>(), [] as OutlineRow[]];
  for (const [place, { start }] of phases.entries()) {
    for (const { row } of start.changes) if (!places.has(row)) places.set(row, place);
    const change = start.changes.findLast(({ kind, row }) => row !== undefined && kind !== "fault");
    const impact = change === undefined ? null : settingImpact(phases, place);
    // One command may change both the rate and the client.
    for (const [, same] of Map.groupBy(start.changes.filter(isRowless), ({ row }) => row)) {
      const title = same.map((each) => each.title).join(". ");
      added.push(
        rowOfChange({ ...same[0]!, title }, start.from, same[0]!.row === change?.row ? impact : null),
      );
    }
    if (impact !== null && !isRowless(change!)) ofSettings.set(change!.row, impact);
  }
  const periodOf = ({ id, kind }: OutlineRow) => (kind === "fault" ? periods.of(id) : undefined);
  const placed = rows.flatMap((row): PlacedFault | [] => {
    const period = periodOf(row);
    if (period === undefined) return [];
    const end = period.to === Infinity ? null : lowerBound(phases, ({ span }) => span.from <= period.to) - 1;
    // It may have begun before the first request. The later turns of a flapping link begin no phase.
    const begin =
      places.get(row.id) ?? (period.from < phases[0]!.span.from && end !== -1 && end !== 0 ? 0 : null);
    return begin === null ? [] : { row: row.id, begin, end: end === null ? null : Math.max(begin, end) };
  });
  const ofFaults = impactsOfFaults(phases, placed);
  const all = rows.map((row) => {
    const impact = (periodOf(row) === undefined ? ofSettings : ofFaults).get(row.id);
    return impact === undefined ? row : { ...row, impact };
  });
  return added.length === 0 ? all : all.concat(added).sort(rowOrder);
}
