/** The view "Requests": the chart and the table of phases of the whole session, under its conditions. */
import { ChartScatter } from "lucide-react";
import type { Condition } from "../../shared/trace/conditions.ts";
import { togetherMs } from "../../shared/trace/impact/phases.ts";
import type { SessionChart } from "../../shared/trace/impact/sums.ts";
import { findCommand, isEnabled, runCommand } from "../base/commands.ts";
import { ConditionsNote } from "../base/conditions-note.tsx";
import { useFeature } from "../base/features.ts";
import { labStore, useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { EmptyState } from "../base/ui/empty-state.tsx";
import styles from "./chart.module.css";
import { keepChart } from "./follow-load.ts";
import { PhasesView } from "./phases-view.tsx";
import { useChart } from "./use-chart.ts";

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

/** Without those that were over before the first request, such as the slow motion in which a lab starts. */
function conditionsOfPhases({ conditions, phases }: SessionChart): Condition[] {
  const startMs = phases[0]?.startMs ?? 0;
  return conditions.filter(
    ({ periods }) =>
      periods.length === 0 || periods.some(({ to }) => to === null || to > startMs + togetherMs),
  );
}

export function ChartView() {
  const canTry = useLab(
    (state) => state.enlarged === "view" && isEnabled(findCommand("experiment.new")!, state),
  );
  const { chart, error } = useChart();
  const cursor = useLab((state) => state.cursor);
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
  return (
    <div className={styles["view"]} onPointerDownCapture={keepChart} onFocusCapture={keepChart}>
      <div className={styles["head"]}>
        <ConditionsNote {...chart.span} known={conditionsOfPhases(chart)} />
        {canTry && <Button onClick={() => runCommand("experiment.new")}>Try other settings…</Button>}
      </div>
      <PhasesView chart={chart} />
    </div>
  );
}
