/** Faults of a running node's disk: when they are possible, how they are recorded, and which stay in force. */
import { LabError } from "../contract/errors.ts";
import type { LiveDiskFault } from "../contract/storage.ts";
import { isSameJson } from "../text/canonical.ts";
import type { LabEventDetails } from "../events/names.ts";
import type { LabNode, LabRecorder } from "./types.ts";

/** Call it before the fault takes effect. Throws LabError when the node does not run. */
export function recordDiskFault(recorder: LabRecorder, { id, status }: LabNode, fault: LiveDiskFault): void {
  if (status !== "running")
    throw new LabError(
      "wrong_state",
      `${id} is ${status}: only a running node's disk can be broken this way.`,
    );
  recorder.lab("disk", { node: id, ...detailOf(fault) });
}

/** The faults in force after one more. A heal ends all of them, or the newest one that equals its `only`. */
export function withDiskFault(
  faults: readonly LiveDiskFault[],
  fault: LiveDiskFault,
): readonly LiveDiskFault[] {
  if (fault.kind === "power-cut") return faults;
  if (fault.kind !== "heal") return [...faults, fault];
  if (fault.only === undefined) return [];
  const place = faults.findLastIndex((other) => isSameJson(other, fault.only));
  return faults.filter((_, index) => index !== place);
}

function detailOf(fault: LiveDiskFault): Omit<LabEventDetails["disk"], "node"> {
  switch (fault.kind) {
    case "fail": {
      const { kind: _, ...fail } = fault;
      return { fail };
    }
    case "slow":
      return { slow: fault.ms };
    case "full":
      return { full: true };
    case "heal":
      return fault.only === undefined ? { heal: true } : { heal: true, only: detailOf(fault.only) };
    case "power-cut":
      return { "power-cut": true };
  }
}
