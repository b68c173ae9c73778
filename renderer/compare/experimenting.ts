/** The window's part of an experiment: whether its table is open, and what can be done with a column. The lab runs it. */
import { create } from "zustand";
import type { CommandParams } from "../../shared/contract/contract.ts";
import type { Experiment, ExperimentState } from "../../shared/contract/experiment.ts";
import { showFailure } from "../base/allow-code.ts";
import type { WindowCommand } from "../base/commands.ts";
import { saveText } from "../base/host/save.ts";
import { isImported } from "../base/session/imported.ts";
import { type LabStore, labStore, lacksCluster } from "../base/store.ts";
import { trySettings } from "../base/try-settings.ts";
import { openSession } from "../scenarios/open.ts";
import { closeComparison } from "./comparing.ts";

type Start = CommandParams<"experiment.start">;

interface Experimenting {
  readonly isOpen: boolean;
  /** Null if this page has not started the lab's experiment, as after a reload. */
  readonly started: Start | null;
  readonly experiment: Experiment | null;
  /** The column that is being recorded, so that it can be opened. */
  readonly opening: { readonly column: number } | null;
  /** The recording of the column that was opened last. */
  readonly opened: string | null;
}

export const useExperimenting = create<Experimenting>()(() => ({
  isOpen: false,
  started: null,
  experiment: null,
  opening: null,
  opened: null,
}));

export const hasExperiment = ({ lab }: LabStore): boolean => lab?.studio.experiment != null;

export function openExperiment(): void {
  closeComparison();
  // Keys must not act on a selected node that cannot be seen.
  labStore.setState({ selection: null, enlarged: null });
  useExperimenting.setState({ isOpen: true });
}

export const closeExperiment = (): void => useExperimenting.setState({ isOpen: false, opening: null });

/** Rejects with the reason if the lab refuses. */
export async function startExperiment(started: Start): Promise<void> {
  const experiment = await labStore.getState().connection!.call("experiment.start", started);
  useExperimenting.setState({ started, experiment, opening: null, opened: null });
  openExperiment();
}

export const cancelExperiment = (): void => void labStore.getState().run("experiment.cancel", {});

export const isRunning = (state: ExperimentState | null | undefined): boolean =>
  state?.status === "running" || state?.real?.status === "running";

export const runColumn = (column: number): void => void labStore.getState().run("experiment.run", { column });

/** Stops a plan or a recording that nobody waits for any more, unless that would stop a running experiment too. */
export function abandonWork(): void {
  const { lab } = labStore.getState();
  useExperimenting.setState({ opening: null });
  if (!isRunning(lab?.studio.experiment)) cancelExperiment();
}

async function readResult(): Promise<void> {
  const experiment = await labStore.getState().run("experiment.result", {});
  if (experiment !== undefined) useExperimenting.setState({ experiment });
}

/** Keeps the open table up to date, and closes it when something else is opened. Returns the function that stops this. */
export function watchExperiment(): () => void {
  void readResult();
  return labStore.subscribe((now, before) => {
    const [is, was] = [now.lab?.studio.experiment, before.lab?.studio.experiment];
    if (now.place !== before.place || now.mode !== before.mode || (was != null && is == null))
      closeExperiment();
    else if (is?.done !== was?.done || is?.status !== was?.status || is?.real?.status !== was?.real?.status)
      void readResult();
  });
}

export async function openColumn(column: number): Promise<void> {
  const opening = { column };
  useExperimenting.setState({ opening });
  const isAwaited = () => useExperimenting.getState().opening === opening;
  const recording = labStore.getState().connection!.call("experiment.record", opening);
  const recorded = await recording.catch((error: unknown) => (isAwaited() ? showFailure(error) : undefined));
  if (!isAwaited()) return;
  if (recorded === undefined) return useExperimenting.setState({ opening: null });
  useExperimenting.setState({ opened: recorded.session });
  await openSession(recorded.session, () => {});
  closeExperiment();
}

export async function saveColumn(column: number): Promise<void> {
  const scenario = await labStore.getState().run("experiment.scenario", { column });
  if (scenario !== undefined) saveText(scenario.text, scenario.file);
}

export const experimentCommands: readonly WindowCommand[] = [
  {
    id: "experiment.new",
    title: "Try other settings…",
    group: "Session",
    keywords: "experiment compare quorum sloppy strong availability",
    needs: ["ring"],
    needsLab: true,
    enabled: (state) =>
      state.session !== null && !isImported(state) && !(state.mode.kind === "live" && lacksCluster(state)),
    run: ({ session }) => trySettings({ from: { session: session! } }),
  },
  {
    id: "experiment.open",
    title: "Back to the table of settings",
    group: "Session",
    keywords: "experiment result",
    needsLab: true,
    enabled: hasExperiment,
    run: openExperiment,
  },
];
