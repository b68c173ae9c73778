/** The state of a session: the part that every kind of node has, and the store's, which stays empty for other kinds. */
import { isStore } from "./cluster.ts";
import type { RecordedEvent } from "./event.ts";
import { type CommonModel, type CommonState, emptyCommonState, foldCommon } from "./fold.ts";
import { text } from "./detail.ts";
import {
  emptyStoreState,
  foldStore,
  type StoreModel,
  storeModelOf,
  type StoreState,
} from "../kinds/store/trace/fold.ts";
import { changesRole } from "../kinds/store/trace/raft/role-spans.ts";
import { numberIn } from "../kinds/store/trace/raft/state.ts";
import { isLocal } from "./typed.ts";

/** Raise it when the state gets another shape or meaning, so that stored keyframes are made again. */
export const stateVersion = 3;

/** Only its own maps and lists are changed in place. The values in them are replaced, so copies may share them. */
export type State = CommonState & StoreState;

/** The fields whose maps contain maps. */
export const nestedMaps: readonly string[] = ["beliefs", "siblings"] satisfies (keyof State)[];

export const emptyState = (): State => ({ ...emptyCommonState(), ...emptyStoreState() });

export function fold(state: State, event: RecordedEvent): void {
  foldCommon(state, event);
  if (state.cluster === null || isStore(state.cluster)) foldStore(state, event);
}

export type SessionModel = CommonModel & StoreModel;

export const modelOf = (state: State, common: CommonModel): SessionModel => ({
  ...common,
  ...storeModelOf(state, common.nodes),
});

/**
 * The subject of a belief, a role, or an algorithm's label or state. Each lasts until the process reports another one
 * about it. Otherwise null.
 */
export function lastingSubjectOf(event: RecordedEvent): string | null {
  if (event.name === "member") return text(event.detail?.["about"]) ?? "";
  if (isLocal(event, "label", "state", "traitor", "role")) return event.name;
  return changesRole(event) ? `group ${numberIn(event, "group")}` : null;
}
