/** The features of the kind of node that is shown. A part of the window that needs another one is absent. */
import { type Ability, type Feature, isAble, missingFeature } from "../../shared/node/features.ts";
import { clusterIn, defaultCluster } from "../../shared/trace/cluster.ts";
import { type EventOperation, operations } from "../../shared/events/event.ts";
import { isImported } from "./session/imported.ts";
import { type LabStore, labStore, useLab } from "./store.ts";

export interface Needing {
  readonly needs?: readonly Ability[] | undefined;
}

/** Of a live cluster, the lab's state is known before its first event. */
export const featuresOf = ({ mode, lab, eventLog }: LabStore): readonly Feature[] =>
  mode.kind === "live" && lab !== null
    ? (lab.cluster.features ?? defaultCluster.features)
    : clusterIn(eventLog).features;

export const isSupported = ({ needs = [] }: Needing, state = labStore.getState()): boolean =>
  missingFeature(featuresOf(state), needs) === undefined;

export const useFeature = (feature: Ability): boolean =>
  useLab((state) => isAble(featuresOf(state), feature));

/** Whether the session has messages that are hidden, and are not causes, until somebody asks for them. */
export const hasGossip = (state: LabStore): boolean =>
  !isImported(state) && isSupported({ needs: ["membership"] }, state);

const neededBy: Readonly<Partial<Record<EventOperation, Feature>>> = {
  put: "keys",
  get: "keys",
  delete: "keys",
  membership: "membership",
  consensus: "raft",
};

/** The operations that events of this kind of node can have. */
export function useOperations(): readonly EventOperation[] {
  const features = useLab(featuresOf);
  return operations.filter((op) => neededBy[op] === undefined || features.includes(neededBy[op]));
}
