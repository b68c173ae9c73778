/**
 * Finds the same phase in several runs. Their times differ a little, and a setting may be part of a phase's name. So
 * phases are the same if they have the same faults, follow the same faults, and have changed the same kinds of setting.
 */
import type { PhaseFigures } from "../../trace/impact/phase-figures.ts";
import { eventfulOf, type Phase } from "../../trace/impact/phases.ts";
import type { RunFigures } from "../../trace/outline/run-figures.ts";

export type MeasuredPhase = Phase & { readonly figures: PhaseFigures };

/** For each column, the phase in each run that has it. */
export type MatchedPhase = readonly (readonly MeasuredPhase[])[];

const hasRequests = (phase: Phase): phase is MeasuredPhase => (phase.figures?.requests ?? 0) > 0;

function keyed({ phases }: RunFigures): { key: string; place: number; phase: MeasuredPhase }[] {
  const turns = new Map<string, number>();
  let [earlier, latest] = ["", ""];
  return eventfulOf(phases)
    .filter(hasRequests)
    .map((phase, place) => {
      const faults = phase.faults.join();
      if (faults !== latest) [earlier, latest] = [latest, faults];
      // An experiment replays a recording at real speed, and a setting may give all its loads one client.
      const settings = Object.keys(phase.changed).filter((kind) => kind !== "speed" && kind !== "client");
      const name = JSON.stringify([faults, faults === "" ? earlier : "", settings]);
      turns.set(name, (turns.get(name) ?? 0) + 1);
      return { key: `${turns.get(name)} ${name}`, place, phase };
    });
}

/** The phases with requests, in their order. Each column has its runs. */
export function matchPhases(columns: readonly (readonly RunFigures[])[]): MatchedPhase[] {
  const byColumn = columns.map((runs) => runs.flatMap(keyed));
  const keys = new Set(
    byColumn
      .flat()
      .sort((a, b) => a.place - b.place)
      .map(({ key }) => key),
  );
  const grouped = byColumn.map((found) => Map.groupBy(found, ({ key }) => key));
  return Array.from(keys, (key) => grouped.map((found) => found.get(key)?.map(({ phase }) => phase) ?? []));
}
