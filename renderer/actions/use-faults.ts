/** The faults in force at the cursor, for views. */
import { useMemo } from "react";
import type { Fault } from "../../shared/trace/faults/in-force.ts";
import { modelAt } from "../../shared/trace/state/model.ts";
import { faultsIn } from "../base/present.ts";
import { type LabStore, labStore, useLab } from "../base/store.ts";
import { type ShownFault, withZoneFaults } from "./zone-faults.ts";

const isStop = (fault: Fault): boolean => fault.kind === "process" && fault.status === "stopped";

const isOver = ({ mode, eventLog, cursor }: LabStore): boolean =>
  mode.kind === "recorded" &&
  ![...modelAt(eventLog, cursor).nodes.values()].some(({ status }) => status === "running");

/** The view is drawn again only when the faults change. */
export function useFaults(): readonly Fault[] {
  const faults = useLab((state) => faultsIn(state, state.cursor));
  // A recording ends with the stop of all its nodes, which is not a fault.
  const hasEnded = useLab((state) => faults.some(isStop) && isOver(state));
  return useMemo(() => (hasEnded ? faults.filter((fault) => !isStop(fault)) : faults), [faults, hasEnded]);
}

/** For the chips of the whole cluster. */
export function useShownFaults(): readonly ShownFault[] {
  const faults = useFaults();
  const state = labStore.getState();
  return withZoneFaults(faults, state, state.cursor);
}
