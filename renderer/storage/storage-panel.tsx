import { HardDrive } from "lucide-react";
import { useState } from "react";
import type { NodeState } from "../../shared/contract/contract.ts";
import { diskEntries, openForm, powerCutItem } from "../actions/disk-commands.ts";
import { useRefusal } from "../base/joined.ts";
import { useLab } from "../base/store.ts";
import { EmptyState } from "../base/ui/empty-state.tsx";
import { Button } from "../base/ui/button.tsx";
import { Menu } from "../base/ui/menu.tsx";
import { Choice } from "../base/ui/toggle.tsx";
import { NodeDiscs } from "./node-discs.tsx";
import { NodeStorageView, type Side } from "./node-storage.tsx";
import { RecordedStorage } from "./recorded-storage.tsx";
import styles from "./storage.module.css";
import { useChosenNode } from "./use-chosen-node.ts";

/** The storage of a node, with ways to damage it. */
export function StoragePanel() {
  const isLive = useLab((state) => state.mode.kind === "live");
  return isLive ? <LiveStorage /> : <RecordedStorage />;
}

const sides = [
  { name: "data", label: "Data", about: "Its keys and its clock, after the chosen record and now." },
  { name: "record", label: "Record", about: "The fields of the chosen record, and ways to damage it." },
  { name: "files", label: "Files", about: "Its segments, snapshots and backups, and what was set aside." },
] as const;

function LiveStorage() {
  const nodes = useLab((state) => state.lab?.nodes);
  const session = useLab((state) => state.lab?.session.id ?? "");
  const ids = nodes?.map(({ id }) => id) ?? [];
  const [chosen, choose] = useChosenNode(ids);
  const [side, setSide] = useState<Side>("data");
  const node = nodes?.find(({ id }) => id === chosen);
  const refusal = useRefusal("node.storage", node?.id);
  if (node === undefined)
    return (
      <EmptyState icon={HardDrive} title="What a node keeps on its disk appears here">
        This view shows a node’s log records, its snapshots and its clock. Start a cluster from the menu above
        the timeline.
      </EmptyState>
    );
  return (
    <div className={styles["room"]}>
      <div className={styles["panel"]}>
        <div className={styles["bar"]}>
          <NodeDiscs nodes={ids} node={node.id} onChoose={choose} />
          <DiskButtons node={node} />
          <Choice label="Shown beside the log" options={sides} value={side} onChange={setSide} />
        </div>
        {refusal === null ? (
          <NodeStorageView key={`${session} ${node.id}`} node={node} side={side} onSide={setSide} />
        ) : (
          <EmptyState icon={HardDrive} title="The storage of this node cannot be shown">
            {refusal}
          </EmptyState>
        )}
      </div>
    </div>
  );
}

function DiskButtons({ node: { id, status, pid } }: { readonly node: NodeState }) {
  const refusal = useRefusal("node.restart", id);
  const { disabled, problem, run } = powerCutItem(id, status);
  return (
    <>
      <Button disabled={disabled} problem={problem} onClick={run}>
        Cut its power…
      </Button>
      <Button problem={refusal} onClick={() => openForm(id, "restart")}>
        {pid === null && refusal === null ? "Start and watch…" : "Restart and watch…"}
      </Button>
      <Menu entries={diskEntries(id, status)}>
        <Button>Disk faults</Button>
      </Menu>
    </>
  );
}
