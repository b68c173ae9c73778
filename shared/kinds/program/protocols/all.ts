/** How each workload is spoken in Maelstrom's protocol. Workloads of one data type share their messages. */
import { type WorkloadName, workloadNames, workloads } from "../../../workloads/all.ts";
import type { DataType } from "../../../workloads/types.ts";
import type { Protocol } from "../types.ts";
import { kafka } from "./kafka.ts";
import { linKv } from "./lin-kv.ts";
import { broadcast, counter, echo, gSet, uniqueIds } from "./plain.ts";
import { txnListAppend, txnRwRegister } from "./transactions.ts";

const byType: Readonly<Record<Exclude<DataType, "own">, Protocol>> = {
  echo,
  ids: uniqueIds,
  set: gSet,
  counter,
  keys: linKv,
  lists: txnListAppend,
  registers: txnRwRegister,
  logs: kafka,
};

/** Broadcast is a set with messages of its own. */
export const protocols = Object.fromEntries(
  workloadNames.map((name) => [
    name,
    name === "broadcast" ? broadcast : byType[workloads[name].type as keyof typeof byType],
  ]),
) as Readonly<Record<WorkloadName, Protocol>>;
