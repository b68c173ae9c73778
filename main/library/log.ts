/** `lightcone/log`: a node's transaction log, its replay and its validation, and modules with their runtime. */

export {
  type CallContext,
  type Migration,
  type Module,
  ReducerError,
  type TableReader,
  type TableWriter,
} from "../../shared/node/tables/module.ts";
export { SchemaError } from "../../shared/node/tables/schema.ts";
export type { Committed, Mutation, Row } from "../../shared/node/tables/types.ts";
export { query, reducer } from "../../shared/kinds/store/tables/user/arguments.ts";
export { LogError } from "../storage/log/transaction-log.ts";
export type { Report } from "../cli/storage/report.ts";
export { type Log, type LogOptions, openLog, readLog, validate } from "../kinds/store/library/log.ts";
export { openRuntime, replay, type Runtime } from "../kinds/store/library/runtime.ts";
