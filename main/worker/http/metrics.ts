/** Counters and histograms in the text format of Prometheus (exposition format 0.0.4). */
import { labelOf } from "../../../shared/text/escape.ts";

/** Upper bounds in seconds. */
const latencyBounds = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5];

export class LatencyHistogram {
  readonly #counts = [...latencyBounds, Infinity].map(() => 0);
  #sum = 0;

  observe(seconds: number): void {
    const bucket = latencyBounds.findIndex((bound) => seconds <= bound);
    this.#counts[bucket === -1 ? latencyBounds.length : bucket]! += 1;
    this.#sum += seconds;
  }

  samples(labels: Labels): Sample[] {
    return histogramSamples(labels, latencyBounds, this.#counts, this.#sum);
  }
}

/** `counts` has one number for each bound, and a last one for the values above all bounds. */
export function histogramSamples(
  labels: Labels,
  bounds: readonly number[],
  counts: readonly number[],
  sum: number,
): Sample[] {
  let below = 0;
  const buckets = [...bounds, "+Inf"].map((bound, index): Sample => {
    below += counts[index]!;
    return { suffix: "_bucket", labels: { ...labels, le: String(bound) }, value: below };
  });
  return [...buckets, { suffix: "_sum", labels, value: sum }, { suffix: "_count", labels, value: below }];
}

export type Labels = Readonly<Record<string, string>>;
export interface Sample {
  readonly suffix?: string;
  readonly labels?: Labels;
  readonly value: number;
}
export interface Metric {
  readonly name: string;
  readonly help: string;
  readonly type: "counter" | "gauge" | "histogram";
  readonly samples: readonly Sample[];
}

function line(name: string, { suffix = "", labels = {}, value }: Sample): string {
  const pairs = Object.entries(labels).map(([label, text]) => `${label}="${labelOf(text)}"`);
  return `${name}${suffix}${pairs.length > 0 ? `{${pairs.join(",")}}` : ""} ${value}`;
}

export function renderMetrics(metrics: readonly Metric[]): string {
  const lines = metrics.flatMap(({ name, help, type, samples }) => [
    `# HELP ${name} ${help}`,
    `# TYPE ${name} ${type}`,
    ...samples.map((sample) => line(name, sample)),
  ]);
  return `${lines.join("\n")}\n`;
}

/** One number per label value, as samples. */
export function byLabel(label: string, numbers: Iterable<readonly [string, number]>): Sample[] {
  return [...numbers].map(([text, value]) => ({ labels: { [label]: text }, value }));
}

const metricOf =
  (type: Metric["type"]) =>
  (name: string, help: string, value: number | readonly Sample[]): Metric => ({
    name,
    help,
    type,
    samples: typeof value === "number" ? [{ value }] : value,
  });

export const counter = metricOf("counter");
export const gauge = metricOf("gauge");
export const histogram = metricOf("histogram");
