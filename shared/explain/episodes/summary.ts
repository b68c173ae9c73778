/** The summary of a session: what the cluster was, what was done to it, and how much went wrong. */
import type { TimeMs } from "../../ids.ts";
import { readerOf } from "../../kinds/readers.ts";
import { listed } from "../../text/listed.ts";
import { capitalised, withCommas, counted } from "../../text/phrases.ts";
import { duration } from "../../text/time.ts";
import { clusterIn, firstOfLab } from "../../trace/cluster.ts";
import { stepsOf } from "../../trace/demonstration/steps.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { modelAt } from "../../trace/state/model.ts";
import type { Outline, OutlineRow, RowKind } from "../../trace/outline/types.ts";
import { laneName } from "../../trace/imported/sketched.ts";
import { hasTimes } from "../../trace/imported/times.ts";
import { detailOf } from "../../events/typed.ts";
import { describeKeys } from "./account.ts";
import { describeRow, isUsersNote, withInnerRows } from "./groups.ts";

const lanesNamedMax = 8;

/** "Store", "5 nodes", "N 3, R 2, W 2". */
export function clusterPhrases(eventLog: EventLog): string[] {
  const { nodes } = detailOf(firstOfLab(eventLog), "cluster");
  const names = eventLog.lanes.map((node) => laneName(eventLog, node));
  return nodes === undefined
    ? [`Events of ${names.length > lanesNamedMax ? `${names.length} processes` : listed(names)}`]
    : [
        readerOf(eventLog).nameIn?.(eventLog) ?? capitalised(clusterIn(eventLog).kind),
        counted(nodes.length, "node"),
        ...readerOf(eventLog).describeSettings(modelAt(eventLog, null)),
      ];
}

/** "Store · 5 nodes · N 3, R 2, W 2 · recorded for 2 min". */
export function describeCluster(eventLog: EventLog): string {
  const { simulated } = detailOf(firstOfLab(eventLog), "cluster");
  const length = `${simulated ? "simulated" : "recorded"} for ${duration(eventLog.last - eventLog.first)}`;
  return [...clusterPhrases(eventLog), ...(hasTimes(eventLog) ? [length] : [])].join(" · ");
}

/** The meanings of the terms that a text uses. Empty if it has none. */
export function explainTerms(eventLog: EventLog, text: string): string {
  if (firstOfLab(eventLog)?.name !== "cluster") return "";
  const { glossary = [] } = readerOf(eventLog);
  return glossary.flatMap(({ term, meaning }) => (term.test(text) ? meaning : [])).join(" ");
}

/** The top bar counts the keys in conflict, and the outline each set of versions. Empty where the two are the same. */
function describeConflictKeys({ rows, leftOut }: Outline): string {
  const outer = rows.filter(({ kind }) => kind === "conflict");
  const all = outer.flatMap((row) => row.rows ?? row);
  const keys = new Set(all.map(({ subject }) => subject.key)).size;
  if (keys === all.length || leftOut || outer.some((row) => row.leftOut)) return "";
  return ` (different sets of concurrent versions of ${counted(keys, "key")})`;
}

/** All that went wrong, the worst first. The outline of an import has only the requests that failed. */
export function describeCounts(eventLog: EventLog, outline: Outline): string {
  const { requests, failed, losses, limited = [] } = outline.counts;
  const least = (kind: RowKind, isCut = false): string =>
    isCut || limited.some((each) => each === kind) ? "at least " : "";
  if (firstOfLab(eventLog) === undefined) return `The recording reports ${counted(failed, "failure")}.`;
  const countOf = (kind: RowKind): string[] => {
    const count = outline.rows
      .filter((row) => row.kind === kind)
      .reduce((sum, { rows, leftOut = 0 }) => sum + (rows?.length ?? 1) + leftOut, 0);
    return count === 0 ? [] : [least(kind, Boolean(outline.leftOut)) + counted(count, kind)];
  };
  const found = [
    ...countOf("violation"),
    ...(losses === 0 ? [] : [least("loss") + counted(losses, "lost write")]),
    ...countOf("stale read"),
    ...countOf("conflict").map((count) => count + describeConflictKeys(outline)),
  ];
  const failures =
    requests === 0
      ? "No request was sent."
      : `${withCommas(failed)} of ${counted(requests, "request")} failed.`;
  return found.length === 0 ? failures : `The recording has ${listed(found)}. ${failures}`;
}

interface Act {
  readonly at: TimeMs;
  readonly text: string;
  readonly kind: RowKind;
}

const consequences: ReadonlySet<RowKind> = new Set(["conflict", "stale read", "loss", "leader", "violation"]);

function describeAct(row: OutlineRow): string {
  const means = [...new Set(row.rows?.flatMap(({ outcome }) => outcome ?? []))];
  if (row.upkeep === "repair" && means.length > 0) return `${row.title}, by ${listed(means)}`;
  return row.kind === "demonstration"
    ? `${describeRow(row)} (the lab's own demonstration)`
    : describeRow(row);
}

export interface StepAct extends Act {
  /** Absent where it is not a step, such as a crash or a repair. */
  readonly number: number | undefined;
}

/** The steps of a demonstration, and between them what the cluster did by itself. Faults and pauses lack their lengths. */
export function stepActsOf(eventLog: EventLog, outline: Outline): StepAct[] {
  const numbers = new Map(stepsOf(outline).map(({ row, number }) => [row, number]));
  const isOther = (row: OutlineRow) =>
    row.kind !== "hand" && !consequences.has(row.kind) && !isUsersNote(eventLog, row);
  return withInnerRows(outline.rows)
    .filter((row) => numbers.has(row) || (isOther(row) && outline.rows.includes(row)))
    .sort((a, b) => a.at - b.at)
    .map((row) => ({
      at: row.at,
      text: row.kind === "fault" || row.kind === "hand" ? row.title : describeAct(row),
      kind: row.kind,
      number: numbers.get(row),
    }));
}

/** If there are more than `most`, the longest runs of successful requests become one line each. */
export function actsOf(eventLog: EventLog, { rows }: Outline, most: number): Act[] {
  const done = rows.filter((row) => !consequences.has(row.kind) && !isUsersNote(eventLog, row));
  const runs: OutlineRow[][] = [];
  for (const row of done)
    if (row.status === "ok" && runs.at(-1)?.[0]!.status === "ok") runs.at(-1)!.push(row);
    else runs.push([row]);
  const folded = new Set<OutlineRow[]>();
  let count = done.length;
  for (const run of runs.toSorted((a, b) => b.length - a.length)) {
    if (count <= most || run.length === 1) break;
    folded.add(run);
    count -= run.length - 1;
  }
  return runs.flatMap((run) =>
    folded.has(run)
      ? { at: run[0]!.at, text: `${run.length} requests${describeKeys(run)}: ok`, kind: run[0]!.kind }
      : run.map((row) => ({ at: row.at, text: describeAct(row), kind: row.kind })),
  );
}
