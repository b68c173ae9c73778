/** The rows of the outline as a tree. It is one stop of the Tab key, and the arrow keys choose its rows. */
import { ChevronRight } from "lucide-react";
import { type KeyboardEvent, memo, type MouseEvent, useMemo, useState } from "react";
import type { OutlineRow } from "../../shared/trace/outline/types.ts";
import { isRequest } from "../../shared/trace/clients/requests.ts";
import { type DemonstrationStep, momentOf } from "../../shared/trace/demonstration/steps.ts";
import { useListMoment } from "../actions/waiting.ts";
import { goToRow, useStepShown } from "../base/demonstration.ts";
import { compared } from "../base/compared.ts";
import { minutesText, plural } from "../base/format.ts";
import { useHasTimes } from "../base/session/imported.ts";
import { labStore, selectedEvent, selectedId, useLab } from "../base/store.ts";
import { chooseSubject, showRow } from "../base/subject.ts";
import { WholeNames } from "../base/ui/whole-names.tsx";
import { filters, findRow, type Line, lineAt, linesOf, type Unfolding } from "./lines.ts";
import { CheckDetails } from "./check-view.tsx";
import styles from "./outline.module.css";
import { RowDetails, RowExplanation } from "./row-details.tsx";
import { useScrolling } from "./use-scrolling.ts";
import { withBriefValues } from "../../shared/events/traced-value.ts";

interface Props {
  readonly rows: readonly OutlineRow[];
  /** Null unless the rows are those of a demonstration. */
  readonly steps: readonly DemonstrationStep[] | null;
  readonly unfolding: Unfolding;
  readonly setUnfolding: (unfolding: Unfolding) => void;
  readonly isBrief: boolean;
}

/** The index of the line that a key leads to. */
function goalOf(key: string, lines: readonly Line[], index: number): number | undefined {
  const last = lines.length - 1;
  return {
    ArrowUp: Math.max(0, index - 1),
    ArrowDown: Math.min(last, index + 1),
    PageUp: Math.max(0, index - 10),
    PageDown: Math.min(last, index + 10),
    Home: 0,
    End: last,
    ArrowLeft: lines.findIndex(({ id }) => id === (lines[index]!.parent ?? lines[index]!.id)),
    ArrowRight: lines[index + 1]?.parent === lines[index]!.id ? index + 1 : index,
  }[key];
}

/** While the present is followed, the latest request explains itself without a click, until the next fault. */
function useAnswered(rows: readonly OutlineRow[]): string | undefined {
  const isFollowing = useLab(
    ({ mode, subject, following }) => mode.kind === "live" && subject === null && following,
  );
  const latest = rows.findLast(({ kind }) => kind === "request" || kind === "fault");
  return isFollowing && latest?.kind === "request" && latest.status !== "pending" ? latest.id : undefined;
}

/** The id of the second row of a comparison, while its event is compared. */
function useCompared(): [string | null, (row: OutlineRow) => void] {
  const [row, setRow] = useState<OutlineRow | null>(null);
  const id = useLab((state) =>
    state.anchor !== null && row?.events.includes(selectedId(state) ?? 0) ? row.id : null,
  );
  return [id, setRow];
}

/** The number of each row that is a step, the row of the shown step, and what had not happened by then. */
function useNumbering(steps: Props["steps"]) {
  const numbers = useMemo(() => new Map(steps?.map(({ row, number }) => [row.id, number])), [steps]);
  const [shown, at] = [useStepShown(), useListMoment()];
  const isLater = (row: OutlineRow) => at !== null && momentOf(row) > at;
  return { numbers, current: steps?.[shown - 1]?.row.id ?? null, isLater };
}

export function OutlineTree({ rows, steps, unfolding, setUnfolding, isBrief }: Props) {
  const chosen = useLab(({ subject }) => subject?.row ?? null);
  const lines = useMemo(() => linesOf(rows, unfolding, chosen), [rows, unfolding, chosen]);
  const [focused, setFocused] = useState<string | null>(null);
  const [compared, setCompared] = useCompared();
  const lookedAt = useLab((state) => {
    const at = selectedEvent(state)?.at ?? state.cursor;
    return at === null ? null : lineAt(lines, at);
  });
  const { numbers, current, isLater } = useNumbering(steps);
  const hasGoneBack = useLab(({ step }) => step !== null);
  const tree = useScrolling(compared ?? chosen ?? (hasGoneBack ? current : null) ?? lookedAt);
  const stop = lines.find(({ id }) => id === (focused ?? chosen ?? current)) ?? lines.at(-1);
  // The steps of a demonstration stay one under the other, and none gives away what the class is asked.
  const answered = useAnswered(steps === null ? rows : []);
  const [choose, Details] = steps === null ? [chooseRow, RowDetails] : [goToRow, RowExplanation];
  const { opened, pages } = unfolding;

  const open = (id: string, isOpen: boolean) =>
    setUnfolding({ ...unfolding, opened: new Map(opened).set(id, isOpen) });
  const press = (line: Line, { shiftKey }: MouseEvent | KeyboardEvent) => {
    if ("earlier" in line)
      return setUnfolding({
        ...unfolding,
        pages: new Map(pages).set(line.id, (pages.get(line.id) ?? 1) + 1),
      });
    if (shiftKey) {
      setCompared(line.row);
      return compareRow(line.row, findRow(rows, chosen ?? ""));
    }
    // The first click on a request explains it, and leaves its choices in sight.
    if (line.isOpen !== undefined && (line.row.kind !== "request" || line.id === chosen))
      open(line.id, !line.isOpen);
    choose(line.row);
  };
  const onKey = (event: KeyboardEvent, index: number) => {
    const { key, target, currentTarget } = event;
    if (target !== currentTarget || event.ctrlKey || event.metaKey || event.altKey) return;
    // In a demonstration, these are the keys of a clicker.
    if (steps !== null && key.startsWith("Page")) return;
    const [line, goal] = [lines[index]!, goalOf(key, lines, index)];
    const isOpen = "row" in line ? line.isOpen : undefined;
    if (key === "Enter") press(line, event);
    else if (goal === undefined) return;
    else if (isOpen !== undefined && key === (isOpen ? "ArrowLeft" : "ArrowRight")) open(line.id, !isOpen);
    else {
      const next = lines[goal]!;
      (tree.current!.children[goal] as HTMLElement).focus();
      if ("row" in next && !event.shiftKey) choose(next.row);
    }
    event.preventDefault();
  };

  return (
    <div className={styles["scroller"]}>
      <div
        ref={tree}
        role="tree"
        aria-multiselectable={compared !== null}
        aria-label="Requests, faults and what followed"
      >
        {lines.map((line, index) => (
          <div
            key={line.id}
            role="treeitem"
            className={styles["line"]}
            tabIndex={line === stop ? 0 : -1}
            aria-level={line.level}
            aria-selected={line.id === chosen || line.id === compared}
            aria-current={line.id === current ? "step" : undefined}
            data-row={line.id}
            {...("row" in line && {
              "aria-expanded": line.isOpen,
              "data-kind": line.row.kind,
              "data-recovery": line.row.isRecovery,
              "data-status": line.row.status,
              "data-step": numbers.get(line.id),
              "data-later": isLater(line.row) || undefined,
            })}
            onFocus={() => setFocused(line.id)}
            onClick={(event) =>
              (event.target as Element).closest("button, [aria-selected=true] [data-details]") === null &&
              press(line, event)
            }
            onKeyDown={(event) => onKey(event, index)}
          >
            {"row" in line ? (
              <RowHead
                row={line.row}
                hasDetails={line.id === chosen && !isBrief}
                number={steps === null ? undefined : (numbers.get(line.id) ?? null)}
              />
            ) : (
              <div className={styles["earlier"]}>{plural(line.earlier, "more row")}…</div>
            )}
            {"row" in line &&
              line.id === (chosen ?? answered) &&
              (line.row.check !== undefined ? (
                <CheckDetails row={line.row} result={line.row.check} />
              ) : (
                !isBrief && <Details row={line.row} />
              ))}
          </div>
        ))}
      </div>
    </div>
  );
}

/** An outcome of more letters gets a line of its own. */
const besideTitleMax = 11;

interface HeadProps {
  readonly row: OutlineRow;
  readonly hasDetails: boolean;
  /** In a demonstration, it stands in place of the time. Null for a row that is not a step. */
  readonly number: number | null | undefined;
}

/** A row of the outline: its time, its title and its outcome. Long texts wrap, and very long values are shortened. */
const RowHead = memo(({ row, hasDetails, number }: HeadProps) => {
  const { at, title, impact, rows = [] } = row;
  const cost = hasDetails || number !== undefined ? null : (impact?.figure ?? null);
  const outcome = cost ?? row.outcome;
  return (
    <div className={styles["head"]}>
      {number !== undefined && <span className={styles["number"]}>{number} </span>}
      {useHasTimes() && number === undefined && (
        <span className={styles["time"]}>{minutesText(at - labStore.getState().eventLog.first)} </span>
      )}
      <span className={styles["words"]}>
        <span className={styles["title"]}>
          {rows.length > 0 && <ChevronRight aria-hidden />}
          <WholeNames text={withBriefValues(title)} />
        </span>{" "}
        {outcome !== undefined && (
          <span
            className={styles["outcome"]}
            data-long={outcome.length > besideTitleMax && row.check === undefined}
            data-failed={
              row.check?.verdict === "violated" ||
              (cost !== null && impact!.isBad) ||
              filters.failed(row) ||
              rows.some(filters.failed)
            }
          >
            <WholeNames text={withBriefValues(outcome)} />
          </span>
        )}
      </span>
    </div>
  );
});

/** A request that is under way is watched as it goes on. */
function chooseRow(row: OutlineRow): void {
  if (row.status !== "pending") return showRow(row);
  labStore.getState().showPresent();
  chooseSubject({ ...row.subject, span: null, row: row.id }, row.events);
}

/** A request is compared by its arrival, and not by its answer. */
function eventOf({ kind, events }: OutlineRow): number | undefined {
  const held = events.flatMap((id) => labStore.getState().eventLog.event(id) ?? []);
  return (held.find((event) => kind === "request" && isRequest(event)) ?? held[0])?.id;
}

/** Compares the row's event with the selected one, or else with that of the chosen row. They may be of different keys. */
function compareRow(row: OutlineRow, chosen: OutlineRow | undefined): void {
  const state = labStore.getState();
  const [anchor, id] = [state.anchor ?? selectedId(state) ?? (chosen && eventOf(chosen)), eventOf(row)];
  if (anchor === undefined || id === undefined) return chooseRow(row);
  const times = [row, chosen]
    .flatMap((each) => (each?.subject.span ? [each.subject.span.from, each.subject.span.to] : []))
    .concat(state.eventLog.event(anchor)?.at ?? []);
  const span = { from: Math.min(...times), to: Math.max(...times) };
  chooseSubject({ ...(chosen ?? row).subject, span, row: (chosen ?? row).id }, []);
  labStore.setState(compared(state.eventLog, anchor, id));
}
