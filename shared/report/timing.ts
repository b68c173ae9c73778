/** The latencies of a history, and its errors. */
import { countErrors, describeError } from "../checks/evidence/error-counts.ts";
import type { History } from "../checks/types.ts";
import type { Latency, Row, Timing } from "./types.ts";
import { percentile } from "../trace/impact/figures.ts";

/** A file may give no times. Its operations are then all at 0. */
export const hasTimes = (history: History): boolean =>
  history.some(({ invokedNs, returnedNs }) => invokedNs > 0 || (returnedNs ?? 0) > 0);

function latencyOf(f: string, operations: History): Latency {
  const all = new Float64Array(operations.map((each) => (each.returnedNs! - each.invokedNs) / 1e6)).sort();
  const at = (share: number) => percentile(all, share);
  return { f, count: all.length, median: at(0.5), p95: at(0.95), p99: at(0.99), max: at(1) };
}

export function timingOf(history: History): Timing {
  const answered = hasTimes(history)
    ? history.filter(({ outcome, returnedNs }) => outcome === "ok" && returnedNs !== null)
    : [];
  const latencies = [...Map.groupBy(answered, ({ f }) => f)].map(([f, some]) => latencyOf(f, some));
  return { latencies: latencies.sort((a, b) => b.count - a.count), errors: countErrors(history) };
}

/** With three digits at most, unless more stand before the point. */
export const msText = (ms: number): string =>
  `${Math.abs(ms) >= 100 ? Math.round(ms) : Number(ms.toPrecision(3))} ms`;

const rowsMax = 6;

const withRest = (texts: readonly string[], what: string): string[] =>
  texts.length > rowsMax
    ? [...texts.slice(0, rowsMax - 1), `and ${texts.length - rowsMax + 1} more ${what}`]
    : [...texts];

export const labelled = (label: string, texts: readonly string[]): Row[] =>
  texts.map((text, index) => [index === 0 ? label : "", text]);

/** A few lines for a terminal. */
export function timingRows({ latencies, errors }: Timing): Row[] {
  const slow = latencies.map(
    ({ f, median, p99, max }) => `${f}: median ${msText(median)}, p99 ${msText(p99)}, slowest ${msText(max)}`,
  );
  const failed = errors.map(
    (each) =>
      `${each.f}: ${each.count} × ${describeError(each)}${each.outcome === "unknown" ? " (outcome unknown)" : ""}`,
  );
  return [
    ...labelled("latency", withRest(slow, "functions")),
    ...labelled("errors", withRest(failed, "kinds")),
  ];
}
