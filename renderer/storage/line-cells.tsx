/** The four cells of a line of the log: its position, what it says, where that came from, and the node's clock entry. */
import { ChevronRight } from "lucide-react";
import type { StoredValue } from "../../shared/contract/log-contents.ts";
import type { NodeStorage, RecordView } from "../../shared/contract/storage.ts";
import { bytesText, plural } from "../base/format.ts";
import { useLab } from "../base/store.ts";
import { sourceInStep } from "../base/stored-writes.ts";
import { Aloud } from "../base/ui/aloud.tsx";
import { describeState } from "./describe.ts";
import { isTable } from "./geometry.ts";
import type { FoldLine } from "./lines.ts";
import styles from "./log.module.css";
import { bookkeepingTexts, changeText, foldText, rangeText, sourceText } from "./record-words.ts";
import { Chip, type Followed } from "./values.tsx";

/** In a file, a damaged record does not tell its position. */
function placeText(view: NodeStorage, { position, ordinal, type }: RecordView): string {
  if (type === "damaged" && !isTable(view)) return `> ${position}`;
  return ordinal === 0 ? `${position}` : `${position}·${ordinal + 1}`;
}

export function RecordCells(props: {
  readonly view: NodeStorage;
  readonly record: RecordView;
  readonly before: readonly StoredValue[];
  readonly followed: Followed;
}) {
  const { view, record, before, followed } = props;
  const change = record.meaning?.kind === "data" ? record.meaning : null;
  const known = useLab(({ eventLog }) => sourceInStep(eventLog, view.node, record));
  const [what, source] =
    change === null ? bookkeepingTexts(record) : [changeText(change), known ?? sourceText(change, before)];
  return (
    <>
      <span className={styles["number"]}>{placeText(view, record)}</span>{" "}
      <span className={styles["what"]} title={what}>
        <Chip tone={change && followed.toneOf(change, change.values)}>{what}</Chip>
      </span>{" "}
      <span className={styles["source"]} title={source}>
        {source}
      </span>{" "}
      <span className={styles["number"]}>
        {record.clock[view.node]}
        <Aloud>{`, ${describeState(view, record)}`}</Aloud>
      </span>
    </>
  );
}

export function FoldCells({
  node,
  line: { records, snapshot },
}: {
  readonly node: string;
  readonly line: FoldLine;
}) {
  const range =
    snapshot === undefined
      ? rangeText(Math.max(1, records[0]!.position), records.at(-1)!.position)
      : rangeText(1, snapshot.position);
  return (
    <>
      <span className={styles["number"]}>{range}</span>{" "}
      <span className={styles["folded"]}>
        {records.length > 0 && <ChevronRight aria-hidden />}
        {snapshot === undefined ? foldText(records) : <b>Snapshot</b>}
      </span>{" "}
      {snapshot !== undefined && (
        <>
          <span className={styles["source"]}>
            {plural(snapshot.rows, "row")}, {bytesText(snapshot.bytes)}
          </span>{" "}
          <span className={styles["number"]}>{snapshot.clock?.[node]}</span>
        </>
      )}
    </>
  );
}
