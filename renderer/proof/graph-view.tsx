/** Draws the lanes, arrows and transaction bars of a list of steps. Each is laid over the rows of the grid that it spans. */
import { useId } from "react";
import type { Segment } from "./graph.ts";
import { laneStyle, type Layout, percentAt } from "./layout.ts";
import styles from "./graph.module.css";

export function GraphView(props: { readonly segments: readonly Segment[]; readonly layout: Layout }) {
  const { segments, layout } = props;
  return (
    <>
      <svg className={styles["lanes"]} aria-hidden>
        {layout.lanes.map((lane, x) => (
          <line key={lane} x1={percentAt(layout, x)} x2={percentAt(layout, x)} y2="100%" />
        ))}
      </svg>
      {segments.map((segment) => (
        <SegmentView
          key={`${segment.kind} ${segment.fromRow} ${segment.toRow}`}
          segment={segment}
          layout={layout}
        />
      ))}
    </>
  );
}

function SegmentView({ segment, layout }: { readonly segment: Segment; readonly layout: Layout }) {
  const { kind, fromRow, toRow, fromX, toX, viaX, lane, endsAtDot = false, runsOn = false } = segment;
  const marker = useId();
  const x = (position: number) => percentAt(layout, position);
  const head = { x2: x(toX), markerEnd: `url(#${marker})` };
  const isLevel = fromRow === toRow;
  const gridRow = `${fromRow + 1} / span ${Math.max(1, toRow - fromRow)}`;
  return (
    <svg
      className={styles["segment"]}
      data-segment={kind}
      style={{ ...laneStyle(layout, lane), gridRow }}
      aria-hidden
    >
      <marker id={marker} orient="auto" markerUnits="userSpaceOnUse" overflow="visible">
        {/* The head stops short of the dot at the end of the line. */}
        {kind === "arrow" && <path d={`M${endsAtDot ? -7 : -1} 0l-7 -3v6z`} />}
        {runsOn && <path d="M0 -5h12v-4l11 9l-11 9v-4h-12z" stroke="none" />}
        {(kind === "lost message" || kind === "lost response") && <path d="M-4 -4l8 8M4 -4l-8 8" />}
      </marker>
      {viaX === undefined ? (
        <line x1={x(fromX)} y2={isLevel ? 0 : "100%"} {...head} />
      ) : (
        <>
          {/* It crosses lanes only in its first and last row, which have no other dots. */}
          <line x1={x(fromX)} x2={x(viaX)} y2="1em" />
          <line x1={x(viaX)} x2={x(viaX)} y1="2em" y2="100%" style={{ transform: "translateY(-1em)" }} />
          <svg y="100%" style={{ overflow: "visible" }}>
            <line x1={x(viaX)} y1="-1em" {...head} />
          </svg>
        </>
      )}
    </svg>
  );
}
