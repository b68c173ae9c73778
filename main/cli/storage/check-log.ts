/** The part of `validate` for a log: one report for each segment, with the damage in it. */
import { compareText } from "../../../shared/text/canonical.ts";
import { plural } from "../../../shared/text/phrases.ts";
import type { Damage, LogScan, SegmentInfo } from "../../storage/log/transaction-log.ts";
import { findingOf } from "./describe-damage.ts";
import { fileReport, type FileReport } from "./report.ts";

/** A missing file gets a report of its own. */
export function reportsOfLog({ segments, damage }: LogScan, what: FileReport["what"]): FileReport[] {
  const known = new Set(segments.map(({ file }) => file));
  const missing = [...new Set(damage.map(({ file }) => file))].filter((file) => !known.has(file));
  return [
    ...segments.map((segment) => reportOf(segment.file, what, segment.bytes, contentsOf(segment), damage)),
    ...missing.map((file) => reportOf(file, what, 0, "not there", damage)),
  ].toSorted((a, b) => compareText(a.file, b.file));
}

function reportOf(
  file: string,
  what: FileReport["what"],
  bytes: number,
  contents: string,
  all: readonly Damage[],
): FileReport {
  const here = all.filter((damage) => damage.file === file);
  const found = here.map(findingOf).filter((finding) => finding !== null);
  const remarks = here
    .filter(({ kind }) => kind === "torn-tail")
    .map(
      ({ message }) =>
        `${message} That is a torn tail and not damage: the next start cuts it off and keeps a copy.`,
    );
  return { ...fileReport({ file, what, bytes }, contents, found), remarks };
}

function contentsOf({ records, first, last, sealed }: SegmentInfo): string {
  const transactions = last < first ? "no transactions" : `transactions ${first} to ${last}`;
  return `${plural(records, "record")}, ${transactions}${sealed ? ", sealed" : ""}`;
}
