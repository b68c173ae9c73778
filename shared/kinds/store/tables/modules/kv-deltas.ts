/**
 * The deltas of `kv`: in the log, a key or a hint with many marks lists only the new ones and those of its versions.
 * Its field `earlierMarks` says that it also has the marks of the row before, except for some.
 *
 * Context and versions are always whole. So a reader of one record finds the values and the requests that wrote them,
 * and a gap in a salvaged log loses only the marks of the writes in the gap.
 */
import { amongDotsOf, type Dot, type KeyState } from "../../../../clock/dotted.ts";
import { applyMarkDelta, markDelta, wholeMarksMax } from "../../../../clock/mark-delta.ts";
import type { Module } from "../../../../node/tables/module.ts";
import type { Mutation, Row } from "../../../../node/tables/types.ts";

interface LoggedState extends KeyState {
  readonly earlierMarks?: { readonly except: readonly Dot[] };
}

export const kvDeltas: NonNullable<Module["deltas"]> = {
  version: 2,

  isLong: ({ table, row }) => (stateIn(table, row)?.marks?.length ?? 0) > wholeMarksMax,

  isDelta: ({ table, row }) => stateIn(table, row)?.earlierMarks !== undefined,

  shorten(before, mutation) {
    const state = stateIn(mutation.table, mutation.row)!;
    const delta = markDelta(marksIn(mutation.table, before), state.marks!, amongDotsOf(state.versions));
    if (delta === null) return mutation;
    return withState(mutation, { ...state, marks: delta.added, earlierMarks: { except: delta.removed } });
  },

  expand(before, mutation) {
    const { earlierMarks, ...state } = stateIn(mutation.table, mutation.row)!;
    const delta = { removed: earlierMarks!.except, added: state.marks! };
    const marks = applyMarkDelta(marksIn(mutation.table, before), delta);
    const { marks: _, ...unmarked } = state;
    return withState(mutation, marks.length === 0 ? unmarked : { ...state, marks });
  },

  base({ module, table, key, row }, similar) {
    const [own, other] = [marksIn(table, row), marksIn(table, similar)];
    const delta = other.length === 0 ? null : markDelta(other, own);
    const marks = delta === null ? own : applyMarkDelta(other, delta);
    return withState({ module, table, key, row: {} }, { context: {}, versions: [], marks });
  },
};

function stateIn(table: string, row: unknown): LoggedState | undefined {
  if (table === "keys") return row as LoggedState | undefined;
  return table === "hints" ? (row as { readonly state: LoggedState } | undefined)?.state : undefined;
}

const marksIn = (table: string, row: Row | undefined) => stateIn(table, row)?.marks ?? [];

function withState(mutation: Mutation, state: LoggedState): Mutation {
  const row = mutation.table === "keys" ? state : { ...(mutation.row as object), state };
  return { ...mutation, row: row as unknown as Row };
}
