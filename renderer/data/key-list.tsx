import { useMemo, useState } from "react";
import { isJoined } from "../../shared/trace/cluster.ts";
import type { SessionModel } from "../../shared/trace/state/model.ts";
import { naturalOrder } from "../../shared/trace/event-log.ts";
import { select, useLab } from "../base/store.ts";
import { cx } from "../base/ui/cx.ts";
import { Input } from "../base/ui/field.tsx";
import { agoText } from "../base/format.ts";
import styles from "./data.module.css";
import { showRead } from "./show-read.ts";
import { useSubject } from "../base/subject.ts";

/** Most rows that are drawn. The filter finds the others. */
const rowsMax = 200;

const operationNames = { put: "write", get: "read", delete: "delete" } as const;

/** All keys that were written or read so far, with the last operation and a sign for concurrent versions. */
export function KeyList(props: { readonly model: SessionModel; readonly isLive: boolean }) {
  const { model, isLive } = props;
  const [filter, setFilter] = useState("");
  const selected = useSubject().key;
  const isPartial = useLab(({ eventLog }) => isJoined(eventLog));
  const count = model.keys.size;
  const names = useMemo(
    () => [...model.keys.keys()].filter((key) => key.includes(filter)).sort(naturalOrder),
    // The map of the model is a new object whenever it changes.
    [model.keys, filter],
  );
  return (
    <section className={styles["keys"]} aria-label="List of keys">
      <div className={styles["keysHead"]}>
        <h3>{count === 1 ? "1 key" : `${count} keys`}</h3>
        <Input
          type="search"
          aria-label="Find a key"
          placeholder="Find a key"
          value={filter}
          onChange={(event) => setFilter(event.target.value)}
          onKeyDown={(event) => {
            if (event.key === "Enter" && filter !== "") select({ kind: "key", key: filter });
          }}
        />
      </div>
      {isPartial && (
        <p className={styles["hint"]}>Only keys that were used since the lab joined are listed.</p>
      )}
      {names.length === 0 && filter !== "" && (
        <p className={styles["hint"]}>No key contains “{filter}”. Enter shows where it would be stored.</p>
      )}
      <ul>
        {names.slice(0, rowsMax).map((key) => {
          const { op, at } = model.keys.get(key)!;
          const conflict = model.conflicts.get(key);
          return (
            <li key={key}>
              <button
                type="button"
                className={cx(styles["key"], selected === key && styles["selected"])}
                aria-pressed={selected === key}
                onClick={() => select({ kind: "key", key })}
                onDoubleClick={() => {
                  if (isLive) showRead(key);
                }}
              >
                <code>{key}</code>
                {conflict && (
                  <span className={styles["conflict"]}>{Math.max(2, conflict.dots.length)} siblings</span>
                )}
                <span className={styles["last"]}>
                  {op === "found"
                    ? "no request recorded"
                    : `${operationNames[op]} ${agoText(model.at - at)} ago`}
                </span>
              </button>
            </li>
          );
        })}
      </ul>
      {names.length > rowsMax && (
        <p className={styles["hint"]}>
          {names.length - rowsMax} more: narrow them down with the field above.
        </p>
      )}
    </section>
  );
}
