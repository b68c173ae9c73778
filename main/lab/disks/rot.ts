/** Simulates bit rot: flips one bit in some stored values of a node, in the part of its log that a start reads. */
import { LabError } from "../../../shared/contract/errors.ts";
import type { RecordView } from "../../../shared/contract/storage.ts";
import { rowsTable } from "../../../shared/node/define-node.ts";
import type { PlannedDamage } from "./file-damage.ts";
import { planRecordDamage, type RecordsOf, withRecords } from "./log-records.ts";
import { readStorage, type NodeStorageLocation } from "./storage-files.ts";

interface RecordLocation extends RecordsOf {
  readonly offset: number;
}

/** Changes nothing yet. Throws LabError when the node stores fewer such values. */
export function planRot(location: NodeStorageLocation, count: number): PlannedDamage[] {
  const left = liveValues(location);
  if (left.length < count) {
    throw new LabError(
      "wrong_state",
      `${location.owner.node} stores fewer than ${count} values that could rot.`,
    );
  }
  const chosen: PlannedDamage[] = [];
  for (; chosen.length < count;) {
    const [{ offset, ...of }] = left.splice(Math.floor(Math.random() * left.length), 1) as [RecordLocation];
    chosen.push(planRecordDamage(of, offset));
  }
  return chosen;
}

/**
 * The places of the newest value of each key. Values that a snapshot holds are left out, because no start reads them
 * from the log. So is the last transaction, because damage at the very end cannot be told from an interrupted write.
 */
function liveValues(location: NodeStorageLocation): RecordLocation[] {
  const { dataDir, isRunning } = location;
  const { log } = readStorage(location);
  const values = new Map<string, RecordLocation>();
  for (const { file } of log.segments) {
    const of = { dataDir, isRunning, file };
    withRecords(of, null, (records) => {
      for (const record of records) {
        if (record.position <= log.replayFrom || !isValue(record)) continue;
        if (record.type === "delete" || record.position === log.last) values.delete(record.key);
        else values.set(record.key, { ...of, offset: record.offset });
      }
    });
  }
  // Two keys of one transaction may be in one row of a table: flipping the same bit twice would repair it.
  return [...new Map([...values.values()].map((one) => [`${one.file} ${one.offset}`, one])).values()];
}

/** A value of the store, or a row of a kind that `defineNode` has made. */
const isValue = ({ module, table, problem }: RecordView) =>
  (module === "kv" ? table === "keys" : table === rowsTable) && problem === null;
