/** Describes the lab's actions on a node's disk, for the timeline, the inspector and recordings. */
import { isRecord, number, text } from "../trace/detail.ts";
import type { Detail, RecordedEvent } from "../trace/event.ts";

/** A sentence for such an event; null for any other. */
export function diskSentence({ name, detail }: RecordedEvent): string | null {
  const node = text(detail?.["node"]) ?? "a node";
  switch (name) {
    case "disk": {
      if (detail?.["power-cut"] === true)
        return `The lab cut the power of ${node}: what it had not flushed is gone.`;
      if (detail?.["heal"] === true) return `The lab healed the disk of ${node}.`;
      const faults = describeDiskFaults(detail);
      return `The lab broke the disk of ${node}${faults.length === 0 ? "" : `: ${faults.join("; ")}`}.`;
    }
    case "damage":
      return `The lab broke ${text(detail?.["file"]) ?? "a file"} of ${node}: ${describeDamage(detail)}.`;
    case "disk-copy":
      return `The lab keeps a copy of the directory of ${node} as “${text(detail?.["label"]) ?? "?"}”.`;
    case "old-disk":
      return `The lab put an old copy of the directory of ${node} back: “${text(detail?.["of"]) ?? "?"}”.`;
    case "wipe":
      return `The lab wiped the disk of ${node}.`;
    default:
      return null;
  }
}

/** A few words for a flag; null for any other event. */
export function diskFlag({ name, detail }: RecordedEvent): string | null {
  const node = text(detail?.["node"]) ?? "";
  switch (name) {
    case "disk":
      if (detail?.["power-cut"] === true) return `power cut ${node}`;
      if (detail?.["heal"] === true) return `heal disk ${node}`;
      return `${shortly(detail)} ${node}`;
    case "damage":
      return `break ${text(detail?.["file"]) ?? "a file"} of ${node}`;
    case "disk-copy":
      return `copy disk ${node}`;
    case "old-disk":
      return `old disk ${node}`;
    case "wipe":
      return `wipe disk ${node}`;
    default:
      return null;
  }
}

function shortly(detail: RecordedEvent["detail"]): string {
  const failing = detail?.["fail"];
  if (isRecord(failing)) return `fail ${text(failing["operation"]) ?? "disk"}`;
  if (detail?.["full"] === true) return "full disk";
  if ((number(detail?.["slow"]) ?? 0) > 0) return "slow disk";
  return "break disk";
}

function describeDamage(detail: RecordedEvent["detail"]): string {
  const at = (field: string) => number(detail?.[field]) ?? "?";
  switch (text(detail?.["kind"])) {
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

const operationLabels: Readonly<Record<string, string>> = {
  write: "write",
  sync: "flush",
  rename: "rename",
};

const ordinal = (nth: number) => {
  const ending = nth % 100 > 10 && nth % 100 < 14 ? "th" : (["th", "st", "nd", "rd"][nth % 10] ?? "th");
  return `${nth}${ending}`;
};

export function describeDiskFailure(failure: Detail): string {
  const operation = text(failure["operation"]) ?? "write";
  const nth = number(failure["nth"]) ?? 1;
  const what = operationLabels[operation] ?? operation;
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
