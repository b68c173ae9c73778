import { max } from "d3-array";
import { scaleLinear } from "d3-scale";
import { area, line, stack } from "d3-shape";
import type { ReactNode } from "react";
import styles from "./statistics.module.css";
import { type Size, useSize } from "../base/ui/use-size.ts";
import { behindText } from "../base/session/past.ts";
import { type LabStore, useLab } from "../base/store.ts";

interface Frame {
  /** The description for screen readers. */
  readonly label: string;
  readonly unit: string;
}

interface Row {
  readonly at: number;
}

type Scale = (value: number) => number;

function endLabel(state: LabStore): string {
  if (state.cursor !== null) return "cursor";
  if (state.mode.kind !== "live") return "end";
  const behind = behindText(state);
  return behind === null ? "now" : `${behind} ago`;
}

/** The room of a chart, with grid lines and the age of its beginning. `top` is its largest value. */
function Chart(
  props: Frame & {
    readonly seconds: number;
    readonly top: number;
    readonly children: (x: Scale, y: Scale, size: Size) => ReactNode;
  },
) {
  const [box, size] = useSize<HTMLElement>();
  const { width, height, em } = size ?? { width: 0, height: 0, em: 13 };
  const end = useLab(endLabel);
  const left = em * 3.8;
  const x = scaleLinear([0, Math.max(1, props.seconds)], [left, width]);
  const y = scaleLinear([0, props.top || 1], [height - em * 1.5, em * 0.6]).nice(3);
  return (
    <figure ref={box} className={styles["chart"]} aria-label={props.label}>
      {width > left * 1.5 && height > em * 3 && (
        <svg width={width} height={height} aria-hidden>
          <g className={styles["axes"]} fontSize={em * 0.82}>
            {y.ticks(3).map((value) => (
              <g key={value} transform={`translate(0,${y(value)})`}>
                <line x1={left} x2={width} />
                <text x={left - em * 0.4} dy="0.32em" textAnchor="end">{`${value}${props.unit}`}</text>
              </g>
            ))}
            <text x={left} y={height - em * 0.1}>
              −{props.seconds} s
            </text>
            <text x={width} y={height - em * 0.1} textAnchor="end">
              {end}
            </text>
          </g>
          {props.children(x, y, { width, height, em })}
        </svg>
      )}
    </figure>
  );
}

/** A chart with one bar for each second. The parts of a bar are stacked in a fixed order. */
export function StackChart<Name extends string>(
  props: Frame & {
    readonly series: readonly Name[];
    readonly rows: readonly (Row & Readonly<Record<Name, number>>)[];
  },
) {
  const { rows, series } = props;
  const total = max(rows, (row) => series.reduce((sum, name) => sum + row[name], 0)) ?? 0;
  const layers = stack<Row & Readonly<Record<Name, number>>, Name>()
    .keys(series)
    .value((row, name) => row[name])([...rows]);
  return (
    <Chart {...props} seconds={rows.length} top={total}>
      {(x, y) =>
        layers.map((layer) => (
          <g key={layer.key} className={styles[layer.key]} fill={`var(--lc-${layer.key})`}>
            {layer.map(([low, high], index) => (
              <rect
                key={rows[index]!.at}
                x={x(index) + 1}
                width={Math.max(1, x(index + 1) - x(index) - 2)}
                y={y(high)}
                height={Math.max(0, y(low) - y(high))}
              />
            ))}
          </g>
        ))
      }
    </Chart>
  );
}

/**
 * The median as a line, and the 95th percentile as a dashed line over a shaded area. Seconds without answers are gaps.
 */
export function LineChart(
  props: Frame & {
    readonly rows: readonly (Row & { readonly low: number | null; readonly high: number | null })[];
  },
) {
  const { rows } = props;
  type Point = (typeof rows)[number];
  const last = rows.at(-1);
  const curves = (x: Scale, y: Scale, { width, em }: Size) => {
    const middle = (_: Point, index: number) => x(index + 0.5);
    const at = (end: "low" | "high") => (row: Point) => y(row[end]!);
    const curve = (end: "low" | "high") => line(middle, at(end)).defined((row) => row[end] !== null);
    const under = area(middle, at("low"), at("high")).defined((row) => row.low !== null && row.high !== null);
    return (
      <>
        <path className={styles["between"]} d={under(rows) ?? ""} />
        <path className={styles["high"]} d={curve("high")(rows) ?? ""} />
        <path className={styles["low"]} d={curve("low")(rows) ?? ""} />
        {last?.high != null && (
          <g className={styles["ends"]} fontSize={em * 0.82}>
            <text x={width - 2} y={y(last.high) - em * 0.4} textAnchor="end">
              p95
            </text>
          </g>
        )}
      </>
    );
  };
  return (
    <Chart {...props} seconds={rows.length} top={max(rows, (row) => row.high ?? 0) ?? 0}>
      {curves}
    </Chart>
  );
}
