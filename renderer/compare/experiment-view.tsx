/** The table of an experiment, which fills as its runs end. It takes the place of all panels. */
import { X } from "lucide-react";
import { useEffect, useMemo } from "react";
import type { RealRunState } from "../../shared/contract/experiment.ts";
import { experimentColumns, experimentTable } from "../../shared/report/side-by-side/tables.ts";
import { registerCommands, type WindowCommand } from "../base/commands.ts";
import { useLab } from "../base/store.ts";
import { trySettings } from "../base/try-settings.ts";
import { Button, IconButton } from "../base/ui/button.tsx";
import { Problem } from "../base/ui/form.tsx";
import styles from "./compare.module.css";
import {
  abandonWork,
  cancelExperiment,
  closeExperiment,
  isRunning,
  openColumn,
  runColumn,
  saveColumn,
  useExperimenting,
  watchExperiment,
} from "./experimenting.ts";
import { type ColumnAction, ExportButton, SideBySideView } from "./side-by-side-view.tsx";

const commands: readonly WindowCommand[] = [
  {
    id: "experiment.close",
    title: "Close the table",
    group: "Session",
    keys: ["Escape"],
    run: closeExperiment,
  },
];

export function ExperimentView() {
  const { experiment, started } = useExperimenting();
  const table = useMemo(() => experiment && experimentTable(experiment), [experiment]);
  const isBusy = useLab(({ lab }) => isRunning(lab?.studio.experiment));
  const isSite = useLab((state) => state.isSite);
  function actionsOf(column: number): ColumnAction[] {
    const { setting } = experimentColumns(experiment!)[column]!;
    if (setting === undefined) return [];
    const problem = isBusy ? "Wait until the current runs have ended, or cancel them." : undefined;
    return [
      { label: "Open this run", run: () => openColumn(setting) },
      { label: "Save as a scenario", run: () => saveColumn(setting) },
      ...(isSite ? [] : [{ label: "Run on real processes", run: () => runColumn(setting), problem }]),
    ];
  }
  useEffect(() => registerCommands(commands), []);
  useEffect(watchExperiment, []);
  return (
    <main className={styles["sheet"]} aria-label="Other settings">
      <header className={styles["bar"]}>
        <h1>Other settings</h1>
        <div className={styles["status"]}>
          <Status />
        </div>
        {started !== null && <Button onClick={() => trySettings(started)}>Change the settings…</Button>}
        {table !== null && <ExportButton table={table} name="settings" />}
        <IconButton icon={X} label="Close the table" keys="Escape" onClick={closeExperiment} />
      </header>
      {table !== null && <SideBySideView table={table} actionsOf={actionsOf} />}
    </main>
  );
}

function RealStatus({ column, status, share, error }: RealRunState) {
  const label = useExperimenting(({ experiment }) => experiment?.columns[column]?.label ?? "");
  const hasLoad = useLab(({ lab }) => lab?.load.running === true);
  const words = {
    running: `Running “${label}” on real processes…${hasLoad ? " The lab's load is on, and competes for the CPU." : ""}`,
    over: `“${label}” has run on real processes.`,
    cancelled: `The run of “${label}” on real processes was cancelled.`,
    failed: `The run of “${label}” on real processes has failed.`,
  };
  return <Progress {...{ status, share, error }} text={words[status]} label="Running on real processes" />;
}

function Progress(props: Omit<RealRunState, "column"> & { readonly text: string; readonly label: string }) {
  return (
    <>
      <output>{props.text}</output>
      {props.status === "running" && (
        <>
          <progress aria-label={props.label} value={props.share} />
          <Button onClick={cancelExperiment}>Cancel</Button>
        </>
      )}
      <Problem text={props.error} />
    </>
  );
}

function Status() {
  const state = useLab(({ lab }) => lab?.studio.experiment);
  const opened = useExperimenting(
    ({ opening, experiment }) => opening && experiment?.columns[opening.column],
  );
  if (opened)
    return (
      <>
        <output>Recording “{opened.label}”…</output>
        <progress aria-label="Recording" />
        <Button onClick={abandonWork}>Cancel</Button>
      </>
    );
  if (state == null) return null;
  if (state.real !== undefined) return <RealStatus {...state.real} />;
  const { status, done, of, share, error } = state;
  const words = {
    running: `Simulating: ${done} of ${of} runs have ended.`,
    over: `All ${of} runs have ended.`,
    cancelled: `Cancelled after ${done} of ${of} runs.`,
    failed: `Failed after ${done} of ${of} runs.`,
  };
  return <Progress {...{ status, share, error }} text={words[status]} label="Simulating" />;
}
