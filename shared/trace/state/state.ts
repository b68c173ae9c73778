/** The state of a session: the part that every kind of node has, and what kinds add to it. */
import type { RecordedEvent } from "../../events/event.ts";
import { type CommonModel, type CommonState, emptyCommonState, foldCommon } from "./fold.ts";
import { ownFold } from "../../kinds/folds.ts";
import type { Keyframe } from "../event-log.ts";
import { detailOf, isLocal } from "../../events/typed.ts";

/** Raise it when the state gets another shape or meaning, so that stored keyframes are made again. */
export const stateVersion = 11;

/** Only its own maps and lists are changed in place. The values in them are replaced, so copies may share them. */
export type State = CommonState & ReturnType<typeof ownFold.empty>;

/** The fields whose maps contain maps. */
const nestedMaps: readonly string[] = ["beliefs", ...ownFold.nestedMaps] satisfies (keyof State)[];

export const emptyState = (): State => ({ ...emptyCommonState(), ...ownFold.empty() });

export function fold(state: State, event: RecordedEvent): void {
  foldCommon(state, event);
  ownFold.fold(state, event);
}

export type SessionModel = CommonModel & ReturnType<typeof ownFold.modelOf>;

export const modelOf = (state: State, common: CommonModel): SessionModel => ({
  ...common,
  ...ownFold.modelOf(state, common.nodes),
});

/**
 * The subject of a belief, a role, or an algorithm's label or state. Each lasts until the process reports another one
 * about it. Otherwise null.
 */
export function lastingSubjectOf(event: RecordedEvent): string | null {
  if (event.name === "member") return detailOf(event, "member").about ?? "";
  if (isLocal(event, "label", "state", "traitor", "role")) return event.name;
  return ownFold.lastingSubjectOf(event);
}

/** Maps become lists of pairs, because names chosen by users must not become names of fields. */
type Packed<Value> =
  Value extends ReadonlyMap<infer Key, infer Inner> ? readonly (readonly [Key, Packed<Inner>])[] : Value;

export type PackedState = { readonly [Name in keyof State]: Packed<State[Name]> };

type Fields = Record<keyof State, unknown>;

type Pairs = readonly (readonly [unknown, unknown])[];

function mapFields(state: Fields, change: (value: unknown, name: keyof State) => unknown): Fields {
  const changed = { ...state };
  for (const name of Object.keys(state) as (keyof State)[]) changed[name] = change(state[name], name);
  return changed;
}

const copied = (value: unknown): unknown =>
  value instanceof Map ? new Map(value) : Array.isArray(value) ? value.slice() : value;

const packed = (value: unknown): unknown =>
  value instanceof Map ? Array.from(value, ([key, inner]) => [key, packed(inner)]) : copied(value);

export const copyOf = (state: State): State => mapFields(state, copied) as State;

export const pack = (state: State): PackedState => mapFields(state, packed) as PackedState;

/** A history keeps the state of a keyframe without knowing its type. */
export const packedIn = ({ state }: Keyframe): PackedState => state as PackedState;

export function unpack(state: PackedState): State {
  const empty = emptyState();
  return mapFields(state, (value, name) => {
    if (!(empty[name] instanceof Map)) return copied(value);
    const isNested = nestedMaps.includes(name);
    return new Map((value as Pairs).map(([key, inner]) => [key, isNested ? new Map(inner as Pairs) : inner]));
  }) as State;
}
