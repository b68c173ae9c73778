/**
 * A table of runs side by side: what the clients saw in each phase, and in all. The terminal, the window and the
 * exported page print the same table. A column has one run for each seed. Columns may have different phases.
 */
import { capitalised } from "../../text/phrases.ts";
import { duration } from "../../text/time.ts";
import type { Figures } from "../../trace/impact/figures.ts";
import type { PhaseFigures, PhasePart } from "../../trace/impact/phase-figures.ts";
import {
  failedLaterLabel,
  hasLateFailures,
  keyOfPart,
  partsIn,
  recoveryCell,
} from "../../trace/impact/phase-table.ts";
import { harmOf, worstOf } from "../../trace/impact/phases.ts";
import {
  anomalyLabels,
  caveats,
  describeUnseen,
  hasRetries,
  noFigure,
  retriesNote,
} from "../../trace/impact/table.ts";
import { type MatchedPhase, matchPhases, type MeasuredPhase } from "./matching.ts";
import {
  attemptsRow,
  countRow,
  describeRange,
  recoveryRow,
  type Row,
  type Samples,
  shareRow,
  timeRow,
} from "./rows.ts";
import type { RunFigures } from "../../trace/outline/run-figures.ts";

/** Of more phases, the first and the worst are listed. */
const phasesMax = 12;
/** The phases have their medians only if one is this many times another. The same holds for zones. */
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

const kinds = ["reads", "writes"] as const;
type Kind = (typeof kinds)[number];

// Seeds differ by milliseconds.
const rounded = (ms: number): string => duration(ms < 1_000 ? Math.round(ms) : Math.round(ms / 100) * 100);

/** "for 4.5 s", over all runs that have the phase. */
function describeLength(found: readonly MeasuredPhase[]): string {
  const lengths = found.flatMap(({ from, to, endedBy }) => (endedBy === null ? [] : to! - from));
  if (lengths.length === 0) return "until the end";
  const range = describeRange(rounded(Math.min(...lengths)), rounded(Math.max(...lengths)));
  return `for ${range}${lengths.length < found.length ? ", or until the end" : ""}`;
}

function differSharply(all: readonly Pick<Figures, Kind>[], kind: Kind): boolean {
  const medians = all.flatMap((each) => each[kind]?.medianMs ?? []);
  const fastest = Math.min(...medians);
  return medians.some((ms) => ms >= Math.max(fastest * slowerFactor, fastest + slowerMs));
}

const zonesAmong = (parts: readonly PhasePart[]): PhasePart[] => parts.filter(({ kind }) => kind === "zone");

/** The kinds of request whose median differs sharply: between phases or columns, and between the zones of a phase without faults. */
interface Slowed {
  readonly overall: readonly Kind[];
  readonly byZone: readonly Kind[];
}

function phaseSection(matched: MatchedPhase, place: number, slowed: Slowed): Section {
  const found = matched.flat();
  const samples = matched.map((seeds) => seeds.map(({ figures }) => figures));
  const some = (has: (figures: PhaseFigures) => boolean): boolean => samples.flat().some(has);
  const parts = partsIn(found).filter(({ kind }) => kind !== "node");
  const at = (part: PhasePart): Samples<PhasePart> =>
    samples.map((seeds) =>
      seeds.flatMap((each) => each.parts.filter((own) => keyOfPart(own) === keyOfPart(part))),
    );
  const medianRows = (kind: Kind): Row[] => {
    const zones = slowed.byZone.includes(kind) ? zonesAmong(parts) : [];
    if (zones.length === 0 && !slowed.overall.includes(kind)) return [];
    const ofZones = zones.map((zone) => ({
      ...medianRow(kind, at(zone)),
      label: `ok ${kind}, median at ${zone.name}`,
    }));
    return [medianRow(kind, samples), ...ofZones];
  };
  const limited = samples.map((seeds) => seeds.flatMap(({ queue }) => queue ?? []));
  const rows = [
    shareRow("failed in total", samples, (each) => each),
    some(({ failed }) => failed > 0) &&
      parts.map((part) => shareRow(`failed at ${part.name}`, at(part), (each) => each)),
    found.some(hasLateFailures) &&
      shareRow(failedLaterLabel, samples, ({ requests, failedLater }) => ({ requests, failed: failedLater })),
    kinds.flatMap(medianRows),
    attemptRows(samples),
    limited.flat().length > 0 && countRow("longest queue", "plain", limited, (length) => length),
    some(({ elections }) => elections > 0) &&
      countRow("elections", "plain", samples, ({ elections }) => elections),
    found.some((phase) => recoveryCell(phase).text !== "") && recoveryRow(matched),
  ];
  const names = [...new Set(found.map(({ name }) => name))].join(", or ");
  return {
    title: `Phase ${place + 1}: ${names} (${describeLength(found)})`,
    rows: rows.flat().filter((row) => row !== false),
  };
}

const attemptRows = (samples: Samples): Row[] =>
  samples.flat().some(hasRetries) ? [attemptsRow(samples)] : [];

const medianRow = (kind: Kind, samples: Samples<Pick<Figures, Kind>>, fullMs?: number): Row =>
  timeRow(`ok ${kind}, median`, samples, (each) => each[kind]?.medianMs, fullMs);

/** Conflicts and losses have a row only if one was found, as in the table of phases. All latencies have one scale. */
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

export function sideBySide(columns: readonly Column[], { headline, conditions, notes }: Words): SideBySide {
  const whole = columns.map(({ runs }) => runs.map((run) => run.whole));
  const matched = matchPhases(columns.map(({ runs }) => runs));
  const listed = worstOf(matched, phasesMax, (each) => Math.max(...each.flat().map(harmOf)));
  const isPartial = listed.some((each) =>
    each.some((seeds, column) => seeds.length > 0 && seeds.length < whole[column]!.length),
  );
  const isLacking = listed.some((each) =>
    each.some((seeds, column) => seeds.length === 0 && whole[column]!.length > 0),
  );
  const found = listed.flat(2);
  const measured = found.map(({ figures }) => figures);
  const slowed = {
    overall: kinds.filter((kind) => differSharply(measured, kind)),
    byZone: kinds.filter((kind) =>
      found.some(
        ({ faults, figures }) => faults.length === 0 && differSharply(zonesAmong(figures.parts), kind),
      ),
    ),
  };
  const sections = listed.map((each) => phaseSection(each, matched.indexOf(each), slowed));
  // A run in which nothing was changed has one phase, which may only repeat the whole.
  const isPlain = sections.length === 1 && sections[0]!.rows.length === 1 && found[0]!.faults.length === 0;
  const partlySeen = columns.flatMap(({ runs }) => runs.filter((run) => run.whole.witness !== "client"));
  const unavailable = partlySeen.flatMap(({ phases }) => phases.flatMap((each) => each.unavailable));
  const unseen = describeUnseen(whole.flat(), [...new Set(unavailable)]);
  return {
    headline: unseen === null ? headline : `${headline}. ${capitalised(unseen)}.`,
    conditions: conditions.join(" · "),
    columns: columns.map(({ title, about = [] }) => ({ title, about: about.join(" · ") })),
    sections: [...(isPlain ? [] : sections), wholeSection(columns, whole)],
    notes: [
      ...notes,
      ...(isLacking
        ? [`“${noFigure}” means that the phase did not occur in that run, or had no request.`]
        : []),
      ...(isPartial ? ["The seeds had different phases. A range covers the seeds that had the phase."] : []),
      ...(listed.length < matched.length
        ? [`Of ${matched.length} phases, the first and the ${phasesMax - 1} worst are listed.`]
        : []),
      ...(whole.flat().some(({ failed }) => failed > 0)
        ? ["“Failed” includes requests whose outcome is unknown."]
        : []),
      ...(whole.flat().some(hasRetries) ? [retriesNote] : []),
      ...caveatsOf(columns),
    ],
  };
}
