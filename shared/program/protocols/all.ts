/** The ten workloads, by the name after `--workload`. */
import { checkModel } from "../../checks/check-model.ts";
import type { WorkloadName } from "../settings.ts";
import type { Workload } from "../types.ts";
import { gCounter, pnCounter } from "./counters.ts";
import { echo } from "./echo.ts";
import { kafka } from "./kafka.ts";
import { linKv } from "./lin-kv.ts";
import type { Definition } from "./plain.ts";
import { broadcast, gSet } from "./sets.ts";
import { txnListAppend, txnRwRegister } from "./transactions.ts";
import { uniqueIds } from "./unique-ids.ts";

const workloads: Readonly<Record<WorkloadName, Definition>> = {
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
};

export const workloadNamed = (name: WorkloadName): Workload => ({
  ...workloads[name],
  check: (history, consistency, limits) => checkModel(name, history, limits, { consistency }),
});
