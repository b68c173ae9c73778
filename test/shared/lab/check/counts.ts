/** The lost writes and stale reads of a checked session, as each part of the product counts them. */
import type { CheckResult } from "../../../../shared/events/checked.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import type { Figures } from "../../../../shared/trace/impact/figures.ts";
import { outlineOf } from "../../../../shared/trace/outline/outline.ts";
import { runFigures } from "../../../../shared/trace/outline/run-figures.ts";
import type { DrivenLab } from "../../simulation/lab/driven-lab.ts";

const sum = (numbers: readonly number[]) => numbers.reduce((all, each) => all + each, 0);

const summed = (all: readonly Figures[]) => ({
  lost: sum(all.map(({ anomalies }) => anomalies.loss)),
  stale: sum(all.map(({ anomalies }) => anomalies["stale read"])),
});

/** `check` is null if it leaves keys out, or has no quorums to count for. */
export function foundIn(lab: DrivenLab, { findings, unchecked }: CheckResult) {
  const events = [...lab.recorded()];
  const [{ counts, rows }, { whole, phases }] = [outlineOf(EventLog.of(events)), runFigures(events)];
  const stale = rows.filter(({ kind }) => kind === "stale read");
  const checked = (...kinds: string[]) =>
    sum(findings.filter(({ about }) => kinds.includes(about)).map(({ found }) => found));
  const isWhole = unchecked.length === 0 && findings.some(({ about }) => about === "writes");
  return {
    outline: {
      lost: counts.losses,
      stale: sum(stale.map((row) => (row.rows?.length ?? 1) + (row.leftOut ?? 0))),
    },
    phases: summed(phases.map(({ figures }) => figures!)),
    recording: summed([whole]),
    check: isWhole ? { lost: checked("writes", "deletes"), stale: checked("reads") } : null,
  };
}
