/**
 * The figures of a run of programs, under the names that Maelstrom gives them, so that an exercise's targets can be
 * looked up. They come from the clients' history and the host's counts, which are exact also in a limited recording.
 */
import { setStatistics } from "../../../checks/sets/grow-only-set.ts";
import type { History, Outcome } from "../../../checks/types.ts";
import type { MessageCounts, ProgramCounts } from "../counts.ts";
import type { WorkloadName } from "../../../workloads/all.ts";

export interface OperationFigures {
  readonly count: number;
  readonly "ok-count": number;
  readonly "fail-count": number;
  readonly "info-count": number;
}

interface MessageFigures {
  readonly "send-count": number;
  readonly "recv-count": number;
  readonly "msg-count": number;
  /** Null without operations. */
  readonly "msgs-per-op": number | null;
}

export interface SetFigures {
  readonly "attempt-count": number;
  readonly "stable-count": number;
  readonly "lost-count": number;
  readonly "stale-count": number;
  readonly "never-read-count": number;
  /** Whole milliseconds by quantile. Empty without stable elements. */
  readonly "stable-latencies": Readonly<Record<string, number>>;
}

export interface Figures {
  readonly stats: OperationFigures & {
    readonly "ok-fraction": number | null;
    readonly "by-f": Readonly<Record<string, OperationFigures>>;
  };
  /** Null when the counts are not known. */
  readonly net: Readonly<Record<"all" | "clients" | "servers", MessageFigures>> | null;
  /** Only for broadcast and g-set. */
  readonly workload?: SetFigures;
}

export const hasStableLatencies = (workload: WorkloadName): boolean =>
  workload === "broadcast" || workload === "g-set";

/** The operations that count. A "crash" only replaces a client of kafka, and no node takes part in it. */
export const countedIn = (history: History): History => history.filter(({ f }) => f !== "crash");

export function figuresOf(workload: WorkloadName, history: History, counts: ProgramCounts | null): Figures {
  const counted = countedIn(history);
  const all = operationFigures(counted);
  const byKind = [...Map.groupBy(counted, ({ f }) => f)].sort(([a], [b]) => (a < b ? -1 : 1));
  return {
    stats: {
      ...all,
      "ok-fraction": all.count === 0 ? null : all["ok-count"] / all.count,
      "by-f": Object.fromEntries(byKind.map(([f, operations]) => [f, operationFigures(operations)])),
    },
    net: counts === null ? null : netFigures(counts, all.count),
    ...(hasStableLatencies(workload) && { workload: setFigures(history) }),
  };
}

function operationFigures(operations: History): OperationFigures {
  const count = (wanted: Outcome) => operations.filter(({ outcome }) => outcome === wanted).length;
  return {
    count: operations.length,
    "ok-count": count("ok"),
    "fail-count": count("fail"),
    "info-count": count("unknown"),
  };
}

function netFigures({ clients, servers }: ProgramCounts, operations: number): Figures["net"] {
  const figures = ({ sent, received }: MessageCounts): MessageFigures => ({
    "send-count": sent,
    "recv-count": received,
    "msg-count": sent,
    "msgs-per-op": operations === 0 ? null : sent / operations,
  });
  const all = { sent: clients.sent + servers.sent, received: clients.received + servers.received };
  return { all: figures(all), clients: figures(clients), servers: figures(servers) };
}

function setFigures(history: History): SetFigures {
  const { attempts, stable, lost, stale, neverRead, stableLatencies } = setStatistics(history);
  return {
    "attempt-count": attempts,
    "stable-count": stable,
    "lost-count": lost,
    "stale-count": stale,
    "never-read-count": neverRead,
    "stable-latencies": Object.fromEntries(
      stableLatencies.map(({ quantile, ms }) => [quantile, Math.round(ms)]),
    ),
  };
}
