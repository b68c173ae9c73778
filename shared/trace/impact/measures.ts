/**
 * The rows of a phase: what each measures, when it appears, and its words. The table of phases (./phase-table.ts) and
 * the tables of runs side by side (shared/report/side-by-side) both list `measures`, so a row is defined only here.
 */
import { withCommas } from "../../text/phrases.ts";
import type { Figures, RequestCount } from "./figures.ts";
import type { NamedRequest, PhaseFigures, PhasePart } from "./phase-figures.ts";
import { describeEnd, hasOwnFailures, type Phase } from "./phases.ts";
import { describeRecoveryMs } from "./recovery.ts";
import { anomalyLabels, describeAttempts, describeMs, noFigure } from "./table.ts";

export interface Reading {
  /** Empty where the row does not apply to the phase. */
  readonly text: string;
  readonly isBad: boolean;
  /** The request that has this latency. */
  readonly request?: NamedRequest;
  /** The number in `text`, which orders several runs and gives a bar its length. Absent for mere words. */
  readonly value?: number;
  /** For a part of the requests. Runs with different numbers of requests are compared in percent. */
  readonly share?: Omit<RequestCount, "unknown">;
}

export interface Measure {
  readonly label: string;
  readonly tone: "failure" | "anomaly" | "plain";
  /** Its values are milliseconds. */
  readonly isTime?: true;
  /** Whether this phase has something to say in the row. */
  readonly isShown: (phase: Phase) => boolean;
  readonly read: (phase: Phase) => Reading;
  /** Present if the row unfolds to zones, sides and nodes. */
  readonly readPart?: (part: PhasePart, phase: Phase) => Reading;
  /** Present if a whole run has the row too. */
  readonly readWhole?: (whole: Figures) => Reading;
}

type Counted = PhaseFigures | PhasePart;
type Latencies = Pick<Counted, "reads" | "writes" | "p99Requests">;

const words = (text: string, isBad = false): Reading => ({ text, isBad });
export const blank: Reading = words("");
export const missing: Reading = words(noFigure);

const count = (value: number, isBad = false): Reading => ({ text: withCommas(value), isBad, value });

const atLeast = (reading: Reading): Reading => ({ ...reading, text: `at least ${reading.text}` });

const time = (ms: number | null | undefined): Reading =>
  ms == null ? missing : { text: describeMs(ms), isBad: false, value: ms };

const partOf = (requests: number, failed: number): Reading => ({
  ...count(failed),
  share: { requests, failed },
});

/** For a row that needs the figures of its phase. */
function ofFigures(
  isShown: (figures: PhaseFigures, phase: Phase) => boolean,
  read: (figures: PhaseFigures, phase: Phase) => Reading,
): Pick<Measure, "isShown" | "read"> {
  return {
    isShown: (phase) => phase.figures !== null && isShown(phase.figures, phase),
    read: (phase) => (phase.figures === null ? missing : read(phase.figures, phase)),
  };
}

/** For a row that a whole run has too. */
const ofAnySpan = (
  isShown: (figures: PhaseFigures) => boolean,
  read: (figures: Figures) => Reading,
): Pick<Measure, "isShown" | "read" | "readWhole"> => ({ ...ofFigures(isShown, read), readWhole: read });

function readFailed({ requests, failed, failedLater }: Counted, phase: Phase): Reading {
  if (requests === 0) return missing;
  return {
    ...partOf(requests, failed),
    text: `${withCommas(failed)} of ${withCommas(requests)}`,
    isBad: failed > 0 && hasOwnFailures(phase, { ...phase.figures!, failed, failedLater }),
  };
}

const readUnknown = ({ requests, unknown }: Counted): Reading => partOf(requests, unknown);

/** With a fault in force, failures need not be those of an earlier one. */
function readRecovery({ recovery, isAlreadyFailing, faults, endedBy }: Phase): Reading {
  if (isAlreadyFailing && recovery?.isRecovered !== true) return words("already failing", true);
  if (recovery === undefined) return blank;
  const { isRecovered, ms } = recovery;
  if (isRecovered) return { ...words(ms === 0 ? "at once" : describeRecoveryMs(ms)), value: ms };
  if (faults.length > 0) return words("still failing", true);
  return words(`not recovered${endedBy === null ? "" : ` ${describeEnd(endedBy)}`}`, true);
}

function readMargin({ margin }: Phase): Reading {
  if (margin === undefined) return missing;
  if (margin.is !== "spare") return margin.is === "lost" ? words("no quorum", true) : words("unknown");
  return margin.isLowerBound ? atLeast(count(margin.nodes)) : count(margin.nodes);
}

function readAnomalies({ anomalies, limited = [] }: Figures, kind: keyof Figures["anomalies"]): Reading {
  const found = count(anomalies[kind], anomalies[kind] > 0);
  return limited.some((each) => each === kind) ? atLeast(found) : found;
}

export const ranLate = ({ lateMs }: PhaseFigures): boolean => lateMs !== undefined;

export const failedMeasure: Measure = {
  label: "failed",
  tone: "failure",
  ...ofFigures(() => true, readFailed),
  isShown: () => true,
  readPart: readFailed,
  readWhole: ({ failed }) => count(failed, failed > 0),
};

function latencyOf(kind: "reads" | "writes", name: string, read: (of: Latencies) => Reading): Measure {
  const span = ofAnySpan((figures) => figures[kind] !== null, read);
  return { label: `ok ${kind}, ${name}`, tone: "plain", isTime: true, ...span, readPart: read };
}

export const latencyMeasures = (["reads", "writes"] as const).map((kind) => ({
  median: latencyOf(kind, "median", (each) => time(each[kind]?.medianMs)),
  p99: latencyOf(kind, "p99", (each) => {
    const request = each.p99Requests?.[kind];
    return { ...time(each[kind]?.p99Ms), ...(request && { request }) };
  }),
}));

/** In the order of the rows. */
export const measures: readonly Measure[] = [
  failedMeasure,
  {
    label: "the lab ran late",
    tone: "failure",
    isTime: true,
    ...ofFigures(ranLate, ({ lateMs }) =>
      lateMs === undefined ? blank : { text: `for ${describeMs(lateMs)}`, isBad: true, value: lateMs },
    ),
  },
  {
    label: "recovery",
    tone: "failure",
    isTime: true,
    isShown: (phase) => readRecovery(phase) !== blank,
    read: readRecovery,
  },
  {
    label: "failed only after the next change",
    tone: "failure",
    // A run ends by removing its limit, which does not count as a next change.
    ...ofFigures(
      ({ failedLater }, { endedBy }) => endedBy !== null && failedLater > 0,
      ({ requests, failedLater }, { endedBy }) => (endedBy === null ? blank : partOf(requests, failedLater)),
    ),
  },
  {
    label: "outcome unknown",
    tone: "failure",
    ...ofFigures(({ unknown }) => unknown > 0, readUnknown),
    readPart: readUnknown,
  },
  {
    label: "attempts per request",
    tone: "plain",
    ...ofAnySpan(
      ({ attempts }) => attempts !== undefined,
      (each) =>
        each.requests === 0
          ? missing
          : { ...words(describeAttempts(each)), value: (each.attempts ?? each.requests) / each.requests },
    ),
  },
  ...latencyMeasures.flatMap(({ median, p99 }) => [median, p99]),
  {
    label: "longest gap between successes",
    tone: "plain",
    isTime: true,
    ...ofAnySpan(
      ({ longestStallMs }) => longestStallMs !== null,
      ({ longestStallMs }) => time(longestStallMs),
    ),
  },
  {
    label: "longest queue",
    tone: "plain",
    ...ofFigures(
      ({ queue }) => queue !== null,
      ({ queue }) => (queue === null ? missing : count(queue)),
    ),
  },
  {
    label: "elections",
    tone: "plain",
    ...ofFigures(
      ({ elections }) => elections > 0,
      ({ elections }) => count(elections),
    ),
  },
  {
    label: "nodes that may still fail",
    tone: "plain",
    isShown: ({ margin }) => margin !== undefined,
    read: readMargin,
  },
  ...anomalyLabels.map(([kind, label]): Measure => ({
    label,
    tone: "anomaly",
    ...ofAnySpan(
      ({ anomalies, findsStaleReads }) => anomalies[kind] > 0 || (kind === "stale read" && findsStaleReads),
      (figures) => readAnomalies(figures, kind),
    ),
  })),
];
