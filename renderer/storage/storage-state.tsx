import type { ComponentProps, ReactNode } from "react";
import { isCodeFile } from "../../shared/text/code-file.ts";
import type { DiskCopy, NodeStorage } from "../../shared/contract/storage.ts";
import { Button } from "../base/ui/button.tsx";
import { bytesText, dateText, plural } from "../base/format.ts";
import { useRefusal } from "../base/joined.ts";
import styles from "./storage.module.css";
import { clockText, describeKinds, fileName, snapshotLabels } from "./describe.ts";

function Part({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <section className={styles["part"]} aria-label={title}>
      <h3>{title}</h3>
      {children}
    </section>
  );
}

/** Everything about a node's storage except its log. */
export function StorageState(props: {
  readonly view: NodeStorage;
  readonly onCopy: () => void;
  readonly onPutBack: (copy: DiskCopy) => void;
}) {
  const { view } = props;
  return (
    <div className={styles["stateColumn"]}>
      <p>{describeKinds(view)}</p>
      <Snapshots view={view} />
      <Clock view={view} />
      <Copies {...props} />
      <Quarantine view={view} />
    </div>
  );
}

function Snapshots({ view }: { readonly view: NodeStorage }) {
  const { snapshots, kinds } = view;
  return (
    <Part title="Snapshots">
      {snapshots.length === 0 && (
        <p className={styles["hint"]}>
          None yet. {view.node} takes one when its log has grown by some megabytes. At startup, the node then
          replays only the records after the snapshot.
        </p>
      )}
      <ul className={styles["plain"]}>
        {snapshots.map(({ name, position, at, bytes, rows, problem }) => (
          <li key={name}>
            {problem === null ? (
              <>
                <b>at {position}</b>, {plural(rows, "row")}, {bytesText(bytes)}, {dateText(at)}
              </>
            ) : (
              <>
                <b>{name}</b> <span className={styles["problem"]}>{problem}</span>
              </>
            )}
          </li>
        ))}
      </ul>
      {kinds.snapshots === "memory" && <p className={styles["hint"]}>{snapshotLabels.memory.text}</p>}
    </Part>
  );
}

function Clock({ view }: { readonly view: NodeStorage }) {
  const { kind, file, value, problem } = view.clock;
  const where =
    kind === "memory"
      ? "in memory only: after a restart its timestamps repeat"
      : isCodeFile(kind)
        ? `in ${fileName(kind)}, with a copy in its database`
        : (file ?? "in its database");
  return (
    <Part title="Clock store">
      <p>
        {value === null ? "No clock is stored." : <code>{clockText(value)}</code>}{" "}
        <span className={styles["hint"]}>{where}</span>
      </p>
      {problem !== null && <p className={styles["problem"]}>{problem}</p>}
    </Part>
  );
}

function Copies({ view, onCopy, onPutBack }: ComponentProps<typeof StorageState>) {
  const refusal = useRefusal("disk.copy");
  return (
    <Part title="Backups of its data directory">
      {view.copies.length === 0 && (
        <p className={styles["hint"]}>
          No backups yet. Restoring a backup returns the node to its earlier data.
        </p>
      )}
      <ul className={styles["plain"]}>
        {view.copies.map((copy) => (
          <li key={copy.label} className={styles["copy"]}>
            <span>
              <b>{copy.label}</b>, {bytesText(copy.bytes)}, {dateText(copy.at)}
            </span>
            <Button onClick={() => onPutBack(copy)}>Restore</Button>
          </li>
        ))}
      </ul>
      <Button problem={refusal} onClick={onCopy}>
        Back up now
      </Button>
    </Part>
  );
}

function Quarantine({ view }: { readonly view: NodeStorage }) {
  return (
    <Part title="Set aside">
      {view.setAside.length === 0 && (
        <p className={styles["hint"]}>
          Nothing yet. Data that recovery truncates or replaces is kept, and listed here.
        </p>
      )}
      <ul className={styles["plain"]}>
        {view.setAside.map(({ file, bytes, at }) => (
          <li key={file}>
            <code>{file}</code>, {bytesText(bytes)}, {dateText(at)}
          </li>
        ))}
      </ul>
    </Part>
  );
}
