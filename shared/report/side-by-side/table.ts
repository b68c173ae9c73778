/**
 * A table of runs side by side: what the clients saw during each fault, and in all. The terminal, the window and the
 * exported page print the same table. A column has one run for each seed. Columns may have different faults.
 */
import { counted, ordinal } from "../../text/phrases.ts";
import { duration } from "../../text/time.ts";
import { anomalyLabels, caveats, describeUnseen, hasRetries, retriesNote } from "../../trace/impact/table.ts";
import {
  attemptsRow,
  countRow,
  describeRange,
  noFigure,
  recoveryRow,
  type Row,
  type Samples,
  shareRow,
  timeRow,
} from "./rows.ts";
import type { RunFigures } from "../../trace/outline/run-figures.ts";
import { togetherMs } from "../../trace/impact/fault-spans.ts";
import { countAt, groupLabel, groupsOf, type NodeGroup } from "../../trace/impact/groups.ts";

/** Of more faults, those with the most failed requests are listed. */
const faultsMax = 12;
const namedMax = 3;
/** A fault's section has a median only if it is this many times that of the whole run, or of another column. */
const slowerFactor = 2;
/** Medians that are closer than this count as alike. */
const slowerMs = 50;

export interface Column {
  readonly title: string;
  /** The conditions that only this column has. */
  readonly about?: readonly string[];
  /** True if its kind of node is not searched for anomalies, so that zero would be a guess. */
  readonly lacksAnomalies?: boolean;
  readonly runs: readonly RunFigures[];
}

interface Section {
  readonly title: string;
  readonly rows: readonly Row[];
}

/** It is plain JSON. */
export interface SideBySide {
  readonly headline: string;
  /** What holds for all columns, as one line. */
  readonly conditions: string;
  readonly columns: readonly { readonly title: string; readonly about: string }[];
  readonly sections: readonly Section[];
  readonly notes: readonly string[];
}

/** Faults of two runs are the same if their titles and turns are. A run's first fault of a title has turn 1. */
type FaultFigures = RunFigures["intervals"][number] & { readonly turn: number; readonly place: number };

/** One fault, in each run that has it. */
interface MatchedFault {
  readonly found: readonly FaultFigures[];
  readonly byColumn: readonly (readonly FaultFigures[])[];
  readonly samples: Samples;
  /** The titles of the faults that began and ended with it, and have no section of their own. */
  readonly partners?: readonly string[];
}

const keyOf = ({ title, turn }: FaultFigures): string => `${turn} ${title}`;
const kinds = ["reads", "writes"] as const;

function faultsIn({ runs }: Column): FaultFigures[] {
  return runs.flatMap(({ intervals }) => {
    const turns = new Map<string, number>();
    return intervals.map((fault, place) => {
      const turn = (turns.get(fault.title) ?? 0) + 1;
      turns.set(fault.title, turn);
      return { ...fault, turn, place };
    });
  });
}

function faultsOf(columns: readonly Column[]): MatchedFault[] {
  const byColumn = columns.map((column) => Map.groupBy(faultsIn(column), keyOf));
  const inOrder = columns.flatMap(faultsIn).sort((a, b) => a.place - b.place);
  return [...Map.groupBy(inOrder, keyOf)].map(([key, found]) => ({
    found,
    byColumn: byColumn.map((faults) => faults.get(key) ?? []),
    samples: byColumn.map((faults) => faults.get(key)?.map(({ during }) => during) ?? []),
  }));
}

const isAlike = ({ alongside, during, durationMs }: FaultFigures, other: FaultFigures): boolean =>
  alongside.includes(other.title) &&
  Math.abs((durationMs ?? 0) - (other.durationMs ?? 0)) < togetherMs &&
  Math.abs(during.requests - other.during.requests) <= during.requests / 100 &&
  Math.abs(during.failed - other.during.failed) <= during.requests / 100;

/** The same requests began during both, apart from those between two signals to real processes. */
function areSimultaneous(a: MatchedFault, b: MatchedFault): boolean {
  return a.byColumn.every((seeds, column) => {
    const others = b.byColumn[column]!;
    return seeds.length === others.length && seeds.every((fault, seed) => isAlike(fault, others[seed]!));
  });
}

/** Faults of single nodes that happen together would have the same section twice. */
function joinSimultaneous(faults: readonly MatchedFault[]): MatchedFault[] {
  const isOfNode = ({ found }: MatchedFault) => found[0]!.sides.length === 1 && found[0]!.turn === 1;
  const firstOf = (fault: MatchedFault) =>
    (isOfNode(fault) &&
      faults.find((other) => isOfNode(other) && (other === fault || areSimultaneous(other, fault)))) ||
    fault;
  return Array.from(Map.groupBy(faults, firstOf).values(), ([first, ...others]) => ({
    ...first!,
    partners: others.map(({ found }) => found[0]!.title),
  }));
}

// Seeds differ by milliseconds.
const rounded = (ms: number): string => duration(ms < 1_000 ? Math.round(ms) : Math.round(ms / 100) * 100);

/** "for 4.5 s", over all runs that have the fault. */
function describeLength(found: readonly FaultFigures[]): string {
  const lengths = found.flatMap(({ durationMs }) => durationMs ?? []);
  if (lengths.length === 0) return "until the end";
  const range = describeRange(rounded(Math.min(...lengths)), rounded(Math.max(...lengths)));
  return `for ${range}${lengths.length < found.length ? ", or until the end" : ""}`;
}

const quoted = (each: string): string => `“${each}”`;

function describeFault({ found, partners = [] }: MatchedFault): string {
  const { title, turn } = found[0]!;
  const overlapping = new Set(found.flatMap(({ alongside }) => alongside));
  const others = [...overlapping].filter((each) => !partners.includes(each)).map(quoted);
  const named = others.length > namedMax ? counted(others.length, "other fault") : others.join(", ");
  const which = turn === 1 ? "" : `the ${ordinal(turn)} `;
  return `During ${which}${[title, ...partners].map(quoted).join(" and ")} (${describeLength(found)})${others.length === 0 ? "" : `, which overlaps with ${named}`}`;
}

function faultSection(fault: MatchedFault, whole: Samples): Section {
  const { samples, found } = fault;
  const { sides, zones } = found[0]!;
  const unavailable = found.flatMap((each) => each.unavailable);
  const isAside = ({ state, nodes, remark }: NodeGroup) =>
    state === "running" && remark !== "while running" && sides.length === 1 && !sides[0]!.includes(nodes[0]!);
  const groups = groupsOf(samples.flat(), sides, unavailable, zones).sort(
    (a, b) => Number(isAside(a)) - Number(isAside(b)),
  );
  const nameOf = (group: NodeGroup) =>
    groupLabel(group, isAside(group) && groups.length > 1 && zones === undefined ? "the others" : undefined);
  const parts =
    groups.length > 1 && samples.flat().some(({ failed }) => failed > 0)
      ? groups.map((group) => shareRow(`failed at ${nameOf(group)}`, samples, (each) => countAt(each, group)))
      : [];
  const slowed = kinds.filter((kind) => {
    const medians = (of: Samples) => of.flat().flatMap((each) => each[kind]?.medianMs ?? []);
    const fastest = Math.min(...medians(samples), ...medians(whole));
    return medians(samples).some((ms) => ms >= Math.max(fastest * slowerFactor, fastest + slowerMs));
  });
  return {
    title: describeFault(fault),
    rows: [
      shareRow("failed in total", samples, (each) => each),
      ...parts,
      ...slowed.map((kind) => medianRow(kind, samples)),
      ...attemptRows(samples),
      ...aftermathRows(fault),
    ],
  };
}

const attemptRows = (samples: Samples): Row[] =>
  samples.flat().some(hasRetries) ? [attemptsRow(samples)] : [];

/** None if all runs have recovered at once. */
function aftermathRows({ found, byColumn }: MatchedFault): Row[] {
  if (found.every(({ recovery }) => (recovery?.ms ?? 0) === 0)) return [];
  const after = byColumn.map((seeds) => seeds.flatMap((each) => each.after ?? []));
  const undisturbed = { isRecovered: true, ms: 0, isolated: 0 };
  const recoveries = byColumn.map((seeds) =>
    seeds.flatMap(
      (each) => each.recovery ?? (each.after?.requests && each.after.failed === 0 ? undisturbed : []),
    ),
  );
  return [shareRow("failed afterwards", after, (each) => each), recoveryRow(recoveries)];
}

const medianRow = (kind: (typeof kinds)[number], samples: Samples, fullMs?: number): Row =>
  timeRow(`ok ${kind}, median`, samples, (each) => each[kind]?.medianMs, fullMs);

/** Conflicts and losses have a row only if one was found, as in the table of a fault. All latencies have one scale. */
function wholeSection(columns: readonly Column[], samples: Samples): Section {
  const all = samples.flat();
  const slowestMs = Math.max(...all.flatMap((each) => kinds.map((kind) => each[kind]?.p99Ms ?? 0)));
  const searched = samples.map((seeds, index) => (columns[index]!.lacksAnomalies === true ? [] : seeds));
  const requests = countRow("requests", "plain", samples, (each) => each.requests);
  const rows = [
    // The headline has a number that is the same everywhere.
    ...(all.every((each) => each.requests === all[0]!.requests) ? [] : [requests]),
    countRow("failed", "failure", samples, ({ failed }) => failed),
    ...attemptRows(samples),
    ...anomalyLabels
      .filter(([kind]) =>
        searched.flat().some(({ anomalies }) => kind === "stale read" || anomalies[kind] > 0),
      )
      .map(([kind, label]) => countRow(label, "anomaly", searched, ({ anomalies }) => anomalies[kind])),
    ...kinds
      .filter((kind) => all.some((each) => each[kind] !== null))
      .flatMap((kind) => [
        medianRow(kind, samples, slowestMs),
        timeRow(`ok ${kind}, p99`, samples, (each) => each[kind]?.p99Ms, slowestMs),
      ]),
    timeRow("longest gap between successes", samples, ({ longestStallMs }) => longestStallMs),
  ];
  return { title: "Whole run", rows };
}

function caveatsOf(columns: readonly Column[]): string[] {
  const found = columns.flatMap(({ title, runs }) =>
    [...new Set<string>(runs.flatMap(({ whole }) => caveats[whole.witness]))].map((text) => ({
      title,
      text,
    })),
  );
  return [...Map.groupBy(found, ({ text }) => text)].flatMap(([text, own]) =>
    own.length === columns.length ? text : own.map(({ title }) => `${title}: ${text}`),
  );
}

interface Words {
  readonly headline: string;
  readonly conditions: readonly string[];
  readonly notes: readonly string[];
}

const worst = ({ found }: MatchedFault) => Math.max(...found.map(({ during }) => during.failed));

export function sideBySide(columns: readonly Column[], { headline, conditions, notes }: Words): SideBySide {
  const whole = columns.map(({ runs }) => runs.map((run) => run.whole));
  const matched = faultsOf(columns);
  const withRequests = matched.filter(({ found }) => found.some(({ during }) => during.requests > 0));
  const faults = joinSimultaneous(withRequests);
  const unlisted = faults.toSorted((a, b) => worst(b) - worst(a)).slice(faultsMax);
  const listed = faults.filter((fault) => !unlisted.includes(fault));
  const isPartial = listed.some(({ samples }) =>
    samples.some((seeds, column) => seeds.length > 0 && seeds.length < whole[column]!.length),
  );
  const isLacking = listed.some(({ samples }) =>
    samples.some((seeds, column) => seeds.length === 0 && whole[column]!.length > 0),
  );
  const partlySeen = columns.flatMap(({ runs }) => runs.filter((run) => run.whole.witness !== "client"));
  const unavailable = partlySeen.flatMap(({ intervals }) => intervals.flatMap((each) => each.unavailable));
  const unseen = describeUnseen(whole.flat(), [...new Set(unavailable)]);
  return {
    headline: unseen === null ? headline : `${headline}. ${unseen}`,
    conditions: conditions.join(" · "),
    columns: columns.map(({ title, about = [] }) => ({ title, about: about.join(" · ") })),
    sections: [...listed.map((fault) => faultSection(fault, whole)), wholeSection(columns, whole)],
    notes: [
      ...notes,
      ...(isLacking ? [`“${noFigure}” means that the fault did not occur in that run.`] : []),
      ...(isPartial ? ["The seeds had different faults. A range covers the seeds that had the fault."] : []),
      ...(withRequests.length < matched.length
        ? ["Faults during which no request began are not listed."]
        : []),
      ...(unlisted.length > 0
        ? [`Of ${faults.length} faults, the ${faultsMax} with the most failed requests are listed.`]
        : []),
      ...(whole.flat().some(({ failed }) => failed > 0)
        ? ["“Failed” includes requests whose outcome is unknown."]
        : []),
      ...(whole.flat().some(hasRetries) ? [retriesNote] : []),
      ...caveatsOf(columns),
    ],
  };
}
