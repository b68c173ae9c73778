/** Describes the lab's acts on a node's disk, for the timeline, the inspector and recordings. */
import { ordinal } from "../text/phrases.ts";
import type { DetailOf } from "../events/typed.ts";

export type DiskDetail = DetailOf<"disk">;

export function diskSentence(node: string, detail: DiskDetail): string {
  if (detail["power-cut"] === true) return `The lab cut the power of ${node}: unflushed data is lost.`;
  if (detail.heal === true) return `The lab healed the disk of ${node}.`;
  const faults = describeDiskFaults(detail);
  return `The lab broke the disk of ${node}${faults.length === 0 ? "" : `: ${faults.join("; ")}`}.`;
}

export function diskFlag(node: string, detail: DiskDetail): string {
  if (detail["power-cut"] === true) return `power cut ${node}`;
  if (detail.heal === true) return `heal disk ${node}`;
  if (detail.fail !== undefined) return `fail ${detail.fail.operation ?? "disk"} ${node}`;
  if (detail.full === true) return `full disk ${node}`;
  return `${(detail.slow ?? 0) > 0 ? "slow" : "break"} disk ${node}`;
}

export function describeDamage(detail: DetailOf<"damage">): string {
  const at = (field: "offset" | "bit" | "bytes" | "other") => detail[field] ?? "?";
  switch (detail.kind) {
    case "record":
      return `one bit of the record at ${at("offset")} is flipped`;
    case "flip-bit":
      return `bit ${at("bit")} of byte ${at("offset")} is flipped`;
    case "truncate":
      return `it ends after ${at("bytes")} bytes`;
    case "zero":
      return `${at("bytes")} bytes from byte ${at("offset")} on are zero`;
    case "swap":
      return `${at("bytes")} bytes from byte ${at("offset")} and from byte ${at("other")} were swapped`;
    default:
      return "some of its bytes were changed";
  }
}

export const operationLabels: Readonly<Record<string, readonly [one: string, several: string]>> = {
  write: ["write", "writes"],
  sync: ["flush", "flushes"],
  rename: ["rename", "renames"],
};

export function describeDiskFailure({
  operation = "write",
  nth = 1,
  lasts,
}: NonNullable<DiskDetail["fail"]>): string {
  const what = operationLabels[operation]?.[0] ?? operation;
  if (lasts === "always")
    return nth === 1 ? `every ${what} fails` : `every ${what} from the ${ordinal(nth)} on fails`;
  return nth === 1 ? `the next ${what} fails` : `the ${ordinal(nth)} ${what} fails`;
}

export const describeSlowDisk = (ms: number): string => `each flush takes ${ms} ms longer`;

/** Describes the faults in an event "disk" of the lab, one text for each. */
export function describeDiskFaults(
  { slow = 0, full, fail, tear, rot = 0 }: DiskDetail,
  whenFull = "the disk is full",
): string[] {
  const faults: string[] = [];
  if (slow > 0) faults.push(describeSlowDisk(slow));
  if (full === true) faults.push(whenFull);
  if (fail !== undefined) faults.push(describeDiskFailure(fail));
  if (tear === true) faults.push("the next crash loses what was not flushed");
  if (rot > 0) faults.push(`${rot === 1 ? "1 record has" : `${rot} records have`} lost a bit`);
  return faults;
}
