import { HardDrive } from "lucide-react";
import { selectEvent, useLab } from "../base/store.ts";
import { EmptyState } from "../base/ui/empty-state.tsx";
import { useSteadyModel } from "../base/use-steady-model.ts";
import { shownNodes } from "../base/nodes.ts";
import { sentenceOf } from "../../shared/trace/words/sentences.ts";
import { elapsed } from "../base/format.ts";
import { diskFaultsOf } from "../../shared/pictures/cluster/node-faults.ts";
import { NodeDiscs } from "./node-discs.tsx";
import styles from "./storage.module.css";
import { useChosenNode } from "./use-chosen-node.ts";
import { standingFaults } from "../../shared/trace/faults/in-force.ts";
import { storageEvents } from "../../shared/trace/faults/storage-events.ts";
import { DiskEventsSource } from "./slide-source.ts";

/** For a recorded session: what the trace says about a node's disk, up to the time cursor. */
export function RecordedStorage() {
  const model = useSteadyModel(250);
  const eventLog = useLab((state) => state.eventLog);
  const cursor = useLab((state) => state.cursor);
  const nodes = shownNodes(model).map(({ node }) => node);
  const [node, choose] = useChosenNode(nodes);
  if (node === null)
    return (
      <EmptyState icon={HardDrive} title="What was recorded of the nodes’ disks appears here">
        No node had started by this moment of the recording.
      </EmptyState>
    );
  const events = storageEvents(eventLog, node, cursor);
  const faults = diskFaultsOf(standingFaults(eventLog, cursor)).get(node) ?? [];
  return (
    <div className={styles["panel"]}>
      <div className={styles["bar"]}>
        <NodeDiscs nodes={nodes} node={node} onChoose={choose} />
        <span className={styles["source"]}>
          The files were not recorded, so the log itself cannot be shown. These disk events were recorded:
        </span>
      </div>
      <DiskEventsSource node={node} />
      {faults.length > 0 && <p className={styles["notice"]}>In force at this moment: {faults.join("; ")}.</p>}
      <ul className={styles["reports"]} aria-label={`What was recorded of the disk of ${node}`}>
        {events.map((event) => (
          <li key={event.id}>
            <button type="button" onClick={() => selectEvent(event.id)}>
              <span className={styles["hint"]}>{elapsed(event.at - eventLog.first, 1)}</span>{" "}
              {sentenceOf(event, eventLog)}
            </button>
          </li>
        ))}
      </ul>
      {events.length === 0 && <p className={styles["hint"]}>Nothing by this moment of the recording.</p>}
    </div>
  );
}
