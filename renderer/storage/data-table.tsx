import { useEffect, useRef } from "react";
import { isSameRow, type ReplayedRow, type RowName } from "../../shared/contract/log-contents.ts";
import type { RecordView } from "../../shared/contract/storage.ts";
import { plural } from "../base/format.ts";
import { Link } from "../base/ui/event-parts.tsx";
import { ScrollPart } from "../base/ui/scroll-part.tsx";
import { TableHead } from "../base/ui/table-head.tsx";
import styles from "./log.module.css";
import { rowText, valueText } from "./record-words.ts";
import type { Replay } from "./use-replay.ts";
import { Chip, type Followed } from "./values.tsx";

interface Props extends Replay {
  readonly chosen: RecordView | null;
  readonly followed: Followed;
  /** Lists the other keys after this one, or none of them. */
  readonly onOthers: (after: RowName | undefined) => void;
}

/** The node's data after the chosen record, beside its data now. */
export function DataTable({ replayed, status, chosen, followed, onOthers }: Props) {
  const changedRow = useRef<HTMLTableRowElement>(null);
  const position = replayed?.position;
  useEffect(() => {
    if (chosen?.position === position) changedRow.current?.scrollIntoView({ block: "nearest" });
  }, [chosen, position]);
  if (replayed === null) return <p className={styles["quiet"]}>{status}</p>;
  const { rows, others, otherCount, hasMore, last } = replayed.log;
  const isChanged = (row: RowName) => chosen?.meaning?.kind === "data" && isSameRow(row, chosen.meaning);
  const end = replayed.isToEnd && status === null ? "now" : `after record ${last}`;
  return (
    <ScrollPart label="Its data" className={styles["data"]}>
      <table data-chosen={position !== undefined}>
        <TableHead
          titles={["Its data", ...(position === undefined ? [] : [`after record ${position}`]), end]}
        />
        <tbody>
          {[...rows, ...others].map((row) => (
            <tr
              key={`${row.scope}\n${row.key}`}
              ref={isChanged(row) ? changedRow : null}
              data-changed={isChanged(row)}
            >
              <th scope="row">{rowText(row)}</th>
              {position !== undefined && <Cell row={row} values={row.atPosition} followed={followed} />}
              <Cell row={row} values={row.atEnd} followed={followed} />
            </tr>
          ))}
        </tbody>
      </table>
      <p className={styles["links"]}>
        {rows.length + otherCount === 0 && "The keys that it stores will appear here."}
        {otherCount > 0 && (
          <Link onClick={() => onOthers(others.length > 0 ? undefined : { key: "", scope: "" })}>
            {others.length > 0 ? "Hide" : "Show"} {plural(otherCount, "other key")}
          </Link>
        )}
        {hasMore && (
          <Link onClick={() => onOthers({ key: others.at(-1)!.key, scope: others.at(-1)!.scope })}>
            Next keys
          </Link>
        )}
        {status}
      </p>
    </ScrollPart>
  );
}

function Cell({
  row,
  values,
  followed,
}: {
  readonly row: RowName;
  readonly values: ReplayedRow["atEnd"];
  readonly followed: Followed;
}) {
  if (values === null || values.length === 0)
    return (
      <td
        className={styles["quiet"]}
        title={values === null ? "A damaged or dropped record may have changed this value." : undefined}
      >
        <Chip tone={null}>{values === null ? "not known" : "none"}</Chip>
      </td>
    );
  return (
    <td>
      {values.map((value) => (
        <div key={value.version} title={valueText(value)}>
          <Chip tone={followed.toneOf(row, [value])}>{valueText(value)}</Chip>
        </div>
      ))}
    </td>
  );
}
