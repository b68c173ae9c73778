/**
 * A table of runs side by side: what the clients saw in each phase, and in all. The terminal, the window and the
 * exported page print the same table. A column has one run for each seed. Columns may have different phases.
 * The rows are those of the table of phases (shared/trace/impact/measures.ts).
 */
import { capitalised, withCommas } from "../../text/phrases.ts";
import { duration } from "../../text/time.ts";
import {
  failedMeasure,
  latencyMeasures,
  type Measure,
  measures,
  type Reading,
} from "../../trace/impact/measures.ts";
import type { PhasePart } from "../../trace/impact/phase-figures.ts";
import { caveatsOf, partOfPhase, partsIn } from "../../trace/impact/phase-table.ts";
import { harmOf, worstOf } from "../../trace/impact/phases.ts";
import { describeUnseen, noFigure, retriesNote } from "../../trace/impact/table.ts";
import type { RunFigures } from "../../trace/outline/run-figures.ts";
import { type MatchedPhase, matchPhases, type MeasuredPhase } from "./matching.ts";
import { differencesIn } from "./mismatch.ts";
import { describeRange, type Row, rowOf } from "./rows.ts";

/** Of more phases, the first and the worst are listed. */
const phasesMax = 12;
/** The zones have their medians only if one is this many times another. */
const slowerFactor = 2;
/** Medians that are closer than this count as alike. */
const slowerMs = 50;

export interface Column {
  readonly title: string;
  /** How a note names it, if another column has the same title. */
  readonly name?: string;
  /** The conditions that only this column has. */
  readonly about?: readonly string[];
  /** True if its kind of node is not searched for anomalies, so that zero would be a guess. */
  readonly lacksAnomalies?: boolean;
  /** True for a recording that the next column simulates with the same setting. */
  readonly isOriginal?: boolean;
  readonly runs: readonly RunFigures[];
}

interface Section {
  readonly title: string;
  readonly rows: readonly Row[];
}

/** It is plain JSON. */
export interface SideBySide {
  readonly headline: string;
  /** Why the table may mislead. It stands above the table. */
  readonly warning: string | null;
  /** What holds for all columns, as one line. */
  readonly conditions: string;
  readonly columns: readonly { readonly title: string; readonly about: string }[];
  readonly sections: readonly Section[];
  readonly notes: readonly string[];
}

// Seeds differ by milliseconds.
const rounded = (ms: number): string => duration(ms < 1_000 ? Math.round(ms) : Math.round(ms / 100) * 100);

/** "for 4.5 s", over all runs that have the phase. */
function describeLength(found: readonly MeasuredPhase[]): string {
  const lengths = found.flatMap(({ from, to, endedBy }) => (endedBy === null ? [] : to! - from));
  if (lengths.length === 0) return "until the end";
  const range = describeRange(rounded(Math.min(...lengths)), rounded(Math.max(...lengths)));
  return `for ${range}${lengths.length < found.length ? ", or until the end" : ""}`;
}

const isZone = ({ kind }: PhasePart): boolean => kind === "zone";

/** Whether the zones of a phase without faults differ sharply in this median. */
function differsByZone({ readPart }: Measure, phase: MeasuredPhase): boolean {
  const medians = phase.figures.parts.filter(isZone).flatMap((zone) => readPart!(zone, phase).value ?? []);
  const fastest = Math.min(...medians);
  return (
    phase.faults.length === 0 &&
    medians.some((ms) => ms >= Math.max(fastest * slowerFactor, fastest + slowerMs))
  );
}

/** What all sections of a table share. */
interface Layout {
  readonly columns: readonly Column[];
  /** The medians that are also given for each zone. */
  readonly byZone: readonly Measure[];
  /** The highest p99. It fills a bar, so that all latencies have one scale. */
  readonly slowestMs: number;
}

function measureRow(
  { label, tone, isTime }: Measure,
  readings: readonly (readonly Reading[])[],
  { columns, slowestMs }: Layout,
): Row {
  const known = readings.map((seeds, index) =>
    tone === "anomaly" && columns[index]!.lacksAnomalies === true
      ? seeds.filter(({ value }) => value)
      : seeds,
  );
  return rowOf({ label, tone }, known, isTime ? slowestMs : 0);
}

/** The window unfolds a row on request. Here, failures are unfolded to zones and sides, and unequal medians to zones. */
function unfoldedParts(measure: Measure, found: readonly MeasuredPhase[], { byZone }: Layout): PhasePart[] {
  if (byZone.includes(measure)) return partsIn(found).filter(isZone);
  const isUnfolded = measure === failedMeasure && found.some(({ figures }) => figures.failed > 0);
  return isUnfolded ? partsIn(found).filter(({ kind }) => kind !== "node") : [];
}

function phaseSection(
  matched: MatchedPhase,
  place: number,
  own: readonly Measure[],
  layout: Layout,
): Section {
  const found = matched.flat();
  const rows = own
    .filter(({ isShown }) => found.some(isShown))
    .flatMap((measure) => [
      measureRow(
        measure,
        matched.map((seeds) => seeds.map(measure.read)),
        layout,
      ),
      ...unfoldedParts(measure, found, layout).map((part) => {
        const read = (phase: MeasuredPhase): Reading | [] => {
          const figures = partOfPhase(phase, part);
          return figures === undefined ? [] : measure.readPart!(figures, phase);
        };
        const readings = matched.map((seeds) => seeds.flatMap(read));
        return measureRow({ ...measure, label: `${measure.label} at ${part.name}` }, readings, layout);
      }),
    ]);
  const names = [...new Set(found.map(({ name }) => name))].join(", or ");
  return { title: `Phase ${place + 1}: ${names} (${describeLength(found)})`, rows };
}

function wholeSection(layout: Layout): Section {
  const samples = layout.columns.map(({ runs }) => runs.map(({ whole }) => whole));
  const phases = layout.columns.flatMap(({ runs }) => runs.flatMap((run) => run.phases));
  const requests = samples.map((seeds) =>
    seeds.map(({ requests: value }) => ({ text: withCommas(value), isBad: false, value })),
  );
  // The headline has a number that is the same everywhere.
  const isEqual = new Set(requests.flat().map(({ value }) => value)).size <= 1;
  const rows = measures.flatMap((measure) => {
    const { readWhole, isShown } = measure;
    if (readWhole === undefined || (measure !== failedMeasure && !phases.some(isShown))) return [];
    return measureRow(
      measure,
      samples.map((seeds) => seeds.map(readWhole)),
      layout,
    );
  });
  return {
    title: "Whole run",
    rows: [...(isEqual ? [] : [rowOf({ label: "requests", tone: "plain" }, requests)]), ...rows],
  };
}

/** A caveat that holds for only some columns names them. */
function caveatsByColumn(columns: readonly Column[]): string[] {
  const ended = columns.filter(({ runs }) => runs.length > 0);
  const found = ended.flatMap(({ title, name = title, runs }) =>
    Array.from(new Set(runs.flatMap(({ phases }) => caveatsOf(phases))), (text) => ({ name, text })),
  );
  return [...Map.groupBy(found, ({ text }) => text)].flatMap(([text, own]) =>
    own.length === ended.length || text === retriesNote ? text : own.map(({ name }) => `${name}: ${text}`),
  );
}

function warningOf(columns: readonly Column[], matched: readonly MatchedPhase[]): string | null {
  const place = columns.findIndex(({ isOriginal }) => isOriginal);
  if (place === -1) return null;
  const [original, yours] = [columns[place]!, columns[place + 1]!];
  const phases = matched.flatMap((each, index) =>
    each[place]!.map(({ figures: recorded }) => ({
      where: `In phase ${index + 1}`,
      recorded,
      simulated: each[place + 1]!.map(({ figures }) => figures),
    })),
  );
  const differences = differencesIn(phases, {
    where: "In the whole run",
    recorded: original.runs[0]!.whole,
    simulated: yours.runs.map(({ whole }) => whole),
  });
  if (differences.length === 0) return null;
  return [
    "The simulation does not reproduce your recording",
    ...differences,
    `Compare the other settings only with the simulated “${yours.title}”, and confirm the result on real processes.`,
  ].join(". ");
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
  const spans = [...whole.flat(), ...found.map(({ figures }) => figures)];
  const layout = {
    columns,
    byZone: latencyMeasures
      .map(({ median }) => median)
      .filter((median) => found.some((phase) => differsByZone(median, phase))),
    slowestMs: Math.max(...spans.flatMap(({ reads, writes }) => [reads?.p99Ms ?? 0, writes?.p99Ms ?? 0])),
  };
  // A run's only phase would repeat the rows of the whole.
  const own = measures.filter(
    (each) => matched.length > 1 || !each.readWhole || each === failedMeasure || layout.byZone.includes(each),
  );
  const sections = listed.map((each) => phaseSection(each, matched.indexOf(each), own, layout));
  const isPlain = sections.length === 1 && sections[0]!.rows.length === 1 && found[0]!.faults.length === 0;
  const partlySeen = columns.flatMap(({ runs }) => runs.filter((run) => run.whole.witness !== "client"));
  const unavailable = partlySeen.flatMap(({ phases }) => phases.flatMap((each) => each.unavailable));
  const unseen = describeUnseen(whole.flat(), [...new Set(unavailable)]);
  return {
    headline: unseen === null ? headline : `${headline}. ${capitalised(unseen)}.`,
    warning: warningOf(columns, matched),
    conditions: conditions.join(" · "),
    columns: columns.map(({ title, about = [] }) => ({ title, about: about.join(" · ") })),
    sections: [...(isPlain ? [] : sections), wholeSection(layout)],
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
      ...caveatsByColumn(columns),
    ],
  };
}
