/** The two tables of runs side by side, with their headlines and notes: of other settings, and of two finished runs. */
import type { Experiment } from "../../contract/experiment.ts";
import { clusterPhrases } from "../../explain/episodes/summary.ts";
import { showsSimulation } from "../../simulation/network.ts";
import { listed } from "../../text/listed.ts";
import { counted } from "../../text/phrases.ts";
import { clusterIn, isStore } from "../../trace/cluster.ts";
import { type Both, sides } from "../../trace/compare/comparison.ts";
import { conditionsIn, describeConditions, withoutHeadline } from "../../trace/conditions.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { runFigures } from "../../trace/outline/run-figures.ts";
import { type Column, type SideBySide, sideBySide } from "./table.ts";

const modelNote =
  "Simulated latencies are a model: nodes take no CPU time. Measure latencies on real processes.";

const seedsNote =
  "All seeds send the same requests at the same times, and vary only the timing of messages, disks and timers. Other arrival times can give figures outside a range, above all for a recovery.";

/** Null unless all runs have the same number of requests. */
function requestsOfEach(columns: readonly Column[]): string | null {
  const [count, ...others] = new Set(columns.flatMap(({ runs }) => runs.map(({ whole }) => whole.requests)));
  return count === undefined || others.length > 0 ? null : counted(count, "request");
}

function describeSeeds({ columns, seeds }: Experiment): string {
  const ended = columns.flatMap(({ runs }) => runs);
  if (ended.length < columns.length * seeds)
    return `not complete: ${ended.length} of ${columns.length * seeds} runs have ended`;
  return seeds === 1 ? `seed ${ended[0]!.seed}` : `ranges over ${seeds} seeds`;
}

/** `setting`: for a simulated column, its place among the experiment's. A run on real processes follows its setting. */
export function experimentColumns({
  columns,
  measured,
}: Experiment): (Column & { readonly setting?: number })[] {
  const isMixed = measured !== undefined || columns.some(({ real }) => real !== undefined);
  const ofSettings = columns.flatMap(({ label, change, runs, real }, setting) => {
    const title = change === "" ? `${label} (yours)` : label;
    const simulated = { title, runs, setting, about: isMixed ? ["simulated"] : [] };
    if (real === undefined) return [simulated];
    return [
      simulated,
      { title, name: `${title} on real processes`, about: ["real processes"], runs: [real] },
    ];
  });
  if (measured === undefined) return ofSettings;
  return [
    {
      title: "your recording",
      about: ["measured", ...measured.conditions],
      isOriginal: true,
      runs: [measured],
    },
    ...ofSettings,
  ];
}

export function experimentTable(experiment: Experiment): SideBySide {
  const { name, requests, conditions, leftOut } = experiment;
  const columns = experimentColumns(experiment);
  const isMixed = columns.length > experiment.columns.length;
  const hasFaults = columns.some(({ runs }) =>
    runs.some(({ phases }) =>
      phases.some(({ begunBy, faults }) => begunBy.includes("fault") || faults.length > 0),
    ),
  );
  const played = counted(requests, "request") + (hasFaults ? " and the same faults" : "");
  const redrawn = experiment.columns.filter(({ isRedrawn }) => isRedrawn);
  const same = redrawn.length === 0 ? `The same ${played}` : hasFaults ? "The same faults" : "One workload";
  const redrawing = `The load was drawn anew for ${listed(redrawn.map(({ label }) => label))}.`;
  return sideBySide(columns, {
    headline: `${same}, under ${counted(experiment.columns.length, "setting")}`,
    conditions: [name, ...conditions, ...(isMixed ? [] : ["all simulated"]), describeSeeds(experiment)],
    notes: [
      modelNote,
      ...(redrawn.length > 0 ? [redrawing] : []),
      ...(experiment.seeds > 1 ? [seedsNote] : []),
      ...leftOut,
    ],
  });
}

interface FinishedRun {
  readonly title: string;
  readonly eventLog: EventLog;
}

const isSimulated = ({ lab }: EventLog): boolean => lab.some(showsSimulation);

/** Null if neither run has a request. */
export function twoRunsTable(runs: Both<FinishedRun>): SideBySide | null {
  const logs = sides.map((side) => runs[side].eventLog);
  if (logs.some(({ size }) => size === 0)) return null;
  const conditions = logs.map((eventLog) => conditionsIn(eventLog));
  const words = conditions.map((own, index) => [
    ...clusterPhrases(logs[index]!),
    ...(isSimulated(logs[index]!) ? ["simulated"] : []),
    ...describeConditions(withoutHeadline(own)),
  ]);
  const common = words[0]!.filter((each) => words[1]!.includes(each));
  const columns = sides.map((side, index) => ({
    title: runs[side].title + (runs.left.title === runs.right.title ? ` (${side})` : ""),
    about: words[index]!.filter((each) => !common.includes(each)),
    lacksAnomalies: !isStore(clusterIn(runs[side].eventLog)),
    runs: [runFigures(runs[side].eventLog.all)],
  }));
  if (columns.every((column) => column.runs[0]!.whole.requests === 0)) return null;
  const requests = requestsOfEach(columns);
  return sideBySide(columns, {
    headline: `What the clients saw${requests === null ? "" : ` of ${requests}`} in each run`,
    conditions: common,
    notes: logs.some(isSimulated) ? [modelNote] : [],
  });
}
