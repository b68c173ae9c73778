/** The inspector of a live program while nothing is selected: what went wrong, and then what it is and how to begin. */
import { commandText } from "../../../shared/text/command-text.ts";
import type { ProgramSettings } from "../../../shared/kinds/program/settings.ts";
import { listed } from "../../../shared/text/listed.ts";
import { groupedCount } from "../../base/format.ts";
import { useLab } from "../../base/store.ts";
import { Fact } from "../../base/ui/event-parts.tsx";
import inspector from "../../base/ui/inspector.module.css";
import { titleOf } from "../../hosting/actions.ts";
import { Failure, LoadButton, Warnings } from "../../hosting/overview-parts.tsx";

export function ProgramOverview() {
  const lab = useLab((state) => state.lab);
  if (lab?.program === undefined) return null;
  const { program, load } = lab;
  const { command, workload, topology, latency, latencyDist } = lab.cluster.settings as ProgramSettings;
  return (
    <article className={inspector["inspector"]} aria-label="Program">
      <Failure
        lab={lab}
        subject="The program has"
        again="Start the program again"
        change="Change the command…"
      />
      <Warnings {...program} />
      <header>
        <h2>Your program: {workload}</h2>
        <p>
          {program.about} Press {listed(program.requests.map(titleOf), "or")} in the bar above, partition the
          network, and see what arrives.
        </p>
      </header>
      <dl className={inspector["facts"]}>
        <Fact name="Command">
          <code>{commandText(command)}</code>
        </Fact>
        {workload === "broadcast" && <Fact name="Topology">{topology}</Fact>}
        <Fact name="Latency">{latency === 0 ? "none" : `${latency} ms, ${latencyDist}`}</Fact>
        <Fact name="Load">
          {groupedCount(load.ok)} ok, {groupedCount(load.failed)} failed
        </Fact>
      </dl>
      <div className={inspector["actions"]}>
        <LoadButton isRunning={load.running} />
      </div>
    </article>
  );
}
