/** Simulates the runs of a lesson in which one thing is changed. A window loads this file only when it needs them. */
import { finish, type Work } from "../../work.ts";
import type { Source } from "../../contract/source.ts";
import { isOnlyReal } from "../../scenario/only-real.ts";
import { needsOwnAlgorithm, parseLesson } from "../../scenario/parse.ts";
import { virtualMsMax } from "../../simulation/simulate.ts";
import { Simulation } from "../../simulation/simulation.ts";
import { EventLog } from "../../trace/event-log.ts";
import type { ChangedRun } from "./lesson-deck.ts";

/** A few milliseconds of work. */
const happeningsAtOnce = 20;

export function* playingChanges({ kind, text, file, seed }: Source): Work<ChangedRun[]> {
  const twins = kind === "scenario" ? parseLesson(text, file).twins : [];
  const changes = twins.filter((twin) => !isOnlyReal(twin.cluster) && !needsOwnAlgorithm(twin));
  const runs: ChangedRun[] = [];
  for (const [index, scenario] of changes.entries()) {
    const simulation = new Simulation({ scenario, seed, version: "", buggify: false, hasher: null });
    do yield index / changes.length;
    while (simulation.virtualMs < virtualMsMax && simulation.advance(virtualMsMax, happeningsAtOnce));
    const { record, verdict } = simulation.result();
    runs.push({ eventLog: EventLog.of(record.events), holds: verdict.verdict === "holds" });
  }
  return runs;
}

export const playChanges = (source: Source): ChangedRun[] => finish(playingChanges(source));
