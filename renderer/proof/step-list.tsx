/** A proof as a list of steps, with time running down: lanes and arrows at the left, and the whole text beside them. */
import { ChevronDown, ChevronRight } from "lucide-react";
import { type KeyboardEvent, useCallback, useMemo, useState } from "react";
import type { StepList } from "../../shared/explain/steps/types.ts";
import { describeFold, describeStretch } from "../../shared/explain/steps/words.ts";
import { useSize } from "../base/ui/use-size.ts";
import { graphOf } from "./graph.ts";
import { GraphView } from "./graph-view.tsx";
import { laneStyle, type Layout, layoutOf } from "./layout.ts";
import { decidingStep, isShown, rowsOf, type StretchRow } from "./rows.ts";
import styles from "./step-list.module.css";
import { StepView, type TimelineLink } from "./step-view.tsx";

export interface ListProps {
  readonly list: StepList;
  /** The lanes of the timeline, whose colours the list takes. */
  readonly nodes?: readonly string[];
  /** The id of the event that is selected in the timeline. */
  readonly selected?: number | null;
  readonly timelineLink?: TimelineLink | undefined;
}

interface Folds {
  readonly opened: ReadonlySet<string>;
  readonly toggle: (fold: string) => void;
}

export function StepListView(props: ListProps) {
  const [element, size] = useSize<HTMLDivElement>();
  return (
    <div ref={element} className={styles["list"]}>
      {size !== null && <SizedList {...props} width={Math.floor(size.width / size.em)} />}
    </div>
  );
}

function SizedList({ list, nodes, selected, timelineLink, width }: ListProps & { readonly width: number }) {
  const [opened, setOpened] = useState<ReadonlySet<string>>(new Set());
  const unfold = useCallback((fold: string) => setOpened((before) => new Set(before).add(fold)), []);
  const folds: Folds = { opened, toggle: (fold) => setOpened(opened.symmetricDifference(new Set([fold]))) };
  const rows = useMemo(() => rowsOf(list), [list]);
  const layout = useMemo(() => {
    const shown = rows.flatMap((row) => ("step" in row && isShown(row, opened) ? row.step : []));
    return layoutOf(list, shown, nodes, width);
  }, [list, rows, opened, nodes, width]);
  const graph = useMemo(() => graphOf(rows, layout.lanes, opened), [rows, layout, opened]);
  const first = rows.findIndex((row) => isShown(row, opened));
  return (
    <div style={layout.style} data-narrow={layout.isNarrow}>
      <Head layout={layout} />
      <div className={styles["rows"]} role="presentation" onKeyDown={moveFocus}>
        <ol aria-label="Steps">
          {rows.map((row, index) =>
            "opens" in row ? (
              <Stretch key={index} row={row} {...folds} />
            ) : (
              <StepView
                key={index}
                {...{ row, layout, unfold, timelineLink }}
                dot={graph.dots.get(index)}
                transaction={graph.transactions.get(index)}
                isHidden={!isShown(row, opened)}
                isSelected={selected != null && row.step.events.includes(selected)}
                isTabStop={index === first}
              />
            ),
          )}
        </ol>
        <GraphView segments={graph.segments} layout={layout} />
      </div>
      <Foot
        {...{ list, timelineLink }}
        {...folds}
        hasBars={graph.segments.some(({ kind }) => kind === "transaction")}
      />
    </div>
  );
}

/** Tab leads into the list and out of it. The arrow keys, Home and End go from row to row. */
function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const stops = [...event.currentTarget.querySelectorAll<HTMLElement>("li:not([hidden]) [data-stop]")];
  const now = stops.findIndex((stop) => stop.closest("li")!.contains(event.target as Node));
  const next = { ArrowDown: now + 1, ArrowUp: now - 1, Home: 0, End: stops.length - 1 }[event.key];
  if (next === undefined) return;
  // In the window, these keys would also move the timeline.
  event.stopPropagation();
  event.preventDefault();
  stops[next]?.focus();
}

/** Each row says the same to a screen reader. */
function Head({ layout }: { readonly layout: Layout }) {
  const { unit, lanes, laneNames, isNarrow, hasAnswers, stateColumns } = layout;
  return (
    <div className={styles["head"]} aria-hidden>
      <span className={styles["at"]}>{unit === "ms" ? "time" : unit}</span>
      <div className={styles["lanes"]} data-names={laneNames}>
        {lanes.map((lane) => (
          <b key={lane} style={laneStyle(layout, lane)}>
            {lane}
          </b>
        ))}
      </div>
      {!isNarrow && (
        <div className={styles["cells"]}>
          <span style={{ gridColumn: "span 2" }} />
          {hasAnswers && <small>response</small>}
          {stateColumns.map((lane) => (
            <small key={lane}>{lane ?? "the node"} is now</small>
          ))}
        </div>
      )}
    </div>
  );
}

function Stretch({ row: { opens, steps }, opened, toggle }: Folds & { readonly row: StretchRow }) {
  const Icon = opened.has(opens) ? ChevronDown : ChevronRight;
  return (
    <li className={styles["stretch"]}>
      <button type="button" data-stop aria-expanded={opened.has(opens)} onClick={() => toggle(opens)}>
        <Icon aria-hidden />
        {describeStretch(steps)}
      </button>
    </li>
  );
}

/** The folds whose steps lie all over the list. */
const scattered = [
  ["unrelated", "the other steps"],
  ["undelivered", "the messages that never arrived"],
] as const;

function Foot({
  list,
  timelineLink,
  opened,
  toggle,
  hasBars,
}: ListProps & Folds & { readonly hasBars: boolean }) {
  const { steps, omitted = {} } = list;
  // A stretch has a row of its own, unless the list had no room for it.
  const folds = [...(omitted.stretch ? ["stretch" as const] : []), ...scattered.map(([fold]) => fold)];
  const goal = decidingStep(list);
  return (
    <div className={styles["foot"]}>
      <p>
        {hasBars && "A bar is a transaction. "}
        {steps.some(({ details }) => details !== undefined) && "Click a step for its details. "}
        {folds.flatMap((fold) => (opened.has(fold) ? [] : (describeFold(list, fold) ?? []))).join(" ")}
      </p>
      {scattered
        .filter(([fold]) => steps.some((step) => step.fold === fold))
        .map(([fold, words]) => (
          <button key={fold} type="button" onClick={() => toggle(fold)}>
            {opened.has(fold) ? "Hide" : "Show"} {words}
          </button>
        ))}
      {goal !== undefined && timelineLink?.(goal, "Open in the timeline")}
    </div>
  );
}
