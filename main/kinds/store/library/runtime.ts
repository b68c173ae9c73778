/** The runtime of `lightcone/log`: a node's own tables and their reducers, without the node. */
import { type Module, ReducerError, type TableReader } from "../../../../shared/node/tables/module.ts";
import { Replay } from "../../../../shared/node/tables/replay.ts";
import { Schema, SchemaError } from "../../../../shared/node/tables/schema.ts";
import { Tables } from "../../../../shared/node/tables/tables.ts";
import type { Committed, Row } from "../../../../shared/node/tables/types.ts";
import { type QueryOutcome, runQuery } from "../../../../shared/kinds/store/tables/query.ts";
import { Runtime as Reducers } from "../../../../shared/kinds/store/tables/runtime.ts";
import { TableView } from "../../../../shared/kinds/store/tables/table-access.ts";
import { guardedModule } from "../../../../shared/kinds/store/tables/user/guarded.ts";
import { LogError } from "../../../storage/log/transaction-log.ts";
import { FolderLog, type LogOptions, owner } from "./log.ts";
import { versionsFor } from "./whole-log.ts";

/** Modules with their tables. A refused call throws ReducerError, and changes nothing. */
export interface Runtime {
  /** Runs a reducer and returns its result, after its changes are in the log. */
  call(module: string, reducer: string, args?: Row): Row;
  query(module: string, query: string, args?: Row): Row;
  close(): void;
}

const origin = { file: "this program", digest: "" };

const guarded = (module: Module): Module =>
  guardedModule({ origin, definition: module, placeOf: () => null });

/**
 * Opens the log in a folder as `openLog` does, and replays it into the tables of these modules. Rows of older versions
 * are migrated. Throws SchemaError for rows that the modules cannot read.
 */
export function openRuntime(folder: string, modules: readonly Module[], options: LogOptions = {}): Runtime {
  const all = modules.map(guarded);
  const [schema, reducers] = [new Schema(all), new Reducers(all)];
  const log = new FolderLog(folder, options);
  try {
    replayInto(reducers.tables, schema, log.read(), (name) => {
      const message = `The log in ${folder} has rows of a module "${name}": pass that module too.`;
      throw new SchemaError("unknown_module", message);
    });
    log.setVersions(schema.versions);
  } catch (error) {
    log.close();
    throw error;
  }
  let isOpen = true;
  const assertOpen = () => {
    if (!isOpen) throw new LogError("closed", `The runtime in ${folder} is closed: open it again.`);
  };
  const close = () => {
    isOpen = false;
    log.close();
  };
  return {
    call(module, reducer, args) {
      assertOpen();
      const context = { now: Date.now(), random: Math.random, node: owner.node };
      const { outcome, mutations } = reducers.call({ module, reducer, args: structuredClone(args) }, context);
      try {
        if (mutations.length > 0) log.append(mutations);
      } catch (error) {
        // The tables have changes that the log lacks.
        close();
        throw error;
      }
      return resultOf(outcome);
    },
    query(module, query, args) {
      assertOpen();
      return resultOf(
        runQuery(reducers.tables, schema.modules, { module, query, args: structuredClone(args) }),
      );
    },
    close,
  };
}

function resultOf(outcome: QueryOutcome): Row {
  if (!outcome.ok) throw new ReducerError(outcome.error.code, outcome.error.message);
  return outcome.result;
}

/**
 * The tables of one module after these transactions, which must begin at position 1. No reducer runs. Rows of older
 * versions are migrated, and those of other modules are skipped. Throws SchemaError or LogError.
 */
export function replay(transactions: Iterable<Committed>, module: Module): TableReader {
  const [tables, own] = [new Tables(), guarded(module)];
  replayInto(tables, new Schema([own]), transactions, () => undefined);
  return new TableView(tables, own);
}

function replayInto(
  tables: Tables,
  schema: Schema,
  transactions: Iterable<Committed>,
  onOtherModule: (name: string) => void,
): void {
  const replaying = new Replay(tables, schema, 0);
  for (const transaction of transactions) {
    const next = replaying.position + 1;
    if (transaction.position !== next) {
      const message = `A replay needs every transaction in order, but ${transaction.position} stands in the place of ${next}.`;
      throw new LogError("compacted", message);
    }
    const mutations = transaction.mutations.filter(({ module }) => {
      if (!schema.modules.has(module)) onOtherModule(module);
      return schema.modules.has(module);
    });
    const versions = versionsFor(schema.modules.get("kv"), transaction);
    replaying.transaction({ ...transaction, mutations, versions });
  }
}
