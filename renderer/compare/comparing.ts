/** The comparison that the window shows: reading two sessions, and walking through their differences. */
import { create } from "zustand";
import { messageOf } from "../../shared/text/phrases.ts";
import {
  type Both,
  compareRuns,
  type Comparison,
  type DifferenceKind,
  type Row,
} from "../../shared/trace/compare/comparison.ts";
import type { Pair, PairedRun } from "../../shared/trace/compare/pairs.ts";
import type { SideBySide } from "../../shared/report/side-by-side/table.ts";
import { twoRunsTable } from "../../shared/report/side-by-side/tables.ts";
import { Causality } from "../../shared/trace/order/causality.ts";
import { EventLog } from "../../shared/trace/event-log.ts";
import { inSlices } from "../base/slices.ts";
import { callAgreed } from "../base/allow-code.ts";
import { labStore } from "../base/store.ts";
import { groupedCount } from "../base/format.ts";
import { carriesDataIn } from "../../shared/trace/order/data-messages.ts";

interface Recording {
  readonly title: string;
  readonly session: string;
}

interface Run extends Recording {
  readonly eventLog: EventLog;
  readonly causality: Causality;
  readonly dataOrder: Causality;
}

export interface Shown {
  readonly title: string;
  readonly runs: Both<Run>;
  readonly comparison: Comparison;
  readonly table: SideBySide | null;
  readonly hasBackground: boolean;
}

interface Comparing {
  /** Kept while it is not open, so that somebody can look at one run and come back. */
  readonly shown: Shown | null;
  readonly isOpen: boolean;
  readonly part: "table" | "differences";
  readonly row: Row | null;
  /** The kind of the differences that are walked through; null for all. */
  readonly kind: DifferenceKind | null;
  readonly progress: { readonly label: string; readonly share?: number } | null;
  readonly error: string | null;
}

export const useComparing = create<Comparing>()(() => ({
  shown: null,
  isOpen: false,
  part: "table",
  row: null,
  kind: null,
  progress: null,
  error: null,
}));

const eventsMax = 200_000;
const pageLimit = 5_000;
let ending = new AbortController();

export function cancelComparing(): void {
  ending.abort();
  useComparing.setState({ progress: null, error: null });
}

export function openComparison(): void {
  // Keys must not act on a selected node that cannot be seen.
  labStore.setState({ selection: null, enlarged: null });
  useComparing.setState({ isOpen: true });
}

export const closeComparison = (): void => useComparing.setState({ isOpen: false });

type Source = Run | Recording | PairedRun;

export async function compare(
  title: string,
  sources: Both<Source> & Pick<Pair, "opensWith">,
  hasBackground = false,
): Promise<void> {
  cancelComparing();
  const { signal } = (ending = new AbortController());
  const tell = (progress: Comparing["progress"]) => {
    signal.throwIfAborted();
    useComparing.setState({ progress });
  };
  try {
    const runs = { left: await runOf(sources.left, tell), right: await runOf(sources.right, tell) };
    const work = compareRuns({ left: runs.left.eventLog, right: runs.right.eventLog }, hasBackground);
    const comparison = await inSlices(work, signal, (share) => tell({ label: "Comparing…", share }));
    if (comparison === null) return;
    const kind = sources.opensWith ?? null;
    const row = walkedOf(comparison, kind)[0] ?? null;
    const table = twoRunsTable(runs);
    // A built-in pair is a lesson on its differences. Runs that have been read are compared again from among those.
    const isOfRecordings = "session" in sources.left && !("eventLog" in sources.left);
    useComparing.setState({
      shown: { title, runs, comparison, table, hasBackground },
      part: table !== null && isOfRecordings ? "table" : "differences",
      row,
      kind,
      progress: null,
    });
    openComparison();
  } catch (error) {
    if (!signal.aborted) useComparing.setState({ progress: null, error: messageOf(error) });
  }
}

async function runOf(source: Source, tell: (progress: Comparing["progress"]) => void): Promise<Run> {
  if ("eventLog" in source) return source;
  const { title } = source;
  const connection = labStore.getState().connection!;
  tell({ label: `${"session" in source ? "Opening" : "Simulating"} “${title}”…` });
  const found =
    "session" in source
      ? source
      : await callAgreed("scenario.record", { scenario: source.scenario, seed: source.seed });
  if (found === undefined)
    throw new Error(`“${title}” was not simulated, because its code was not allowed to run.`);
  const { session } = found;
  const { events: size } = await connection.call("session.open", { session });
  if (size > eventsMax)
    throw new Error(
      `“${title}” has more than ${groupedCount(eventsMax)} events: compare it with the command “lightcone compare”.`,
    );
  const eventLog = new EventLog();
  for (let after = 0; after < size; after += pageLimit) {
    tell({ label: `Reading “${title}”…`, share: after / size });
    eventLog.append((await connection.call("events.page", { session, after, limit: pageLimit })).events);
  }
  return {
    title,
    session,
    eventLog,
    causality: new Causality(eventLog),
    dataOrder: new Causality(eventLog, carriesDataIn(eventLog)),
  };
}

export const walkedOf = ({ differences }: Comparison, kind: DifferenceKind | null): readonly Row[] =>
  kind === null ? differences : differences.filter((row) => row.kind === kind);

/** Goes to the next or previous difference. After the last comes the first. */
export function walk(by: 1 | -1): void {
  const { shown, row, kind, part } = useComparing.getState();
  if (shown === null) return;
  if (part === "table") return useComparing.setState({ part: "differences" });
  const walked = new Set(walkedOf(shown.comparison, kind));
  const rows = by === 1 ? shown.comparison.rows : shown.comparison.rows.toReversed();
  const ahead = rows.slice(row === null ? 0 : rows.indexOf(row) + 1).concat(rows);
  useComparing.setState({ row: ahead.find((each) => walked.has(each)) ?? row });
}
