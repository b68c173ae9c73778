/**
 * `GET /api/v1/tables/{module}/{table}` returns committed rows in the order of their keys, one page at a time. `POST
 * /api/v1/query/{module}/{query}` runs a query of a module. Neither changes anything.
 *
 * On replicated tables, both are linearizable.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { LogBase } from "../../../../shared/kinds/store/raft/types.ts";
import type { Applied } from "../../../../shared/kinds/store/strong/group-disk.ts";
import { consistencies } from "../../../../shared/kinds/store/replication/session.ts";
import { isInRange } from "../../../../shared/kinds/store/tables/key-range.ts";
import type { Module } from "../../../../shared/node/tables/module.ts";
import { replicatedName } from "../../../../shared/kinds/store/tables/modules/strong.ts";
import { pageOf } from "../../../../shared/kinds/store/tables/page.ts";
import { runQuery } from "../../../../shared/kinds/store/tables/query.ts";
import type { Tables } from "../../../../shared/node/tables/tables.ts";
import type { Mutation, Position, Row } from "../../../../shared/node/tables/types.ts";
import { askStrong, type StoreHost } from "./ask-strong.ts";
import { callError } from "./call-errors.ts";
import { oneOf } from "./data-query.ts";
import { HttpError, unknownRoute } from "../../../worker/http/http.ts";

export const tablesPath = "/api/v1/tables/";
export const queryPath = "/api/v1/query/";

const savedPollMs = 10;

export interface TableService {
  /** Tables that hold only data that is as durable as the node promises. */
  readonly tables: Tables;
  /** Position of the last transaction that is in the tables. */
  readonly position: Position;
  readonly modules: ReadonlyMap<string, Module>;
}

export interface TablePage {
  /** The first key of the page, included. */
  readonly from: string | null;
  /** The end of the page, not included. */
  readonly to: string | null;
  readonly limit: number;
}

/**
 * Whether a request to this path means the replicated tables of its module. Modules without such tables have only one
 * meaning. Throws HttpError.
 */
export function meansReplicated(
  { modules }: TableService,
  path: string,
  query: URLSearchParams,
  byDefault: boolean,
): boolean {
  const module = path.split("/").at(-2)!;
  if (modules.get(module)?.closed !== undefined || !modules.has(replicatedName(module))) return false;
  const asked = oneOf("consistency", query.get("consistency") ?? undefined, consistencies);
  return asked === undefined ? byDefault : asked === "strong";
}

/** Throws HttpError "not_found". */
export function tableRows(
  { tables, position, modules }: TableService,
  path: string,
  page: TablePage,
  isReplicated = false,
) {
  const [named = "", table = ""] = namesIn(path, tablesPath);
  const module = isReplicated ? replicatedName(named) : named;
  if (!modules.get(module)?.tables.includes(table)) {
    const known = [...modules.values()].flatMap(({ name, tables: list }) =>
      list.map((one) => `${name}/${one}`),
    );
    throw new HttpError("not_found", `There is no table ${module}/${table}; there are ${known.join(", ")}.`);
  }
  const keys = { ...(page.from !== null && { from: page.from }), ...(page.to !== null && { to: page.to }) };
  const within: Mutation[] = [];
  for (const row of tables.rows(module, table)) if (isInRange(row.key, keys)) within.push(row);
  within.sort((a, b) => (a.key < b.key ? -1 : 1));
  const shown = pageOf(within, page.limit, ({ key, row, from }) => ({ key, row, ...(from && { from }) }));
  return {
    module,
    table,
    /** A subscription that begins after this position misses nothing that is not in the rows. */
    position,
    rows: shown,
    /** First key of the next page; null when this is the last one. */
    next: within[shown.length]?.key ?? null,
  };
}

/** Resolves when the tables have every replicated call that was acknowledged before. Rejects with HttpError. */
export async function untilReplicatedAreCurrent(
  service: TableService,
  host: StoreHost,
  timeoutMs: number,
): Promise<void> {
  const { index } = await askStrong(host, { kind: "get", key: "" });
  const state = (name: string) => service.tables.row("raft", "state", name) as unknown as Applied | LogBase;
  const deadline = performance.now() + timeoutMs;
  // Applied rows are saved a little later, and those of a Raft snapshot in slices.
  while (state("applied 0").index < Math.max(index!, state("base 0").index)) {
    if (performance.now() > deadline)
      throw new HttpError("timed_out", "This node has not saved the newest rows in time: try again.");
    await sleep(savedPollMs);
  }
}

/** Throws HttpError. */
export function answerQuery({ tables, position, modules }: TableService, path: string, args: unknown) {
  const [module = "", query = ""] = namesIn(path, queryPath);
  const outcome = runQuery(tables, modules, { module, query, args });
  if (!outcome.ok) throw callError(outcome.error);
  return { module, query, position, result: outcome.result };
}

/** Rejects with HttpError. */
export async function answerStrongQuery(service: TableService, host: StoreHost, path: string, args: unknown) {
  const [module = "", query = ""] = namesIn(path, queryPath);
  const { result, index } = await askStrong(host, { kind: "query", module, query, args: args as Row });
  return { module, query, position: service.position, index, result };
}

/** The two names after a prefix. Throws HttpError. */
export function namesIn(path: string, prefix: string): string[] {
  const names = path.slice(prefix.length).split("/");
  if (names.length !== 2 || names.includes("")) {
    throw unknownRoute(path, `it is like ${prefix}bank/accounts`);
  }
  try {
    return names.map((name) => decodeURIComponent(name));
  } catch {
    throw new HttpError("bad_input", `${path} is not a well-formed path.`);
  }
}
