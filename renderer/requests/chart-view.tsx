/** The view "Requests": the chart of the whole session, under its conditions. */
import { ChartScatter } from "lucide-react";
import { useState } from "react";
import { caveats } from "../../shared/trace/impact/table.ts";
import { runCommand } from "../base/commands.ts";
import { ConditionsNote } from "../base/conditions-note.tsx";
import { useFeature } from "../base/features.ts";
import { labStore, useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { EmptyState } from "../base/ui/empty-state.tsx";
import { WordChoice } from "../base/ui/toggle.tsx";
import styles from "./chart.module.css";
import { RequestsChart } from "./chart.tsx";
import { keepChart } from "./follow-faults.ts";
import { openFault, openRequest } from "./open.ts";
import { ThroughputChart } from "./throughput-chart.tsx";
import { useChart } from "./use-chart.ts";

const measures = [
  { name: "throughput", label: "Throughput", about: "Requests, attempts and queue length over time." },
  { name: "latency", label: "Latency", about: "Each request's latency, and the failure rate at each node." },
] as const;

function NoRequests() {
  const isLive = useLab(({ mode }) => mode.kind === "live");
  const canLoad = [useFeature("load"), useLab(({ lab }) => lab?.load.running === false)].every(Boolean);
  if (!isLive) return <EmptyState icon={ChartScatter} title="This session has no finished requests" />;
  return (
    <EmptyState
      icon={ChartScatter}
      title="Failures and latencies of requests appear here"
      action={canLoad && <Button onClick={() => runCommand("load.toggle")}>Start the load</Button>}
    />
  );
}

export function ChartView() {
  const { chart, error } = useChart();
  const [shown, show] = useState<(typeof measures)[number]["name"]>("throughput");
  const [cursor, lanes] = [useLab((state) => state.cursor), useLab((state) => state.eventLog.lanes)];
  if (useLab(({ unfolding }) => unfolding) && cursor !== null) {
    const reveal = (
      <Button onClick={() => labStore.setState({ unfolding: false })}>Show the whole run</Button>
    );
    return (
      <EmptyState
        icon={ChartScatter}
        title="The chart is hidden because it would reveal later steps"
        action={reveal}
      />
    );
  }
  if (error !== undefined)
    return <EmptyState title="The requests could not be read. Trying again…">{error}</EmptyState>;
  if (chart === undefined) return <EmptyState icon={ChartScatter} title="Counting the requests…" />;
  if (chart === null || chart.sums.requests === 0) return <NoRequests />;
  const { throughput } = chart;
  const common = { charted: chart, cursor, onFault: openFault, onMoment: labStore.getState().setCursor };
  const notes = chart.witnesses.flatMap((witness) => caveats[witness]);
  return (
    <div className={styles["view"]} onPointerDownCapture={keepChart} onFocusCapture={keepChart}>
      <div className={styles["head"]}>
        <ConditionsNote {...chart.span} known={chart.conditions} />
        <span>
          {throughput && <WordChoice label="Show" options={measures} value={shown} onChange={show} />}
        </span>
      </div>
      {throughput && shown === "throughput" ? (
        <ThroughputChart {...common} throughput={throughput} />
      ) : (
        <RequestsChart
          {...common}
          lanes={lanes}
          hint="A dot is a success, and a cross a failure. Click one to see its story."
          onRequest={(request) => void openRequest(request)}
        />
      )}
      {notes.length > 0 && <p className={styles["note"]}>{notes.join(" ")}</p>}
    </div>
  );
}
