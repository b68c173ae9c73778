/**
 * Finds the same phase in several runs. Their times differ a little, and a setting may be part of a phase's name. So
 * phases are the same if they have the same faults, follow the same new faults, and have changed the same kinds of setting.
 * A run may lack some phases, and have others twice. So the runs are aligned like the lines of a diff.
 */
import type { PhaseFigures } from "../../trace/impact/phase-figures.ts";
import { eventfulOf, type Phase } from "../../trace/impact/phases.ts";
import type { RunFigures } from "../../trace/outline/run-figures.ts";

export type MeasuredPhase = Phase & { readonly figures: PhaseFigures };

/** For each column, the phase in each run that has it. */
export type MatchedPhase = readonly (readonly MeasuredPhase[])[];

const isMeasured = (phase: Phase): phase is MeasuredPhase => phase.figures !== null;

interface Keyed {
  readonly key: string;
  readonly members: readonly { readonly column: number; readonly phase: Phase }[];
}

function keyed({ phases }: RunFigures, column: number): Keyed[] {
  // Faults that end together in one run may end one after the other in another, as on real processes.
  let earlier = "";
  return eventfulOf(phases).map((phase) => {
    const faults = phase.faults.join();
    if (faults !== "" && (earlier === "" || phase.begunBy.includes("fault"))) earlier = faults;
    // An experiment replays a recording at real speed, and a setting may give all its loads one client.
    const settings = Object.keys(phase.changed).filter((kind) => kind !== "speed" && kind !== "client");
    return {
      key: JSON.stringify([faults, faults === "" ? earlier : "", settings]),
      members: [{ column, phase }],
    };
  });
}

/** Joins the longest common subsequence of the two lists, and keeps the order of both. */
function aligned(left: readonly Keyed[], right: readonly Keyed[]): Keyed[] {
  // The number of pairs that the rests from two places on can form.
  const pairs = Array.from({ length: left.length + 1 }, () => new Uint16Array(right.length + 1));
  for (let l = left.length - 1; l >= 0; l--)
    for (let r = right.length - 1; r >= 0; r--)
      pairs[l]![r] =
        left[l]!.key === right[r]!.key
          ? pairs[l + 1]![r + 1]! + 1
          : Math.max(pairs[l + 1]![r]!, pairs[l]![r + 1]!);
  const all: Keyed[] = [];
  let [l, r] = [0, 0];
  while (l < left.length && r < right.length) {
    const { key, members } = left[l]!;
    if (key === right[r]!.key) {
      all.push({ key, members: [...members, ...right[r]!.members] });
      [l, r] = [l + 1, r + 1];
    } else {
      // A phase waits for its first partner, unless that costs other pairs.
      const waits = pairs[l]![r + 1] === pairs[l]![r] && right.slice(r).some((each) => each.key === key);
      all.push(waits || pairs[l + 1]![r]! < pairs[l]![r]! ? right[r++]! : left[l++]!);
    }
  }
  return [...all, ...left.slice(l), ...right.slice(r)];
}

/** The phases with requests or anomalies, in the order that they have in every run. Each column has its runs. */
export function matchPhases(columns: readonly (readonly RunFigures[])[]): MatchedPhase[] {
  return columns
    .flatMap((runs, column) => runs.map((run) => keyed(run, column)))
    .reduce(aligned, [])
    .map(({ members }) =>
      columns.map((_, index) =>
        members.flatMap(({ column, phase }) => (column === index && isMeasured(phase) ? phase : [])),
      ),
    )
    .filter((matched) => matched.flat().length > 0);
}
