import { type CSSProperties, useLayoutEffect, useState } from "react";
import type { NodeStorage } from "../../shared/contract/storage.ts";
import { holdingsOf } from "../../shared/trace/search/subjects.ts";
import { labStore, useLab } from "../base/store.ts";
import { useSize } from "../base/ui/use-size.ts";
import { flushedTo, idOf } from "./describe.ts";
import { FoldCells, RecordCells } from "./line-cells.tsx";
import { type FoldLine, type Line, linesOf, restartLineId } from "./lines.ts";
import { logCopyOf } from "./log-copy.ts";
import styles from "./log.module.css";
import { restartsIn, wasReplayed } from "./restarts.ts";
import { focusAmong, useLogSource } from "./slide-source.ts";
import { chosenRestart } from "./subject.ts";
import { elementOf, useListKeys } from "./use-list-keys.ts";
import type { Records } from "./use-records.ts";
import type { Replayed } from "./use-replay.ts";
import type { Followed } from "./values.tsx";

interface ListProps {
  readonly view: NodeStorage;
  readonly records: Records;
  readonly replayed: Replayed | null;
  readonly followed: Followed;
}

const takesFocus = (line: Line) =>
  line.kind === "record" || (line.kind === "fold" && line.records.length > 0);

/** `selected`: the id of the chosen restart's event. */
function useRestarts(view: NodeStorage) {
  const selected = useLab((state) => chosenRestart(state, view.node)?.id);
  useLab(({ eventLog }) => holdingsOf(eventLog).length);
  return { restarts: restartsIn(labStore.getState().eventLog, view, selected), selected };
}

/** A page of records. One line can be reached with Tab, and the others with the arrow keys. */
export function RecordList({ view, records, replayed, followed }: ListProps) {
  const { shown, listed, chosen, choose, ofKey } = records;
  const [list, size] = useSize<HTMLUListElement>();
  const [toggled, setToggled] = useState<ReadonlyMap<string, boolean>>(new Map());
  const { restarts, selected } = useRestarts(view);
  // All records of a key are in sight, also those that a snapshot covers.
  const folds = ofKey === null ? toggled : new Map([["snapshot", true], ...toggled]);
  const lines = linesOf(view, listed, chosen, folds, restarts);
  // The chosen restart stays in sight until the user chooses a record.
  const wantedRule = records.isUsersChoice
    ? undefined
    : lines.find(({ id }) => selected !== undefined && id === restartLineId(selected))?.id;
  const isReplayed = (line: Line) =>
    line.kind === "rule"
      ? line.about === "replayed"
      : line.kind === "record"
        ? wasReplayed(restarts, line.record)
        : line.snapshot === undefined && wasReplayed(restarts, line.records[0]!);
  const stops = lines.filter(takesFocus);
  const onKeyDown = useListKeys(list, view, records, stops);
  const reached = chosen !== null && listed.includes(chosen) ? idOf(chosen) : stops.at(-1)?.id;
  const [{ follows }, hasChosen] = [shown, chosen !== null];
  const newest = follows ? listed.at(-1) : undefined;

  useLayoutEffect(() => {
    if (size === null || reached === undefined) return;
    const rule = wantedRule && elementOf(list.current, wantedRule);
    if (rule) list.current!.scrollTo({ top: rule.offsetTop - size.height * 0.55 });
    else if (newest !== undefined) list.current?.scrollTo({ top: list.current.scrollHeight });
    else if (hasChosen) elementOf(list.current, reached)?.scrollIntoView({ block: "nearest" });
  }, [list, size, newest, hasChosen, reached, wantedRule]);

  useLogSource(view.node, () =>
    logCopyOf({
      view,
      lines,
      chosen,
      isReplayed,
      followed,
      replayed,
      eventLog: labStore.getState().eventLog,
      keyCount: ofKey && (ofKey.count ?? listed.length),
      focus: focusAmong(list.current, lines, wantedRule ?? (chosen && idOf(chosen))),
    }),
  );

  function toggle(fold: FoldLine) {
    if (fold.records.some((record) => record === chosen)) choose(null);
    records.pager.stay();
    setToggled(new Map(toggled).set(fold.id, !fold.isOpen));
  }

  const stop = (line: Line) => ({
    "data-item": true,
    "data-line": line.id,
    className: styles["line"],
    tabIndex: line.id === reached ? 0 : -1,
    onKeyDown: (stroke: Parameters<typeof onKeyDown>[0]) => onKeyDown(stroke, line),
  });
  return (
    <ul
      ref={list}
      data-keeps-focus
      className={styles["list"]}
      style={{ "--lc-digits": String(view.log.last).length } as CSSProperties}
    >
      {lines.map((line) => (
        <li key={line.id} className={isReplayed(line) ? styles["replayed"] : undefined}>
          {line.kind === "rule" ? (
            <p
              className={styles["rule"]}
              data-line={line.id}
              data-about={line.about}
              data-loud={
                line.about === "restart" || (line.about === "flushed" && flushedTo(view) !== view.log.last)
              }
            >
              {line.text}
            </p>
          ) : line.kind === "record" ? (
            <button
              type="button"
              {...stop(line)}
              data-record={
                line.record.problem === null ? (line.record.meaning?.kind ?? "bookkeeping") : "damaged"
              }
              aria-pressed={line.record === chosen}
              onClick={() => choose(line.record)}
            >
              <RecordCells
                view={view}
                record={line.record}
                before={replayed?.before.get(line.id) ?? []}
                followed={followed}
              />
            </button>
          ) : takesFocus(line) ? (
            <button type="button" {...stop(line)} aria-expanded={line.isOpen} onClick={() => toggle(line)}>
              <FoldCells node={view.node} line={line} />
            </button>
          ) : (
            <p className={styles["line"]} data-line={line.id}>
              <FoldCells node={view.node} line={line} />
            </p>
          )}
        </li>
      ))}
    </ul>
  );
}
