/** The chart of requests and the whole history. They share one axis of time, so they zoom and pan together. */
import { type KeyboardEvent, type Ref, useCallback, useMemo, useRef, useState } from "react";
import { msText } from "../../shared/report/timing.ts";
import type { Bar, Course, ReportRequests, Timing } from "../../shared/report/types.ts";
import { sumRequests } from "../../shared/trace/impact/sums.ts";
import { barOf, requestsOfCourse } from "../../shared/report/requests.ts";
import { RequestsChart } from "../requests/chart.tsx";
import { Button } from "../base/ui/button.tsx";
import { useTokens } from "../timeline/paint/use-tokens.ts";
import { edge, extentOf, paintBars, type Plot, rowHeightOf, xOf } from "./paint.ts";
import { type Move, PlotCanvas } from "./plot-canvas.tsx";
import styles from "./report.module.css";
import { moved, rowsOf, type Span, spanOf } from "./span.ts";
import { Section, TimingTables } from "./tables.tsx";
import { keysOf } from "../base/keys.ts";

/** Red and orange belong to errors. */
const tones = ["node-1", "node-3", "node-4", "node-6", "node-7"] as const;

function useColours({ bars }: Course): ReadonlyMap<string, string> {
  const { nodes } = useTokens();
  return useMemo(() => {
    const functions = [...new Set(bars.filter((bar) => bar[3] === "ok").map((bar) => bar[4]))];
    return new Map(functions.slice(0, tones.length).map((f, index) => [f, nodes[tones[index]!]]));
  }, [bars, nodes]);
}

interface CourseProps {
  readonly course: Course;
  readonly timing: Timing;
  readonly recorded: ReportRequests | undefined;
}

export function CourseView({ course, timing, recorded }: CourseProps) {
  const requests = useMemo(() => recorded ?? requestsOfCourse(course), [recorded, course]);
  const [tokens, colours] = [useTokens(), useColours(course)];
  const whole = useMemo(() => spanOf(course.bars, recorded?.all), [course, recorded]);
  const [span, setSpan] = useState(whole);
  const onMove = useCallback((move: Move) => setSpan((before) => moved(before, whole, move)), [whole]);
  const shown = useMemo(() => ({ tokens, course, span, colours }), [tokens, course, span, colours]);
  const [place, setPlace] = useState(-1);
  const history = useRef<HTMLDivElement>(null);
  const charted = useMemo(() => {
    if (requests === null) return null;
    const [from, to] = span;
    const inView = requests.all.filter(({ at }) => from <= at && at <= to);
    return {
      span: { from, to },
      sums: sumRequests(inView, { origin: 0, lengthMs: to - from }),
      faults: requests.faults,
    };
  }, [requests, span]);
  const showAround = (from: number, to: number, factor: number) =>
    setSpan(moved([from, to > from ? to : from + (whole[1] - whole[0]) / 500], whole, { factor }));
  return (
    <>
      {(charted !== null || timing.errors.length > 0) && (
        <Section title={charted === null ? "Errors" : "Requests"}>
          {charted !== null && (
            <div className={styles["requests"]}>
              <RequestsChart
                charted={charted}
                cursor={course.bars[place]?.[1] ?? null}
                hint={
                  span[1] - span[0] < (whole[1] - whole[0]) * 0.999
                    ? "This is a part of the history. Click beside the requests to show all."
                    : "Click a request to see it in the history."
                }
                onRequest={(request) => {
                  setPlace(barOf(course, request));
                  showAround(request.at, request.endedAt ?? request.at, 5);
                  history.current!.focus({ preventScroll: true });
                  history.current!.scrollIntoView({ block: "end" });
                }}
                onFault={({ from, to }) => showAround(from, to ?? whole[1], 1.5)}
                onMoment={() => setSpan(whole)}
              />
            </div>
          )}
          {course.unit === "virtual ms" && (
            <p className={styles["note"]}>The run is simulated, so its latencies are a model.</p>
          )}
          <TimingTables timing={timing} />
        </Section>
      )}
      <Section title={course.of === "operations" ? "The whole history" : "The whole run"}>
        <Legend course={course} colours={colours} />
        <Bars ref={history} {...{ shown, whole, onMove, place, setPlace }} onShow={setSpan} />
      </Section>
    </>
  );
}

function Legend({ course, colours }: Pick<Plot, "course" | "colours">) {
  const has = (outcome: Bar[3]) => course.bars.some((bar) => bar[3] === outcome);
  const entries = [
    ...[...colours].map(([f, colour]) => ["■", f, colour]),
    ...(course.bars.some((bar) => bar[3] === "ok" && !colours.has(bar[4]))
      ? [["■", "others", "var(--lc-text-3)"]]
      : []),
    ...(has("fail") ? [["■", course.of === "events" ? "lost" : "failed", "var(--lc-danger)"]] : []),
    ...(has("unknown") ? [["■", "outcome unknown", "var(--lc-warning)"]] : []),
  ];
  return (
    <ul className={styles["legend"]}>
      {entries.map(([sign, name, color], index) => (
        <li key={index}>
          <b style={{ color }} aria-hidden>
            {sign}
          </b>{" "}
          {name}
        </li>
      ))}
      {course.unit === "virtual ms" && <li>Times are virtual.</li>}
      {course.unit === "order" && (
        <li>The history has no times, so it is drawn by the order of its lines.</li>
      )}
    </ul>
  );
}

interface BarsProps {
  readonly ref: Ref<HTMLDivElement>;
  /** Of the selected bar, or -1. */
  readonly place: number;
  readonly setPlace: (place: number) => void;
  readonly shown: Pick<Plot, "tokens" | "course" | "span" | "colours">;
  readonly whole: Span;
  readonly onMove: (move: Move) => void;
  readonly onShow: (span: Span) => void;
}

const keyMoves: Readonly<Record<string, Move>> = {
  w: { factor: 0.5 },
  s: { factor: 2 },
  a: { shift: -0.25 },
  d: { shift: 0.25 },
};
const keySteps: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };
/** How far beside a bar the pointer may be, in pixels. */
const reach = 5;

function Bars({ ref, place, setPlace, shown, whole, onMove, onShow }: BarsProps) {
  const { course, span } = shown;
  const { bars, proof, leftOut, of } = course;
  const rows = useMemo(() => rowsOf(course), [course]);
  const selected = bars[place];
  const paint = useCallback((plot: Plot) => paintBars(plot, rows, selected), [rows, selected]);
  const onPoint = (x: number, y: number, width: number) => {
    const [row, scale] = [Math.floor((y - edge.top) / rowHeightOf(rows)), xOf({ span, width })];
    let [nearest, least] = [place, reach];
    for (const [index, bar] of bars.entries()) {
      if (rows.ofLane[bar[0]] !== row) continue;
      const [left, right] = extentOf(scale, bar);
      const distance = Math.max(0, left - x, x - right);
      if (distance <= least) [nearest, least] = [index, distance];
    }
    setPlace(nearest);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const [move] = keysOf(event).flatMap((key) => keyMoves[key.toLowerCase()] ?? []);
    const step = keySteps[event.key];
    if (event.ctrlKey || event.metaKey || event.altKey || (move ?? step) === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    if (move !== undefined) return onMove(move);
    const next = selected === undefined ? bars.findIndex(([, from]) => from >= span[0]) : place + step!;
    const from = bars[next]?.[1];
    if (from === undefined) return;
    setPlace(next);
    if (from < span[0] || from > span[1]) onMove({ shift: (from - span[0]) / (span[1] - span[0]) - 0.5 });
  };
  return (
    // It takes the focus, so that the keys work after a click on the bars.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions, jsx-a11y/prefer-tag-over-role
    <div ref={ref} role="group" aria-label={`All ${of}`} tabIndex={-1} onKeyDown={onKeyDown}>
      <div className={styles["tools"]}>
        <Button onClick={() => onMove({ factor: 0.4 })}>Zoom in</Button>
        <Button onClick={() => onMove({ factor: 2.5 })}>Zoom out</Button>
        <Button onClick={() => onShow(whole)}>Show all</Button>
        {proof.length > 0 && (
          <Button onClick={() => onShow(spanOf(proof.map((each) => bars[each]!)))}>Show the proof</Button>
        )}
        <span>Drag to pan, and Ctrl+wheel to zoom. Keys: W, A, S, D; ← and → select.</span>
      </div>
      <PlotCanvas
        label={`${bars.length} ${of} on ${course.lanes.length} lanes`}
        height={edge.top + edge.bottom + rows.names.length * rowHeightOf(rows)}
        shown={shown}
        paint={paint}
        onMove={onMove}
        onPoint={onPoint}
      />
      <output className={styles["selected"]}>
        {selected === undefined
          ? `Point at a bar to read it.${proof.length > 0 ? " The bars of the proof are outlined." : ""}`
          : describe(selected, course)}
      </output>
      {leftOut > 0 && (
        <p>{`This page has no room for ${leftOut} more ${of}. They are included in the tables, but not in the plots.`}</p>
      )}
    </div>
  );
}

function describe([lane, from, to, , , words, where]: Bar, { lanes, unit, of }: Course): string {
  const took = to === null ? ", never ended" : of === "events" ? "" : `, took ${msText(to - from)}`;
  const who = `${of === "events" ? "" : "Process "}${lanes[lane]}${where === "" ? "" : ` (${where})`}`;
  return `${who}${unit === "order" ? "" : `, at ${from >= 1 ? Number(from.toFixed(3)) : from} ms${took}`}: ${words}`;
}
