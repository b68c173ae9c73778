/** The latencies of a history, and its errors. */
import { countErrors, describeError } from "../checks/evidence/error-counts.ts";
import { describeTally } from "../checks/evidence/lines.ts";
import type { History } from "../checks/types.ts";
import type { Latency, Row, Timing } from "./types.ts";
import { plural } from "../text/phrases.ts";
import { percentile } from "../trace/impact/figures.ts";

/** A file may give no times. Its operations are then all at 0. */
export const hasTimes = (history: History): boolean =>
  history.some(({ invokedNs, returnedNs }) => invokedNs > 0 || (returnedNs ?? 0) > 0);

/** `times` must not be empty. */
export function latencyOf(f: string, times: readonly number[]): Latency {
  const all = new Float64Array(times).sort();
  const at = (share: number) => percentile(all, share);
  return { f, count: all.length, median: at(0.5), p95: at(0.95), p99: at(0.99), max: at(1) };
}

export function timingOf(history: History): Timing {
  const answered = hasTimes(history)
    ? history.filter(({ outcome, returnedNs }) => outcome === "ok" && returnedNs !== null)
    : [];
  const latencies = [...Map.groupBy(answered, ({ f }) => f)].map(([f, some]) =>
    latencyOf(
      f,
      some.map((each) => (each.returnedNs! - each.invokedNs) / 1e6),
    ),
  );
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

/** As the clients saw them: the latency of a request covers all its attempts. */
export const shownLatencies = ({ latencies, requests }: Timing): readonly Latency[] =>
  requests?.flatMap(({ latency }) => latency ?? []) ?? latencies;

/** Empty without a configured client. */
export function requestRows({ requests = [], recovery }: Timing): Row[] {
  const counts = requests.map(
    (each) => `${each.f}: ${describeTally(each)}, in ${plural(each.attempts, "attempt")}`,
  );
  return [...labelled("requests", counts), ...labelled("recovery", recovery === undefined ? [] : [recovery])];
}

/** A few lines for a terminal. */
export function timingRows(timing: Timing): Row[] {
  const [ofRequests, ofAttempts] = timing.requests ? [" requests", " attempts"] : ["", ""];
  const slow = shownLatencies(timing).map(
    ({ f, median, p99, max }) =>
      `${f}${ofRequests}: median ${msText(median)}, p99 ${msText(p99)}, slowest ${msText(max)}`,
  );
  const failed = timing.errors.map(
    (each) =>
      `${each.f}${ofAttempts}: ${each.count} × ${describeError(each)}${each.outcome === "unknown" ? " (outcome unknown)" : ""}`,
  );
  return [
    ...requestRows(timing),
    ...labelled("latency", withRest(slow, "functions")),
    ...labelled("errors", withRest(failed, "kinds")),
  ];
}
