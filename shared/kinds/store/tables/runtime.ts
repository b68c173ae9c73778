/**
 * Runs each call of a reducer once, and keeps the rows of the modules.
 *
 * A reducer may ask for the time or a random number, so it would not give the same result a second time. So a call is
 * carried out once, where it arrives, and its changes go into the log. A restart, a snapshot or a reader of the log
 * uses these mutations and does not need the reducer, which may have changed by then.
 *
 * Guarantees:
 *
 * - A call makes all changes of its reducer or, when the reducer throws, none.
 * - `replay` only puts rows in place. It uses no reducer, no clock and no random numbers. Meanwhile `replaying` is true
 *   and calls are refused.
 * - Every refusal has a code and a sentence that says what to do instead.
 *
 * A bug in a reducer ends the call, not the node. The code is then `reducer_failed`.
 */
import type { NodeId } from "../../../ids.ts";
import { builtInModules } from "./modules.ts";
import { type CallContext, type Module, namesOf, ReducerError } from "../../../node/tables/module.ts";
import { problemOfRow } from "./rows.ts";
import { checkModules } from "../../../node/tables/schema.ts";
import { WriteView } from "./table-access.ts";
import { Tables } from "../../../node/tables/tables.ts";
import type { Mutation, Row } from "../../../node/tables/types.ts";

export interface Call {
  readonly module: string;
  readonly reducer: string;
  /** The arguments by name; absent when there are none. */
  readonly args?: unknown;
}

/**
 * The error of a call, for example an unknown name, wrong arguments or a bad moment. A reducer's own refusals have
 * their own codes.
 */
export interface CallError {
  readonly code: string;
  /** One or two sentences: the problem, and what is possible instead. */
  readonly message: string;
  /** False when the call may have been carried out. When absent, true. */
  readonly definite?: boolean;
  /** With "not_leader"; null when no leader is known. */
  readonly leader?: NodeId | null;
}

export type CallOutcome =
  | {
      readonly ok: true;
      readonly result: Row;
      /** Number of changed rows. */
      readonly changed: number;
      /** On replicated tables: the index of the call in the Raft log. */
      readonly index?: number;
      /** An earlier attempt with the same idempotency key has carried it out. */
      readonly repeated?: true;
    }
  | { readonly ok: false; readonly error: CallError };

export class Runtime {
  readonly tables = new Tables();
  /** By name. */
  readonly modules: ReadonlyMap<string, Module>;
  #replaying = false;

  /** Throws a RangeError when two modules have the same name, or when a migration is missing. */
  constructor(modules: readonly Module[] = builtInModules) {
    this.modules = checkModules(modules);
  }

  /** True during a replay. Then no reducer can be called. */
  get replaying(): boolean {
    return this.#replaying;
  }

  /** Applies logged mutations. */
  replay(mutations: Iterable<Mutation>): void {
    this.#replaying = true;
    for (const mutation of mutations) this.tables.apply(mutation);
    this.#replaying = false;
  }

  /**
   * Runs a reducer. When this returns, its changes are in the tables, and the caller must log them before it tells
   * anybody.
   */
  call(call: Call, context: CallContext): { readonly outcome: CallOutcome; readonly mutations: Mutation[] } {
    try {
      if (this.#replaying) throw new ReducerError("replaying", "The log is being replayed; try again soon.");
      const module = moduleNamed(this.modules, call.module);
      const reducer = reducerNamed(module, call.reducer);
      const view = new WriteView(this.tables, module);
      const result = reducer.run(view, call.args, context) ?? null;
      const problem = problemOfRow(result);
      if (problem !== null) throw new TypeError(`what it returned ${problem}`);
      const mutations = view.finish();
      this.tables.applyAll({ mutations });
      return { outcome: { ok: true, result, changed: mutations.length }, mutations };
    } catch (error) {
      return {
        outcome: { ok: false, error: errorOf(error, `${call.module}.${call.reducer}`) },
        mutations: [],
      };
    }
  }
}

/** Turns anything that a reducer or a query threw into the error for its caller. */
export function errorOf(error: unknown, name: string): CallError {
  if (!(error instanceof ReducerError)) {
    return { code: "reducer_failed", message: `${name} has a bug and changed nothing: ${textOf(error)}.` };
  }
  const { code, message } = error;
  return { code, message: code === "bad_arguments" ? `${name} was called wrongly. ${message}` : message };
}

/** The text of a thrown value. Any value can be thrown, even one that cannot be converted to text. */
export function textOf(error: unknown): string {
  try {
    return String(error);
  } catch {
    return `it threw something of type ${typeof error} that has no text`;
  }
}

/** Throws ReducerError "no_such_module". */
export function moduleNamed(modules: ReadonlyMap<string, Module>, name: string): Module {
  const module = modules.get(name);
  if (module !== undefined) return module;
  const there = namesOf([...modules.keys()].sort(), "none");
  throw new ReducerError("no_such_module", `There is no module "${name}" here: the modules are ${there}.`);
}

function reducerNamed({ name, reducers, closed }: Module, wanted: string) {
  if (closed !== undefined) throw new ReducerError("read_only", closed);
  if (Object.hasOwn(reducers, wanted)) return reducers[wanted]!;
  const there = namesOf(Object.keys(reducers).sort(), "none");
  throw new ReducerError(
    "no_such_reducer",
    `Module ${name} has no reducer "${wanted}": its reducers are ${there}.`,
  );
}
