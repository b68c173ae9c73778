import { useState } from "react";
import type { NodeState } from "../../shared/contract/contract.ts";
import type { RowName } from "../../shared/contract/log-contents.ts";
import type { FileDamage, NodeStorage } from "../../shared/contract/storage.ts";
import { copyDisk, putBack } from "../actions/disk-commands.ts";
import { confirm } from "../base/ask.ts";
import { useRefusal } from "../base/joined.ts";
import { labStore } from "../base/store.ts";
import { EmptyState } from "../base/ui/empty-state.tsx";
import { ScrollPart } from "../base/ui/scroll-part.tsx";
import { questionOf } from "./breaking.ts";
import { DataTable } from "./data-table.tsx";
import { idOf } from "./describe.ts";
import { Headline } from "./headline.tsx";
import { LogColumn } from "./log-column.tsx";
import { LogDrawing } from "./log-drawing.tsx";
import { Notices } from "./notices.tsx";
import { RecordDetails } from "./record-details.tsx";
import { DiskEventsSource } from "./slide-source.ts";
import { StorageState } from "./storage-state.tsx";
import styles from "./storage.module.css";
import { StoredClock } from "./stored-clock.tsx";
import { useOnlyKey } from "./use-key-records.ts";
import { useRecords } from "./use-records.ts";
import { useReplay } from "./use-replay.ts";
import { useStorage, type Watched } from "./use-storage.ts";
import { useFollowed } from "./values.tsx";

/** What stands beside the log. */
export type Side = "data" | "record" | "files";

interface Props {
  readonly node: NodeState;
  readonly side: Side;
  readonly onSide: (side: Side) => void;
}

/** The storage of one node of the live lab. Another node needs a new instance (`key`). */
export function NodeStorageView(props: Props) {
  const { view, error, refresh } = useStorage(props.node.id, props.node.status);
  if (view === null) return <Notices node={props.node} view={null} error={error} onUndone={refresh} />;
  return <Contents {...props} view={view} error={error} refresh={refresh} />;
}

const inMemory =
  "There is no file to read or to break. To create one, restart the node with its log in SQLite or in files.";

async function breakFile(node: NodeState, damage: FileDamage): Promise<void> {
  const question = questionOf(node.id, damage, node.pid !== null);
  if (question === null || (await confirm(question)))
    await labStore.getState().run("disk.damage", { node: node.id, damage });
}

function Contents({
  node,
  side,
  onSide,
  view,
  error,
  refresh,
}: Props & Watched & { readonly view: NodeStorage }) {
  const obstacle = useRefusal("node.records") ?? (view.kinds.log === "memory" ? inMemory : null);
  const isReadable = obstacle === null;
  const followed = useFollowed();
  const records = useRecords(view, isReadable, useOnlyKey(({ isOn }) => isOn) ? followed.row : null);
  const { chosen, choose, pager } = records;
  const page = records.shown.page.records;
  const [othersAfter, setOthersAfter] = useState<RowName>();
  const replay = useReplay(
    { view, records: records.listed, position: chosen?.position, subject: followed.row, othersAfter },
    isReadable,
  );
  const reread = (): void => {
    refresh();
    void pager.reload();
  };
  return (
    <>
      <Headline view={view} status={node.status} />
      <Notices {...{ node, view, error }} onUndone={reread} />
      {side === "files" && (
        <LogDrawing
          view={view}
          records={page}
          chosen={chosen && idOf(chosen)}
          onPlace={(file, offset) => {
            useOnlyKey.setState({ isOn: false });
            void pager.at(file, offset);
          }}
          onRecord={choose}
        />
      )}
      {!isReadable && <DiskEventsSource node={node.id} />}
      <div className={styles["columns"]}>
        {isReadable ? (
          <LogColumn
            {...{ view, records, followed }}
            replayed={replay.replayed}
            onFields={() => onSide("record")}
          />
        ) : (
          <EmptyState title="Its records cannot be shown">{obstacle}</EmptyState>
        )}
        <ScrollPart className={styles["side"]} label="Beside the log">
          {side === "data" && isReadable && (
            <DataTable {...replay} {...{ chosen, followed }} onOthers={setOthersAfter} />
          )}
          {side === "data" && <StoredClock view={view} chosen={chosen} />}
          {side === "record" && chosen === null && (
            <EmptyState title="Choose a record">
              Its fields appear here. Break it, restart the node, and watch how it recovers.
            </EmptyState>
          )}
          {side === "record" && chosen !== null && (
            <RecordDetails
              key={idOf(chosen)}
              view={view}
              record={chosen}
              records={page}
              onBreak={(damage) => void breakFile(node, damage).then(reread)}
            />
          )}
          {side === "files" && (
            <StorageState
              view={view}
              onCopy={() => void copyDisk(node.id).then(refresh)}
              onPutBack={({ label }) => void putBack(node.id, label).then(refresh)}
            />
          )}
        </ScrollPart>
      </div>
    </>
  );
}
