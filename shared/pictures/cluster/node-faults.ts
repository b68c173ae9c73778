/** The faults of the nodes' disks and clocks, in words. */
import { describeDiskFaults } from "../../faults/describe-disk.ts";
import type { Chip } from "../../faults/table.ts";
import type { Fault } from "../../trace/faults/in-force.ts";

/** The active faults of each node's disk. One that was caused twice is named once. */
export function diskFaultsOf(faults: readonly Fault[]): ReadonlyMap<string, readonly string[]> {
  const inForce = new Map<string, readonly string[]>();
  for (const { node, setting } of faults.filter((fault) => fault.kind === "disk")) {
    const added = describeDiskFaults(setting);
    inForce.set(node, [...(inForce.get(node) ?? []).filter((fault) => !added.includes(fault)), ...added]);
  }
  return inForce;
}

/** A new chip does not fit it, and needs a label and a badge of its own on the cluster map. */
type ClockChip = Chip & { readonly kind: "clock" };

/** By node: "clock 5 s ahead". */
export function wrongClocksOf(faults: readonly Fault[]): ReadonlyMap<string, string> {
  const clocks: ClockChip[] = faults.filter((fault) => "part" in fault);
  return new Map(clocks.map(({ node, part, how }) => [node, `${part} ${how}`]));
}
