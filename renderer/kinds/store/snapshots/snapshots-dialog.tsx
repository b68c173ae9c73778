import { Camera } from "lucide-react";
import { type ReactNode, useEffect } from "react";
import { epochOfSnapshot, isRestoring, type SnapshotSummary } from "../../../../shared/contract/snapshots.ts";
import { listed } from "../../../../shared/text/listed.ts";
import { cutsIn } from "../../../../shared/kinds/store/trace/cuts.ts";
import { closeOverlay, labStore, useLab } from "../../../base/store.ts";
import { Button } from "../../../base/ui/button.tsx";
import { cx } from "../../../base/ui/cx.ts";
import { Dialog } from "../../../base/ui/dialog.tsx";
import { EmptyState } from "../../../base/ui/empty-state.tsx";
import { bytesText, dateText, plural } from "../../../base/format.ts";
import { useRefusal } from "../../../base/joined.ts";
import styles from "./snapshots.module.css";
import { collect, refresh, remove, restoreFrom, take, useSnapshots, verify } from "./snapshots.ts";

/** The snapshots of the running cluster, and the collected ones of any cluster. */
export function SnapshotsDialog(): ReactNode {
  const { list, isBusy, message, isError, restore } = useSnapshots();
  const run = useLab((state) => state.run);
  useEffect(() => void refresh(), []);
  const refusal = useRefusal("snapshot.take");
  const undo = isBusy ? null : (restore?.undo ?? null);
  return (
    <Dialog
      title="Cluster snapshots"
      size="large"
      onClose={closeOverlay}
      actions={
        <>
          <output className={cx(styles["message"], isError && styles["problem"])}>
            {message || refusal}
          </output>
          {isRestoring(restore) && (
            <Button onClick={() => void run("snapshot.cancel", {})}>Cancel the restore</Button>
          )}
          {undo !== null && <Button onClick={() => void restoreFrom(undo)}>Undo the restore…</Button>}
          <Button
            variant="primary"
            icon={Camera}
            disabled={isBusy}
            problem={refusal}
            onClick={() => void take()}
          >
            Take a snapshot
          </Button>
        </>
      }
    >
      {list?.length === 0 ? (
        <EmptyState icon={Camera} title="No snapshots yet">
          A snapshot saves the data of all nodes while they serve. Each node records its state at a different
          moment, so the cut is a bent line on the timeline. Slow motion makes the bend easy to see.
        </EmptyState>
      ) : (
        <ul>
          {list?.map((snapshot) => (
            <Item key={snapshot.id} snapshot={snapshot} isBusy={isBusy} />
          ))}
        </ul>
      )}
    </Dialog>
  );
}

function Item({
  snapshot,
  isBusy,
}: {
  readonly snapshot: SnapshotSummary;
  readonly isBusy: boolean;
}): ReactNode {
  const { id, at, note, nodes, absent, bytes, problem, folder } = snapshot;
  const facts = [
    ...(at === null ? [] : [dateText(at), plural(nodes.length, "part"), bytesText(bytes)]),
    absent.length > 0 && `without ${listed(absent)}`,
    folder !== undefined && "collected",
    note,
  ];
  const refusals = { restore: useRefusal("snapshot.restore"), delete: useRefusal("snapshot.delete") };
  const isUsable = !isBusy && problem === null;
  return (
    <li className={styles["item"]} aria-label={`Snapshot ${id}`}>
      <div className={styles["text"]}>
        <strong>{id}</strong>
        <p>{facts.filter(Boolean).join(" · ")}</p>
        {problem !== null && <p className={styles["problem"]}>{problem}</p>}
      </div>
      <ShowCut snapshot={snapshot} />
      <Button disabled={isBusy} onClick={() => void verify(id)}>
        Verify
      </Button>
      <Button disabled={!isUsable} onClick={() => void collect(id)}>
        Collect
      </Button>
      <Button disabled={!isUsable} problem={refusals.restore} onClick={() => void restoreFrom(id)}>
        Restore…
      </Button>
      <Button disabled={isBusy} problem={refusals.delete} onClick={() => void remove(snapshot)}>
        Delete…
      </Button>
    </li>
  );
}

function ShowCut({ snapshot: { id, at, nodes } }: { readonly snapshot: SnapshotSummary }): ReactNode {
  const eventLog = useLab((state) => state.eventLog);
  useLab((state) => state.eventLogVersion);
  const cut = cutsIn(eventLog).get(epochOfSnapshot(id));
  const times = nodes.flatMap((node) => cut?.get(node)?.at ?? []);
  // A snapshot of an earlier cluster may have the same epoch.
  if (times.length === 0 || at === null || at < eventLog.first) return null;
  const show = (): void => {
    const [from, to] = [Math.min(...times), Math.max(...times)];
    const margin = Math.max(1, (to - from) / 2);
    closeOverlay();
    labStore.getState().showSpan(from - margin, to + margin);
  };
  return <Button onClick={show}>Show the cut</Button>;
}
