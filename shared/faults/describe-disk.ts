/** Describes the lab's acts on a node's disk, for the timeline, the inspector and recordings. */
import { isRecord, number, text } from "../trace/detail.ts";
import type { Detail } from "../trace/event.ts";

export function diskSentence(node: string, detail: Detail): string {
  if (detail["power-cut"] === true)
    return `The lab cut the power of ${node}: what it had not flushed is gone.`;
  if (detail["heal"] === true) return `The lab healed the disk of ${node}.`;
  const faults = describeDiskFaults(detail);
  return `The lab broke the disk of ${node}${faults.length === 0 ? "" : `: ${faults.join("; ")}`}.`;
}

export function diskFlag(node: string, detail: Detail): string {
  const failing = detail["fail"];
  if (detail["power-cut"] === true) return `power cut ${node}`;
  if (detail["heal"] === true) return `heal disk ${node}`;
  if (isRecord(failing)) return `fail ${text(failing["operation"]) ?? "disk"} ${node}`;
  if (detail["full"] === true) return `full disk ${node}`;
  return `${(number(detail["slow"]) ?? 0) > 0 ? "slow" : "break"} disk ${node}`;
}

export function describeDamage(detail: Detail): string {
  const at = (field: string) => number(detail[field]) ?? "?";
  switch (text(detail["kind"])) {
    case "record":
      return `one bit of the record at ${at("offset")} is flipped`;
    case "flip-bit":
      return `bit ${at("bit")} of byte ${at("offset")} is flipped`;
    case "truncate":
      return `it ends after ${at("bytes")} bytes`;
    case "zero":
      return `${at("bytes")} bytes from byte ${at("offset")} on are zero`;
    case "swap":
      return `${at("bytes")} bytes from byte ${at("offset")} and from byte ${at("other")} changed places`;
    default:
      return "some of its bytes were changed";
  }
}

export const operationLabels: Readonly<Record<string, readonly [one: string, several: string]>> = {
  write: ["write", "writes"],
  sync: ["flush", "flushes"],
  rename: ["rename", "renames"],
};

const ordinal = (nth: number) => {
  const ending = nth % 100 > 10 && nth % 100 < 14 ? "th" : (["th", "st", "nd", "rd"][nth % 10] ?? "th");
  return `${nth}${ending}`;
};

export function describeDiskFailure(failure: Detail): string {
  const operation = text(failure["operation"]) ?? "write";
  const nth = number(failure["nth"]) ?? 1;
  const what = operationLabels[operation]?.[0] ?? operation;
  if (failure["lasts"] === "always")
    return nth === 1 ? `every ${what} fails` : `every ${what} from the ${ordinal(nth)} on fails`;
  return nth === 1 ? `the next ${what} fails` : `the ${ordinal(nth)} ${what} fails`;
}

export const describeSlowDisk = (ms: number): string => `each write and flush takes ${ms} ms longer`;

/** Describes the faults in an event "disk" of the lab, one text for each. */
export function describeDiskFaults(detail: Detail | undefined): string[] {
  if (detail === undefined) return [];
  const faults: string[] = [];
  const slow = number(detail["slow"]);
  if (slow !== null && slow > 0) faults.push(describeSlowDisk(slow));
  if (detail["full"] === true) faults.push("the disk is full");
  const failing = detail["fail"];
  if (isRecord(failing)) faults.push(describeDiskFailure(failing));
  if (detail["tear"] === true) faults.push("the next crash loses what was not flushed");
  const rot = number(detail["rot"]);
  if (rot !== null && rot > 0)
    faults.push(`${rot === 1 ? "1 record has" : `${rot} records have`} lost a bit`);
  return faults;
}
