/** The table of an experiment, which fills as its runs end. It takes the place of all panels. */
import { X } from "lucide-react";
import { useEffect, useMemo } from "react";
import { experimentTable } from "../../shared/report/side-by-side/tables.ts";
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
  openColumn,
  saveColumn,
  useExperimenting,
  watchExperiment,
} from "./experimenting.ts";
import { ExportButton, SideBySideView } from "./side-by-side-view.tsx";

const commands: readonly WindowCommand[] = [
  {
    id: "experiment.close",
    title: "Close the table",
    group: "Session",
    keys: ["Escape"],
    run: closeExperiment,
  },
];

const actions = [
  { label: "Open this run", run: openColumn },
  { label: "Save as a scenario", run: saveColumn },
];

export function ExperimentView() {
  const { experiment, started } = useExperimenting();
  const table = useMemo(() => experiment && experimentTable(experiment), [experiment]);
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
      {table !== null && <SideBySideView table={table} actions={actions} />}
    </main>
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
  const { status, done, of, share, error } = state;
  const words = {
    running: `Simulating: ${done} of ${of} runs have ended.`,
    over: `All ${of} runs have ended.`,
    cancelled: `Cancelled after ${done} of ${of} runs.`,
    failed: `Failed after ${done} of ${of} runs.`,
  };
  return (
    <>
      <output>{words[status]}</output>
      {status === "running" && (
        <>
          <progress aria-label="Simulating" value={share} />
          <Button onClick={cancelExperiment}>Cancel</Button>
        </>
      )}
      <Problem text={error} />
    </>
  );
}
