/** How each workload is spoken in Maelstrom's protocol. */
import type { WorkloadName } from "../../../workloads/all.ts";
import type { Protocol } from "../types.ts";
import { kafka } from "./kafka.ts";
import { linKv } from "./lin-kv.ts";
import { broadcast, counter, echo, gSet, uniqueIds } from "./plain.ts";
import { txnListAppend, txnRwRegister } from "./transactions.ts";

export const protocols: Readonly<Record<WorkloadName, Protocol>> = {
  echo,
  "unique-ids": uniqueIds,
  broadcast,
  "g-set": gSet,
  "g-counter": counter,
  "pn-counter": counter,
  "lin-kv": linKv,
  "txn-list-append": txnListAppend,
  "txn-rw-register": txnRwRegister,
  kafka,
};
