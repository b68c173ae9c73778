/**
 * A module: tables, the reducers that change them, and the queries that read them. There is no other access to them.
 *
 * A module is a plain value. The built-in ones are in shared/kinds/store/tables/modules, and users add theirs with `--module`.
 *
 * A reducer may read and write the tables of its own module, and ask its context for the time, a random number and the
 * node's name. All its changes are logged, or none of them when it throws. It is called once for each request and never
 * again: a replay applies its changes. If the shape of the module's rows changes, `version` must go up and a migration must
 * be added (./schema).
 *
 * On replicated tables, every node runs the reducer with the same context. So it must use nothing else.
 *
 * Source: reducers as in SpacetimeDB; "log the effects, not the command": Gray and Reuter 1993, §9.
 */
import type { z } from "zod";
import { strictObject } from "zod";
import type { NodeId, TimeMs } from "../../ids.ts";
import type { Mutation, Row } from "./types.ts";
import type { RowName } from "./downgrade-mark.ts";

/** How a query reads the tables of its module. */
export interface TableReader {
  get(table: string, key: string): Row | undefined;
  /** All rows of the table. A user's module gets them in the order of their keys. Rows may change while this is read. */
  rows(table: string): Iterable<readonly [key: string, row: Row]>;
}

/** How a reducer reads and writes the tables of its module. It also reads its own new writes. */
export interface TableWriter extends TableReader {
  put(table: string, key: string, row: Row): void;
  delete(table: string, key: string): void;
}

export interface CallContext {
  /** The time of the node's wall clock. It may be wrong, and it is different at each call. */
  readonly now: TimeMs;
  /** Returns a random number from 0 up to, but not including, 1. */
  readonly random: () => number;
  readonly node: NodeId;
}

export interface Reducer {
  /** Names of the arguments, for people. */
  readonly takes: readonly string[];
  /** Runs the reducer and returns its result for the caller. Throws a ReducerError to refuse the call. */
  run(tables: TableWriter, args: unknown, context: CallContext): Row | undefined;
}

export interface Query {
  readonly takes: readonly string[];
  run(tables: TableReader, args: unknown): Row;
}

/** A migration from one version of a module's rows to the next. */
export interface Migration {
  /** The version after the migration. It starts from the version before. */
  readonly to: number;
  /** A description for people, which follows "version 2". */
  readonly about: string;
  /**
   * Returns the mutations that replace a mutation of the older version, usually one. It must not use anything but the
   * mutation.
   */
  migrate(mutation: Mutation): readonly Mutation[];
}

export interface ModuleOrigin {
  /** The user's file, as messages name it. */
  readonly file: string;
  /** A hash of its text. */
  readonly digest: string;
}

/** @internal How the log holds a module's long rows; see ./deltas. */
interface RowDeltas {
  /**
   * The version that a log records before its first delta. It means the module's own
   * version with deltas, so no later shape of the rows may have this number.
   */
  readonly version: number;
  /** Whether the row may be worth a delta. It is asked of every row that is written. */
  isLong(mutation: Mutation): boolean;
  isDelta(mutation: Mutation): boolean;
  /** Gets two long rows. Returns the delta, or the mutation itself. */
  shorten(before: Row, mutation: Mutation): Mutation;
  /** The inverse of `shorten`. After a gap in a salvaged log, `before` is an older row, or none. */
  expand(before: Row | undefined, delta: Mutation): Mutation;
  /** The part of a long row that `expand` needs, which is long too. It shares memory with `similar` where it can. */
  base(mutation: Mutation, similar: Row | undefined): Mutation;
}

/** Tables, the reducers that change them, and the queries that read them. */
export interface Module {
  readonly name: string;
  /** Version of the module's rows, from 1. */
  readonly version: number;
  readonly tables: readonly string[];
  readonly reducers: Readonly<Record<string, Reducer>>;
  readonly queries: Readonly<Record<string, Query>>;
  /** Migrations without gaps, up to `version`. */
  readonly migrations: readonly Migration[];
  /** The reducers that only delete rows. They can still be called when a node has no memory for more data. */
  readonly deleting?: readonly string[];
  /** @internal One sentence for modules whose reducers cannot be called: the reason, and what to do instead. */
  readonly closed?: string;
  /** @internal Only a built-in module may have them. */
  readonly deltas?: RowDeltas;
  /** @internal Only one built-in module may have it. */
  readonly downgradeMark?: RowName;
  /** @internal Only a user's module has it. */
  readonly origin?: ModuleOrigin;
  /**
   * Makes one row of two with the same key, when a node's own rows are taken over into the replicated tables. Without
   * this function, or when it returns undefined, the take-over is refused.
   */
  readonly combine?: (table: string, replicated: Row, own: Row) => Row | undefined;
}

/**
 * The error with which a reducer or a query refuses a call. Nothing has changed. `code` is for programs, the sentence
 * for people.
 */
export class ReducerError extends Error {
  readonly code: string;
  constructor(code: string, message: string) {
    super(message);
    this.name = "ReducerError";
    this.code = code;
  }
}

type Arguments<Shape extends z.ZodRawShape> = z.output<z.ZodObject<Shape, z.core.$strict>>;

/** Makes a reducer that checks its arguments first. Wrong ones are refused as `bad_arguments`. */
export function reducer<Shape extends z.ZodRawShape>(
  shape: Shape,
  run: (tables: TableWriter, args: Arguments<Shape>, context: CallContext) => Row | undefined,
): Reducer {
  const parse = parserOf(shape);
  return {
    takes: Object.keys(shape),
    run: (tables, args, context) => run(tables, parse(args), context),
  };
}

/** Makes a query that checks its arguments in the same way. */
export function query<Shape extends z.ZodRawShape>(
  shape: Shape,
  run: (tables: TableReader, args: Arguments<Shape>) => Row,
): Query {
  const parse = parserOf(shape);
  return { takes: Object.keys(shape), run: (tables, args) => run(tables, parse(args)) };
}

function parserOf<Shape extends z.ZodRawShape>(shape: Shape): (args: unknown) => Arguments<Shape> {
  const schema = strictObject(shape);
  const takes = namesOf(Object.keys(shape), "nothing");
  return (args) => {
    const parsed = schema.safeParse(args ?? {});
    if (parsed.success) return parsed.data;
    const problems = parsed.error.issues.map(({ path, message }) =>
      path.length === 0 ? message : `${path.join(".")}: ${message}`,
    );
    throw new ReducerError("bad_arguments", `It takes ${takes}. ${problems.join("; ")}.`);
  };
}

export const namesOf = (names: readonly string[], none: string) =>
  names.length === 0 ? none : names.join(", ");
