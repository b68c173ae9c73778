/**
 * The one place where scenarios meet the kinds of node. A kind may add to the format of the files, and to the way in
 * which they are checked, played and judged (./dialect.ts). The store, programs and real servers do. ./needs.ts
 * keeps their additions from other kinds.
 */
import type { History } from "../checks/types.ts";
import { programKind } from "../program/settings.ts";
import { isSystemKind } from "../system/kind.ts";
import type { Dialect, KindWatch } from "./dialect.ts";
import { programDialect } from "./program/dialect.ts";
import type { RunRecord } from "./run.types.ts";
import type { Scenario } from "./schema.ts";
import { storeDialect } from "./store/dialect.ts";
import { systemDialect } from "./system/dialect.ts";

export {
  describeStoreAction as describeKindAction,
  describeStoreCondition as describeKindCondition,
  describeStoreOptions as describeKindOptions,
} from "./store/describe.ts";
export { storeJudges as kindJudges } from "./store/expectations/judges.ts";
export { storeFormat as kindFormat } from "./store/format.ts";
export type {
  StoreAnswer as KindAnswer,
  StoreOptions as KindOptions,
  StoreRequest as KindRequest,
} from "./store/requests.ts";
import { type Client, dataClient } from "./workload/client.ts";
import { historiesOf } from "./workload/history.ts";

export const dialectOf = ({ kind = "store" }: Pick<RunRecord, "kind">): Dialect => {
  if (kind === "store") return storeDialect;
  if (kind === programKind) return programDialect;
  return isSystemKind(kind) ? systemDialect : {};
};

const idleWatch: KindWatch = {
  isReady: true,
  start() {},
  heeds: () => false,
  see() {},
  forget() {},
  missing: () => null,
};

export const watchOf = (cluster: Scenario["cluster"]): KindWatch =>
  dialectOf(cluster).watch?.(cluster) ?? idleWatch;

export const clientOf = (cluster: Pick<Scenario["cluster"], "kind" | "settings" | "system">): Client =>
  dialectOf(cluster).client?.(cluster) ?? dataClient;

/** All operations of the clients of a run. Of real servers, those on keys, or else those of the next type. */
export const runHistory = (record: RunRecord): History => historiesOf(record, clientOf(record))[0]?.[1] ?? [];
