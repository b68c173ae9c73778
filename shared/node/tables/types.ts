/**
 * The data of a node: tables of rows, which only transactions change.
 *
 * A transaction contains all mutations that one step of the core or one run of a reducer made. It is applied completely
 * or not at all. The log is the list of transactions. Applying them in order to empty tables, or to the rows of a
 * snapshot, always gives the same rows. The log stores mutations, not calls: a reducer may have asked for the time or a
 * random number, and would give a different result the second time (Gray and Reuter 1993, "Transaction Processing",
 * §9).
 */
import type { VectorClock } from "../../clock/vector-clock.ts";
import type { NodeId, TimeMs } from "../../ids.ts";

/** Number of a transaction in its log, from 1 without gaps. 0 is the position before the first one. */
export type Position = number;

/** A value that can stand in a row: JSON without values that would come back differently. */
export type Row =
  | null
  | boolean
  | number
  | string
  | readonly Row[]
  | { readonly [name: string]: Row | undefined };

/** Where a row of the replicated store came from. */
export interface Provenance {
  /** Number of the entry, counted by the core. */
  readonly index: number;
  readonly term: number;
  /** The reason of the write: put, delete, repair, handover, … */
  readonly op: string;
  /** The node that coordinated the write. */
  readonly origin: NodeId;
  readonly replicas: readonly NodeId[];
}

/** Replaces or deletes the row with this key. */
export interface Mutation {
  readonly module: string;
  readonly table: string;
  readonly key: string;
  /** Undefined when the row is deleted. */
  readonly row: Row | undefined;
  readonly from?: Provenance;
}

/** Mutations that are applied together: all or none. */
export interface Transaction {
  /** The node's vector clock when it happened. */
  readonly clock: VectorClock;
  readonly at: TimeMs;
  readonly mutations: readonly Mutation[];
}

/** A transaction with its position in the log. */
export interface Committed extends Transaction {
  readonly position: Position;
  /** The versions under which its rows were written. Null when it was written before versions were recorded. */
  readonly versions: SchemaVersions | null;
}

/** By module: the version of its rows in a log or a snapshot. */
export type SchemaVersions = Readonly<Record<string, number>>;

/** Why a node goes on with a part of its data, or with an older state of it. */
export type LossCause = "truncate" | "salvage" | "restore";
