/**
 * The workloads, by the name after `--workload` and in a scenario's `load`.
 *
 * A workload's `type` chooses the data type, and with it the messages. It runs on every kind of node that has this
 * type, also in `lightcone maelstrom test` and in the window. Responses may differ by kind: the store's ids are
 * strings, and `names` translates its `mint`.
 *
 * Operations with new names also need a `DataType`, its messages in shared/kinds/program/protocols/all.ts, and whether
 * they read or write in shared/checks/functions.ts and shared/checks/evidence/touches.ts.
 */
import type { ModelName } from "../checks/model-table.ts";
import { gCounter, pnCounter } from "./counters.ts";
import { echo } from "./echo.ts";
import { kafka } from "./kafka.ts";
import { linKv } from "./lin-kv.ts";
import { broadcast, gSet } from "./sets.ts";
import { txnListAppend, txnRwRegister } from "./transactions.ts";
import type { Workload } from "./types.ts";
import { uniqueIds } from "./unique-ids.ts";

export const workloads = {
  echo,
  "unique-ids": uniqueIds,
  broadcast,
  "g-set": gSet,
  "g-counter": gCounter,
  "pn-counter": pnCounter,
  "lin-kv": linKv,
  "txn-list-append": txnListAppend,
  "txn-rw-register": txnRwRegister,
  kafka,
} satisfies Record<string, Workload>;

export type WorkloadName = keyof typeof workloads;
export const workloadNames = Object.keys(workloads) as [WorkloadName, ...WorkloadName[]];

const byOtherModel: Partial<Record<ModelName, Workload>> = {
  set: gSet,
  "set-full": gSet,
  "list-append": txnListAppend,
};

/** The workload whose operations a model judges, and whose final reads it needs. Most models judge keys. */
export const workloadOfModel = (model: ModelName): Workload =>
  Object.values(workloads).find((workload) => workload.model === model) ?? byOtherModel[model] ?? linKv;
