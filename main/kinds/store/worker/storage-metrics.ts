/** Metrics of the log, the snapshots and the last start, for `/metrics`. */
import { gauge, type Metric } from "../../../worker/http/metrics.ts";
import type { NodeStorage } from "../../../worker/node-storage.ts";

export function storageMetrics({ store, recoveryMs }: NodeStorage): Metric[] {
  const { log, snapshots } = store;
  const newest = snapshots.list()[0];
  const age = newest === undefined ? [] : [{ value: Math.max(0, Date.now() - newest.at) / 1000 }];
  return [
    gauge("lightcone_log_bytes", "Size of the transaction log.", log.bytes),
    gauge("lightcone_log_transactions", "Transactions that can be read.", log.count),
    gauge("lightcone_log_first_position", "First transaction that can be read.", log.first),
    gauge("lightcone_log_last_position", "Newest transaction.", log.last),
    gauge(
      "lightcone_log_durable_position",
      "Newest transaction that survives the loss of power.",
      log.durable,
    ),
    gauge("lightcone_snapshots", "Snapshots that are kept.", snapshots.list().length),
    gauge("lightcone_snapshot_age_seconds", "Time since the newest snapshot.", age),
    gauge("lightcone_recovery_seconds", "Time from the start until the data was loaded.", recoveryMs / 1000),
  ];
}
