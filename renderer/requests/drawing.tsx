/** Draws the chart of requests. All marks of one sort are one path, because there are thousands. */
import { memo } from "react";
import { nodeTone } from "../../shared/pictures/story/tones.ts";
import type { ChartRequest, RequestSums, Tally } from "../../shared/trace/impact/sums.ts";
import styles from "./chart.module.css";
import { type Layout, shareCaption, type Tick } from "./layout.ts";

interface DrawingProps {
  readonly layout: Layout;
  readonly sums: RequestSums;
}

/** So few marks are drawn larger. */
const fewMarks = 300;

type Frame = Pick<Layout, "em" | "left" | "right" | "bottom" | "bands" | "timeTicks">;

/** `top` is where the band of a fault without a label begins. */
function Bands({ layout, top: usualTop }: { readonly layout: Frame; readonly top: number }) {
  return layout.bands.map(({ left, right, label }, index) => {
    const top = label?.top ?? usualTop;
    return (
      <rect
        key={index}
        className={styles["band"]}
        x={left}
        y={top}
        width={right - left}
        height={layout.bottom - top}
      />
    );
  });
}

function ValueAxis({
  layout: { em, left, right },
  ticks,
}: {
  readonly layout: Frame;
  readonly ticks: readonly Tick[];
}) {
  return ticks.map(({ px, text }) => (
    <g key={text} transform={`translate(0 ${px})`}>
      <line x1={left} x2={right} />
      <text x={left - em * 0.6} dy="0.35em" textAnchor="end">
        {text}
      </text>
    </g>
  ));
}

function TimeAxis({ layout: { em, left, bottom, timeTicks } }: { readonly layout: Frame }) {
  return timeTicks.map(({ px, text }) => (
    <g key={px} transform={`translate(${px} ${bottom})`}>
      <line y1={-em * 0.5} />
      {/* Centred, the first label would reach the value axis. */}
      <text y={em * 1.1} textAnchor={px - left < em ? "start" : "middle"}>
        {text}
      </text>
    </g>
  ));
}

/** A dot for each success, and a cross for each failure. */
export function Marks(props: {
  readonly layout: Pick<Layout, "x" | "yOf" | "em">;
  readonly marks: readonly ChartRequest[];
}) {
  const [{ x, yOf, em }, { marks }] = [props.layout, props];
  const signs = (isOk: boolean, sign: string): string =>
    marks
      .map((mark) => (mark.isOk === isOk ? `M${x(mark.at).toFixed(1)} ${yOf(mark).toFixed(1)}${sign}` : ""))
      .join("");
  const arm = Math.round(em * (marks.length > fewMarks ? 0.18 : 0.28));
  return (
    <>
      <path className={styles["dots"]} strokeWidth={arm * 1.4} d={signs(true, "h.01")} />
      <path
        className={styles["crosses"]}
        data-failures
        d={signs(false, `m${-arm} ${-arm}l${2 * arm} ${2 * arm}m0 ${-2 * arm}l${-2 * arm} ${2 * arm}`)}
      />
    </>
  );
}

export const Drawing = memo(function Drawing({ layout, sums }: DrawingProps) {
  const { em, left, right, height, x, nodes, strips } = layout;
  const { origin, columnMs, tallies, marks } = sums;
  const stripHeight = Math.round(strips.pitch * 0.82);
  const topOf = (node: string): number => strips.top + nodes.indexOf(node) * strips.pitch;
  const edgeOf = (column: number): number => Math.round(x(origin + column * columnMs));
  // One failure among thousands must still be seen.
  const bar = ({ node, column }: Tally, share: number): string => {
    const [wide, high] = [
      Math.max(1, edgeOf(column + 1) - edgeOf(column) - 1),
      Math.max(2, share * stripHeight),
    ];
    return share === 0 ? "" : `M${edgeOf(column)} ${topOf(node) + stripHeight}h${wide}v${-high}h${-wide}z`;
  };
  return (
    <svg className={styles["drawing"]} width="100%" height={height} aria-hidden>
      <Bands layout={layout} top={strips.top} />
      {nodes.map((node) => (
        <g key={node} transform={`translate(0 ${topOf(node) + stripHeight / 2})`}>
          <line x1={left} x2={right} y1={stripHeight / 2} y2={stripHeight / 2} />
          <circle cx={em * 0.4} r={em * 0.36} fill={`var(--lc-${nodeTone(node, nodes)})`} />
          <text className={styles["node"]} x={em * 1.15} dy="0.35em">
            {node}
          </text>
        </g>
      ))}
      <path className={styles["asked"]} d={tallies.map((each) => bar(each, 1)).join("")} />
      <path
        className={styles["failed"]}
        d={tallies.map((each) => bar(each, each.failed / each.requests)).join("")}
      />
      <g textAnchor="end">
        <text className={styles["failed"]} x={right} y={strips.top - em * 0.5}>
          {shareCaption}
        </text>
        <text x={right} y={strips.bottom + em * 1.1}>
          latency
        </text>
        <ValueAxis layout={layout} ticks={layout.waitTicks} />
      </g>
      <TimeAxis layout={layout} />
      <Marks layout={layout} marks={marks} />
    </svg>
  );
});
