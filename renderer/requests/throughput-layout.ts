/** The layout of the throughput chart: plots of requests, attempts and queue length above one axis of time. */
import { scaleLinear } from "d3-scale";
import { withCommas } from "../../shared/text/phrases.ts";
import type { ThroughputColumn, ThroughputSums } from "../../shared/trace/impact/sums.ts";
import type { Size } from "../base/ui/use-size.ts";
import { bandsOf, type Charted, type Layout, type Tick, timeTicksOf } from "./layout.ts";

/** Its class in chart.module.css. */
type Tone = "plainBars" | "failed" | "retries" | "queue";

interface Series {
  /** Empty if the plot's title says it all. */
  readonly name: string;
  readonly tone: Tone;
  readonly valueOf: (column: ThroughputColumn) => number;
}

interface Measure {
  readonly title: string;
  /** They are stacked from the bottom up. */
  readonly series: readonly Series[];
  readonly isRate: boolean;
  readonly showsCapacity?: true;
}

interface Plot {
  readonly title: string;
  readonly titleY: number;
  readonly bars: readonly (Pick<Series, "name" | "tone"> & { readonly path: string })[];
  readonly ticks: readonly Tick[];
  readonly capacity: {
    readonly path: string;
    readonly text: string;
    readonly x: number;
    readonly y: number;
  } | null;
}

export interface ThroughputLayout extends Pick<
  Layout,
  "em" | "left" | "right" | "bottom" | "height" | "x" | "bands" | "timeTicks"
> {
  readonly top: number;
  readonly plots: readonly Plot[];
}

const ofRequests: Measure = {
  title: "Requests per second",
  isRate: true,
  series: [
    { name: "ok", tone: "plainBars", valueOf: ({ requests, failed }) => requests - failed },
    { name: "failed", tone: "failed", valueOf: ({ failed }) => failed },
  ],
};
const ofAttempts: Measure = {
  title: "Attempts per second",
  isRate: true,
  showsCapacity: true,
  series: [
    { name: "first attempts", tone: "plainBars", valueOf: ({ requests }) => requests },
    { name: "retries", tone: "retries", valueOf: ({ retries }) => retries },
  ],
};
const ofQueues: Measure = {
  title: "Longest queue of a node",
  isRate: false,
  series: [{ name: "", tone: "queue", valueOf: ({ queue }) => queue }],
};

const describeNumber = (value: number): string =>
  value < 10 ? String(Math.round(value * 10) / 10) : withCommas(Math.round(value));

interface Frame {
  readonly edgeOf: (column: number) => number;
  readonly top: number;
  readonly bottom: number;
  readonly em: number;
}

function capacityLine(
  { columns }: ThroughputSums,
  y: (value: number) => number,
  { edgeOf, em }: Frame,
): Plot["capacity"] {
  const first = columns.findIndex(({ capacity }) => capacity !== null);
  if (first === -1) return null;
  const path = columns.map(({ capacity }, index) => {
    if (capacity === null) return "";
    const start = columns[index - 1]?.capacity == null ? `M${edgeOf(index)} ` : "V";
    return `${start}${y(capacity).toFixed(1)}H${edgeOf(index + 1)}`;
  });
  const rate = columns[first]!.capacity!;
  const x = Math.min(edgeOf(first), edgeOf(columns.length) - em * 8) + em * 0.3;
  return { path: path.join(""), text: `capacity ${describeNumber(rate)}/s`, x, y: y(rate) - em * 0.35 };
}

function plotOf({ title, series, isRate, showsCapacity }: Measure, sums: ThroughputSums, frame: Frame): Plot {
  const [{ columns, columnMs }, { edgeOf, top, bottom, em }] = [sums, frame];
  const stackOf = (column: ThroughputColumn, count: number): number =>
    series.slice(0, count).reduce((sum, { valueOf }) => sum + valueOf(column), 0) /
    (isRate ? columnMs / 1_000 : 1);
  // The capacity's label needs room above its line.
  const highest = columns.map((each) =>
    Math.max(stackOf(each, series.length), showsCapacity ? 1.3 * (each.capacity ?? 0) : 0),
  );
  const roof = top + Math.min(em * 2.3, 0.42 * (bottom - top));
  const y = scaleLinear([0, Math.max(1, ...highest)], [bottom, roof]);
  const bars = series.map(({ name, tone }, place) => {
    const paths = columns.map((column, index) => {
      const [low, high] = [y(stackOf(column, place)), y(stackOf(column, place + 1))];
      const wide = Math.max(1, edgeOf(index + 1) - edgeOf(index) - 1);
      // One failure among thousands must still be seen.
      return low === high
        ? ""
        : `M${edgeOf(index)} ${low.toFixed(1)}h${wide}v${(-Math.max(1.5, low - high)).toFixed(1)}h${-wide}z`;
    });
    return { name, tone, path: paths.join("") };
  });
  const values = y
    .ticks(Math.max(1, (bottom - top) / (em * 3.5)))
    .filter((value) => (isRate || Number.isInteger(value)) && (value === 0 || y(0) - y(value) > em * 0.9));
  return {
    title,
    titleY: roof - em * 0.3,
    bars,
    ticks: values.map((value) => ({ px: y(value), text: describeNumber(value) })),
    capacity: showsCapacity ? capacityLine(sums, y, frame) : null,
  };
}

export function layOutThroughput(
  charted: Charted,
  sums: ThroughputSums,
  room: Size,
  widthOf: (text: string) => number,
): ThroughputLayout {
  const [{ origin }, { em }] = [charted.sums, room];
  const span = { from: origin, to: origin + sums.columns.length * sums.columnMs };
  const [left, right] = [em * 3.6, Math.max(em * 5, room.width - em * 1.5)];
  const x = scaleLinear([span.from, span.to], [left, right]).clamp(true);
  const rowHeight = Math.max(24, em * 1.6);
  const bands = bandsOf({ ...charted, span }, x, rowHeight, widthOf);
  const top = Math.max(
    0,
    ...bands.map(({ label }) => (label === null ? 0 : label.top + rowHeight - em * 0.4)),
  );
  const hasCapacity = sums.columns.some(({ capacity }) => capacity !== null);
  const measures = [ofRequests, ofAttempts, ...(hasCapacity ? [ofQueues] : [])];
  const pitch = Math.max(em * 2.7, (room.height - top - em * 1.5) / measures.length);
  const bottom = top + pitch * measures.length;
  const edgeOf = (column: number): number => Math.round(x(origin + column * sums.columnMs));
  return {
    em,
    left,
    right,
    top,
    bottom,
    height: bottom + em * 1.5,
    x,
    bands,
    timeTicks: timeTicksOf(span, origin, x, Math.max(2, (right - left) / (em * 7))),
    plots: measures.map((measure, place) =>
      plotOf(measure, sums, { edgeOf, em, top: top + place * pitch, bottom: top + (place + 1) * pitch }),
    ),
  };
}
