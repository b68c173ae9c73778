/** The throughput chart: requests, attempts and queue length over time. The pointer and the arrow keys read its columns. */
import { type KeyboardEvent, memo, type MouseEvent, useMemo, useState } from "react";
import type { TimeMs } from "../../shared/ids.ts";
import { capacityCaveat } from "../../shared/overload/capacity.ts";
import { counted } from "../../shared/text/phrases.ts";
import type { ChartFault, ThroughputSums } from "../../shared/trace/impact/sums.ts";
import { useSize } from "../base/ui/use-size.ts";
import { useTokens } from "../timeline/paint/use-tokens.ts";
import { measureIn } from "../timeline/story/shapes.tsx";
import styles from "./chart.module.css";
import { describeCount, describeThroughput } from "./describe.ts";
import { Bands, TimeAxis, ValueAxis } from "./drawing.tsx";
import { FaultLabels, MoreFaults } from "./fault-labels.tsx";
import type { Charted } from "./layout.ts";
import { layOutThroughput, type ThroughputLayout } from "./throughput-layout.ts";

interface Props {
  readonly charted: Charted;
  readonly throughput: ThroughputSums;
  readonly cursor: TimeMs | null;
  readonly onFault: (fault: ChartFault) => void;
  readonly onMoment: (at: TimeMs) => void;
}

const Plots = memo(function Plots({ layout }: { readonly layout: ThroughputLayout }) {
  const { em, left, right, top, height, plots } = layout;
  return (
    <svg className={styles["drawing"]} width="100%" height={height} aria-hidden>
      <Bands layout={layout} top={top} />
      {plots.map(({ title, titleY, bars, ticks, capacity }) => (
        <g key={title}>
          <ValueAxis layout={layout} ticks={ticks} />
          {bars.map(({ tone, path }) => (
            <path key={tone} className={styles[tone]} d={path} />
          ))}
          <text className={styles["node"]} x={left} y={titleY}>
            {title}
          </text>
          <text x={right} y={titleY} textAnchor="end">
            {bars
              .filter(({ name }) => name !== "")
              .map(({ name, tone }) => (
                <tspan key={name} dx={em}>
                  <tspan className={styles[tone]}>■</tspan> {name}
                </tspan>
              ))}
          </text>
          {capacity !== null && (
            <>
              <path className={styles["capacity"]} d={capacity.path} />
              <text className={styles["capacityLabel"]} x={capacity.x} y={capacity.y}>
                {capacity.text}
              </text>
            </>
          )}
        </g>
      ))}
      <TimeAxis layout={layout} />
    </svg>
  );
});

const steps: Partial<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowRight: 1,
  PageUp: -10,
  PageDown: 10,
  Home: -Infinity,
  End: Infinity,
};

export function ThroughputChart({ charted, throughput, cursor, onFault, onMoment }: Props) {
  const [{ sums, span }, { columns, columnMs }] = [charted, throughput];
  const [[room, size], tokens] = [useSize<HTMLDivElement>(), useTokens()];
  const layout = useMemo(() => {
    const measure = measureIn(tokens);
    return (
      size &&
      layOutThroughput(charted, throughput, size, (text) => measure(text, { size: size.em, weight: 600 }))
    );
  }, [charted, throughput, size, tokens]);
  const [pointed, point] = useState<number | null>(null);
  const within = (column: number): number => Math.max(0, Math.min(columns.length - 1, column));
  const middleOf = (column: number): TimeMs => Math.min(span.to, sums.origin + (column + 0.5) * columnMs);
  const columnUnder = ({ clientX, currentTarget }: MouseEvent): number =>
    within(
      Math.floor(
        (layout!.x.invert(clientX - currentTarget.getBoundingClientRect().left) - sums.origin) / columnMs,
      ),
    );
  const onKeyDown = (event: KeyboardEvent): void => {
    const [step, opens] = [steps[event.key], event.key === "Enter" && pointed !== null];
    if (event.ctrlKey || event.metaKey || event.altKey || (step === undefined && !opens)) return;
    event.preventDefault();
    event.stopPropagation();
    if (opens) onMoment(middleOf(pointed!));
    else point(within((pointed ?? -1) + step!));
  };
  const attempts = columns.reduce((sum, { requests, retries }) => sum + requests + retries, 0);
  const caveat = columns.some(({ capacity }) => capacity !== null) ? ` ${capacityCaveat}` : "";
  const rejected = columns.reduce((sum, column) => sum + column.rejected, 0);
  const rejections =
    rejected === 0
      ? ""
      : ` Full queues rejected ${counted(rejected, "attempt")}; those from outside the lab are not plotted.`;
  const reading =
    pointed === null
      ? `${describeCount(sums)}, in ${counted(attempts, "attempt")}.${rejections}${caveat}`
      : describeThroughput(charted, throughput, within(pointed));
  const faults = { bands: layout?.bands ?? [], origin: sums.origin, onFault };
  const lineAt = (at: TimeMs) => ({
    left: layout!.x(at),
    top: layout!.top,
    height: layout!.bottom - layout!.top,
  });
  return (
    <div className={styles["chart"]}>
      <div ref={room} className={styles["room"]}>
        {layout !== null && (
          <div
            className={styles["plot"]}
            // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role
            role="slider"
            tabIndex={0}
            aria-label="Throughput chart. Arrow keys select a time, and Enter moves the cursor there"
            aria-valuemin={0}
            aria-valuemax={columns.length}
            aria-valuenow={(pointed ?? -1) + 1}
            aria-valuetext={reading}
            onPointerMove={(event) => point(columnUnder(event))}
            onPointerLeave={() => point(null)}
            onBlur={() => point(null)}
            onClick={(event) => onMoment(middleOf(columnUnder(event)))}
            onKeyDown={onKeyDown}
          >
            <Plots layout={layout} />
            {pointed !== null && <div className={styles["pointer"]} style={lineAt(middleOf(pointed))} />}
            {cursor !== null && <div className={styles["cursor"]} data-cursor style={lineAt(cursor)} />}
          </div>
        )}
        <FaultLabels {...faults} />
      </div>
      <p className={styles["reading"]}>{reading}</p>
      <MoreFaults {...faults} />
    </div>
  );
}
