/**
 * The one place where scenarios meet the kinds of node. A kind may add to the format of the files, and to the way in
 * which they are checked, played and judged (../scenario/dialect.ts). The store, programs and real servers do. ../scenario/needs.ts
 * keeps their additions from other kinds.
 */
import type { History } from "../checks/types.ts";
import { idleWatch, type KindWatch } from "../scenario/run/kind-watch.ts";
import { programKind } from "./program/settings.ts";
import { isSystemKind } from "./system/kind.ts";
import type { Dialect } from "../scenario/dialect.ts";
import { programDialect } from "./program/scenario/dialect.ts";
import type { RunRecord } from "../scenario/run.types.ts";
import type { Scenario } from "../scenario/schema.ts";
import { storeDialect } from "./store/scenario/dialect.ts";
import { systemDialect } from "./system/scenario/dialect.ts";

export {
  describeStoreAction as describeKindAction,
  describeStoreCondition as describeKindCondition,
  describeStoreOptions as describeKindOptions,
} from "./store/scenario/describe.ts";
export { storeJudges as kindJudges } from "./store/scenario/expectations/judges.ts";
export { storeFormat as kindFormat } from "./store/scenario/format.ts";
export type {
  StoreAnswer as KindAnswer,
  StoreOptions as KindOptions,
  StoreRequest as KindRequest,
} from "./store/scenario/requests.ts";
import { type Client, dataClient } from "../scenario/workload/client.ts";
import { historiesOf } from "../scenario/workload/history.ts";

export const dialectOf = ({ kind = "store" }: Pick<RunRecord, "kind">): Dialect => {
  if (kind === "store") return storeDialect;
  if (kind === programKind) return programDialect;
  return isSystemKind(kind) ? systemDialect : {};
};

export const watchOf = (cluster: Scenario["cluster"]): KindWatch =>
  dialectOf(cluster).watch?.(cluster) ?? idleWatch;

export const clientOf = (cluster: Pick<Scenario["cluster"], "kind" | "settings" | "system">): Client =>
  dialectOf(cluster).client?.(cluster) ?? dataClient;

/** All operations of the clients of a run. Of real servers, those on keys, or else those of the next type. */
export const runHistory = (record: RunRecord): History => historiesOf(record, clientOf(record))[0]?.[1] ?? [];
