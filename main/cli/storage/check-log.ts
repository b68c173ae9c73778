/** The part of `validate` for a log: one report for each segment, with the damage in it. */
import { compareText } from "../../../shared/text/canonical.ts";
import { plural } from "../../../shared/text/phrases.ts";
import type { Damage, DamageKind, LogScan, SegmentInfo } from "../../storage/log/transaction-log.ts";
import { fileReport, type FileReport, type Finding } from "./report.ts";

/** A missing file gets a report of its own. */
export function reportsOfLog({ segments, damage }: LogScan, what: FileReport["what"]): FileReport[] {
  const known = new Set(segments.map(({ file }) => file));
  const missing = [...new Set(damage.map(({ file }) => file))].filter((file) => !known.has(file));
  return [
    ...segments.map((segment) => reportOf(segment.file, what, segment.bytes, contentsOf(segment), damage)),
    ...missing.map((file) => reportOf(file, what, 0, "not there", damage)),
  ].toSorted((a, b) => compareText(a.file, b.file));
}

const inNeither = "No intact snapshot has these transactions, and the log lacks them too.";

/** Adds each loss to the report of the file that it names, or else to that of the log's last file. */
export function withLogDamage(reports: readonly FileReport[], damage: readonly Damage[]): FileReport[] {
  const logs = reports.filter(({ what }) => what === "log segment" || what === "log table");
  const reportFor = ({ file }: Damage) =>
    logs.find((log) => log.file === file) ?? logs.at(-1) ?? reports.at(-1);
  return reports.map((report) => {
    const found = damage
      .filter((one) => reportFor(one) === report)
      .map((one): Finding => ({
        ...one,
        offset: one.length === 0 ? null : one.offset,
        meaning: inNeither,
        advice: ways,
      }));
    return found.length === 0
      ? report
      : { ...report, verdict: "damaged", damage: [...found, ...report.damage] };
  });
}

const meanings: Record<Exclude<DamageKind, "torn-tail">, string> = {
  corrupt: "The transactions at this position cannot be read any more.",
  truncated: "The end of the file is gone, with all transactions that were in it.",
  gap: "Whole transactions are missing between two intact transactions.",
  "missing-segment": "A log segment is missing, with all of its transactions.",
  stale:
    "A stale record, from an earlier use of this file or from another file, is where a record of this log should be.",
  "bad-header":
    "The header, which says whose file this is, cannot be read. The records themselves can still be read.",
};

const ways =
  "If other nodes have the data, start the node as usual: it fetches what it lost from them. Otherwise, start it with --recovery=truncate (keeps everything before the damage) or --recovery=salvage (keeps everything that is intact). A copy of everything is kept in set-aside. If an intact snapshot was taken after the damaged transactions, nothing is lost and nothing need be done.";

/**
 * Explains what damage to a log means for the data, and what to do about it, for readers of `validate`.
 * Returns null for a torn tail, which is not damage.
 */
function findingOf(damage: Damage): Finding | null {
  if (damage.kind === "torn-tail") return null;
  return { ...damage, meaning: meanings[damage.kind], advice: ways };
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
        `${message} That is a torn tail and not damage: the node truncates the tail at its next start, and keeps a copy.`,
    );
  return { ...fileReport({ file, what, bytes }, contents, found), remarks };
}

function contentsOf({ records, first, last, sealed }: SegmentInfo): string {
  const transactions = last < first ? "no transactions" : `transactions ${first} to ${last}`;
  return `${plural(records, "record")}, ${transactions}${sealed ? ", sealed" : ""}`;
}
