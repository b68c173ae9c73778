/**
 * The table of a fault in words, for the window, reports and exported pages. It says "during" and never "because": the
 * figures tell only what happened at the same time.
 */
import { capitalised, counted, withCommas } from "../../text/phrases.ts";
import { duration } from "../../text/time.ts";
import { nodesLabel } from "../faults/labels.ts";
import type { Figures, RequestCount } from "./figures.ts";
import type { FaultImpact } from "./fault-spans.ts";
import { describeRecovery, describeRetryShare } from "./recovery.ts";
import { countAt, groupLabel, groupsOf, type NodeGroup } from "./groups.ts";

/** Of fewer requests, a share is given as two counts. */
export const percentFrom = 20;
const namedMax = 4;

interface TableRow {
  readonly label: string;
  /** It divides the row above it. */
  readonly isPart: boolean;
  readonly cells: readonly { readonly text: string; readonly isBad: boolean }[];
}

export interface ImpactTable {
  readonly headline: string;
  readonly columns: readonly string[];
  readonly rows: readonly TableRow[];
  readonly notes: readonly string[];
}

export const noFigure = "–";

function describeShare({ requests, failed }: Omit<RequestCount, "unknown">): string {
  if (requests < percentFrom) return requests === 0 ? noFigure : `${failed} of ${requests}`;
  return describePercent({ requests, failed });
}

export function describePercent({ requests, failed }: Omit<RequestCount, "unknown">): string {
  const rounded = Math.round((100 * failed) / requests);
  if (rounded === 0 && failed > 0) return "< 1 %";
  return rounded === 100 && failed < requests ? "> 99 %" : `${rounded} %`;
}

/** A simulated node's events leave out the way to its client, so fractions of a millisecond would say too much. */
export function describeMs(ms: number | null | undefined): string {
  if (ms == null) return noFigure;
  return ms < 1 ? "< 1 ms" : duration(Math.round(ms));
}

export const anomalyLabels = [
  ["stale read", "stale reads"],
  ["conflict", "conflicts"],
  ["loss", "lost writes"],
] as const;

const describeUnknown = ({ unknown }: RequestCount): string => withCommas(unknown);

export const describeAttempts = ({ requests, attempts = requests }: Figures): string =>
  requests === 0 ? noFigure : (attempts / requests).toFixed(1);

/** Most anomalies have a row only if one was found, because not every kind of node is searched for them. */
function rowsOf(
  columns: readonly Figures[],
  { sides, zones, unavailable, findsStaleReads = false }: FaultImpact,
): TableRow[] {
  const row = (
    label: string,
    text: (each: Figures) => string,
    bad?: (each: Figures) => number,
  ): TableRow => ({
    label,
    isPart: false,
    cells: columns.map((each) => ({ text: text(each), isBad: (bad?.(each) ?? 0) > 0 })),
  });
  const badRow = (label: string, count: (each: Figures) => number) =>
    row(label, (each) => withCommas(count(each)), count);
  const isRetried = columns.some(hasRetries);
  const found = columns.some(({ failed }) => failed > 0) ? groupsOf(columns, sides, unavailable, zones) : [];
  // A retried request has met several nodes, so the finer groups say little about it.
  const groups = found.filter(({ remark }) => !isRetried || remark !== "while running");
  const inDoubt = found.filter((group) => columns.some((each) => countAt(each, group).unknown > 0));
  const partRow = (group: NodeGroup, text: (count: RequestCount) => string, isBad: boolean): TableRow => ({
    ...row(
      `at ${groupLabel(group)}`,
      (each) => text(countAt(each, group)),
      (each) => (isBad ? countAt(each, group).failed : 0),
    ),
    isPart: true,
  });
  return [
    row("requests", ({ requests }) => withCommas(requests)),
    badRow("failed", ({ failed }) => failed),
    ...groups.map((group) => partRow(group, describeShare, true)),
    ...(columns.some(({ attempts }) => attempts !== undefined)
      ? [row("attempts per request", describeAttempts)]
      : []),
    ...(inDoubt.length > 0 ? [row("outcome unknown", describeUnknown)] : []),
    ...(isRetried ? [] : inDoubt.map((group) => partRow(group, describeUnknown, false))),
    ...(["reads", "writes"] as const)
      .filter((kind) => columns.some((each) => each[kind] !== null))
      .flatMap((kind) => [
        row(`ok ${kind}, median`, (each) => describeMs(each[kind]?.medianMs)),
        row(`ok ${kind}, p99`, (each) => describeMs(each[kind]?.p99Ms)),
      ]),
    row("longest gap between successes", ({ longestStallMs }) => describeMs(longestStallMs)),
    ...anomalyLabels
      .filter(
        ([kind]) =>
          (kind === "stale read" && findsStaleReads) || columns.some(({ anomalies }) => anomalies[kind] > 0),
      )
      .map(([kind, label]) => badRow(label, ({ anomalies }) => anomalies[kind])),
  ];
}

const isOfExcerpt = ({ during, after }: FaultImpact): boolean =>
  [during.witness, after?.witness].includes("part");

/** A brief fault shows in the requests that follow it. */
function countOf({ during, after, isBrief = false }: FaultImpact): Omit<RequestCount, "unknown"> {
  if (!isBrief) return during;
  return { requests: during.requests + after!.requests, failed: during.failed + after!.failed };
}

/** "19 % of requests failed", for the end of a fault's row. Null when none has. A share of the calm after a brief fault would say little. */
export function impactSummary(impact: FaultImpact): string | null {
  const count = countOf(impact);
  if (impact.recovery?.isRecovered === false) return "not recovered";
  if (count.failed === 0 || isOfExcerpt(impact)) return null;
  if (impact.isBrief === true) return `${counted(count.failed, "request")} failed`;
  return count.requests < percentFrom
    ? `${count.failed} of ${counted(count.requests, "request")} failed`
    : `${describePercent(count)} of requests failed`;
}

/** A node that does not run records no request, and the lab records only its own. Null if none can be missing. */
export function describeUnseen(
  columns: readonly (Figures | null)[],
  unavailable: readonly string[],
): string | null {
  const witness = columns.find((each) => each?.witness === "node" || each?.witness === "old")?.witness;
  if (witness === undefined || unavailable.length === 0) return null;
  return `Requests ${witness === "node" ? "from outside the lab " : ""}to ${nodesLabel(unavailable)} may be missing.`;
}

function headlineOf(impact: FaultImpact): string {
  const [{ during, isBrief = false }, count] = [impact, countOf(impact)];
  const when = `${isBrief ? (during.requests === 0 ? "after" : "during or after") : "during"} this fault`;
  const unseen =
    describeUnseen([impact.before, during, impact.after], impact.unavailable) ??
    (impact.hasGap === true ? "Some requests may be missing." : null);
  const noun = unseen === null ? "request" : "recorded request";
  const share =
    isBrief || count.requests < percentFrom
      ? `${withCommas(count.failed)} of ${counted(count.requests, noun)}`
      : `${describeShare(count)} of the ${noun}s`;
  const { recovery, alongside } = impact;
  return [
    `${count.failed === 0 ? `No ${noun}` : share} failed ${when}.`,
    ...(unseen === null ? [] : [unseen]),
    ...(recovery?.isRecovered === false ? [describeRecovery(recovery, alongside.length > 0)] : []),
  ].join(" ");
}

export const hasRetries = ({ requests, attempts = requests }: Figures): boolean => attempts > requests;

export const retriesNote = "A retried request counts once, at the node of its first attempt.";

export const caveats = {
  client: [],
  part: ["This page has only a part of the requests. session.lightcone has them all."],
  node: [
    "Requests from outside the lab are counted from the nodes' reports, so they may be late or missing.",
  ],
  old: ["This older recording has the nodes' view. It may lack requests to a node that was down or paused."],
} as const;

function notesOf({ alongside, after, endedAt, unavailable, recovery }: FaultImpact): string[] {
  const more = alongside.length - namedMax;
  const others = [...alongside.slice(0, namedMax), ...(more > 0 ? [`and ${more} more`] : [])];
  const overlap = others.length > 0 ? [`It overlaps with: ${others.join("; ")}.`] : [];
  if (recovery !== undefined) {
    // The headline says that a cluster has not recovered.
    const note = recovery.isRecovered
      ? describeRecovery(recovery, overlap.length > 0)
      : describeRetryShare(recovery);
    return [...(note === null ? [] : [note]), ...overlap];
  }
  if (overlap.length > 0) return overlap;
  // A node that resumes records the requests that waited for it as if they began then.
  if (after?.lastFailedAt == null || describeUnseen([after], unavailable) !== null) return [];
  return [`The last failed request began ${duration(after.lastFailedAt - endedAt!)} after the fault ended.`];
}

const forgotten: ImpactTable = {
  headline: "This fault has no measurements.",
  columns: [],
  rows: [],
  notes: ["This period has more requests than the index of a long recording keeps."],
};

/** The table of a row of the outline. Null when it has none. */
export function tableOfRow(row: {
  readonly impact?: FaultImpact;
  readonly isImpactForgotten?: true;
}): ImpactTable | null {
  if (row.impact !== undefined) return impactTable(row.impact);
  return row.isImpactForgotten ? forgotten : null;
}

export function impactTable(impact: FaultImpact): ImpactTable {
  if (isOfExcerpt(impact)) return { ...forgotten, notes: caveats.part };
  const { requests, anomalies } = impact.during;
  const isEmpty = requests === 0 && Object.values(anomalies).every((count) => count === 0);
  const names = (["before", "during", "after"] as const).filter(
    (name) => impact[name] !== null && !(name === "during" && isEmpty),
  );
  const columns = names.map((name) => impact[name]!);
  return {
    headline: headlineOf(impact),
    columns: names,
    rows: rowsOf(columns, impact),
    notes: [
      ...notesOf(impact),
      ...Object.entries(impact.shortMs ?? {}).map(
        ([name, ms]) =>
          `“${capitalised(name)}” covers only ${describeMs(ms)}, because another fault began or ended.`,
      ),
      ...(columns.some(hasRetries) ? [retriesNote] : []),
      ...(impact.hasGap === true
        ? ["The recording has a gap in this period, so requests may be missing."]
        : []),
      ...new Set(columns.flatMap(({ witness }) => caveats[witness])),
    ],
  };
}
