/**
 * The requests of a session, summed for its chart: exact counts for each node and column of time, and marks for single
 * requests. Their size is bounded, however long the session is.
 *
 * The width of a column is a power of two of seconds. So earlier sums fit into the columns of a longer session, and the
 * result does not depend on how many steps it was summed in.
 */
import type { TimeMs } from "../../ids.ts";
import type { Condition } from "../conditions.ts";
import type { TimeSpan } from "../search/subject.ts";
import type { ClientOutcome, RequestCount, Witness } from "./figures.ts";
import type { Phase } from "./phases.ts";

const columnsMax = 80;
/** `finer` divides no column beyond this. */
const finestMs = 125;
/** Of more requests, those that would cover each other share the mark of the slowest. */
const unthinnedMax = 5_000;
const places = { perColumn: 4, perDecade: 16 };

export type ChartCount = Pick<RequestCount, "requests" | "failed">;

export interface ChartRequest {
  readonly node: string;
  readonly at: TimeMs;
  /** Null when a history does not say when its client gave up. */
  readonly endedAt: TimeMs | null;
  readonly isOk: boolean;
  /** It has not succeeded, and may have taken effect all the same. */
  readonly isUnknown?: boolean;
}

/** The requests to one node that began in one column. Column 0 begins at the origin. */
export interface Tally extends ChartCount {
  readonly node: string;
  readonly column: number;
}

export interface RequestSums<Request extends ChartRequest = ChartRequest> extends ChartCount {
  readonly origin: TimeMs;
  readonly columnMs: number;
  /** Without the empty ones. */
  readonly tallies: readonly Tally[];
  /** In the order of time. A success never stands for a failure. */
  readonly marks: readonly Request[];
}

export interface ChartFault {
  readonly name: string;
  readonly from: TimeMs;
  /** Null while it lasts. */
  readonly to: TimeMs | null;
  /** The id of its row in the outline. */
  readonly row?: string;
}

/** Requests and attempts count in the column in which they began. Each request has one attempt that is no retry. */
export interface ThroughputColumn extends ChartCount {
  readonly retries: number;
  /** The longest request queue of any node. */
  readonly queue: number;
  /** The attempts that full queues rejected. Those from outside the lab are in no other count. */
  readonly rejected: number;
  /** The requests a second that the running nodes admit together. Null without a limit. */
  readonly capacity: number | null;
}

export interface ThroughputSums {
  readonly columnMs: number;
  /** Without gaps, from the origin of the requests' sums. */
  readonly columns: readonly ThroughputColumn[];
}

/** All that the window's chart shows. It is plain JSON. */
export interface SessionChart {
  readonly span: TimeSpan;
  readonly sums: RequestSums<ClientOutcome>;
  /** Present if the session has had a configured client or a capacity. */
  readonly throughput?: ThroughputSums;
  readonly faults: readonly ChartFault[];
  /** From the first one with a request on, without gaps. */
  readonly phases: readonly Phase[];
  readonly conditions: readonly Condition[];
  readonly witnesses: readonly Witness[];
}

export const waitMsOf = ({ at, endedAt }: ChartRequest): number => (endedAt ?? Infinity) - at;

const requestOrder = (a: ChartRequest, b: ChartRequest): number =>
  a.at - b.at || Number(a.node > b.node) - Number(a.node < b.node);

function thinned<Request extends ChartRequest>(
  all: readonly Request[],
  origin: TimeMs,
  columnMs: number,
): Request[] {
  const slowest = new Map<number, Request>();
  for (const request of all) {
    const ms = waitMsOf(request);
    const across = Math.floor(((request.at - origin) / columnMs) * places.perColumn);
    // From a nanosecond to ten days, which makes fewer than 256 places.
    const up = Math.floor(Math.log10(Math.min(Math.max(ms * 1e6, 1), 1e15)) * places.perDecade);
    const place = (across * 256 + up) * 2 + Number(request.isOk);
    const known = slowest.get(place);
    if (known === undefined || (ms - waitMsOf(known) || requestOrder(known, request)) > 0)
      slowest.set(place, request);
  }
  return [...slowest.values()];
}

interface Extent {
  readonly origin: TimeMs;
  /** The time that the chart shows. */
  readonly lengthMs: number;
  /** A power of two that divides each column, for a chart that stretches a part of its time. */
  readonly finer?: number;
}

/** `earlier` are the sums of other requests, with the same origin. */
export function sumRequests<Request extends ChartRequest>(
  requests: readonly Request[],
  { origin, lengthMs, finer = 1 }: Extent,
  earlier: RequestSums<Request> | null = null,
): RequestSums<Request> {
  const fitting = 1_000 * 2 ** Math.ceil(Math.log2((lengthMs > 0 ? lengthMs : 1) / columnsMax / 1_000));
  const columnMs = Math.max(fitting / finer, Math.min(fitting, finestMs), earlier?.columnMs ?? 0);
  const byNode = new Map<string, Map<number, { requests: number; failed: number }>>();
  const total = { requests: 0, failed: 0 };
  const add = (node: string, sinceMs: number, count: number, failed: number): void => {
    const column = Math.floor(sinceMs / columnMs);
    const columns = byNode.get(node) ?? byNode.set(node, new Map()).get(node)!;
    const tally = columns.get(column) ?? columns.set(column, { requests: 0, failed: 0 }).get(column)!;
    for (const each of [tally, total]) {
      each.requests += count;
      each.failed += failed;
    }
  };
  for (const each of earlier?.tallies ?? [])
    add(each.node, each.column * earlier!.columnMs, each.requests, each.failed);
  for (const { node, at, isOk } of requests) add(node, at - origin, 1, Number(!isOk));
  const tallies = [...byNode.keys()]
    .sort()
    .flatMap((node) => [...byNode.get(node)!].map(([column, count]) => ({ node, column, ...count })))
    .sort((a, b) => a.column - b.column);
  const all = requests.concat(earlier?.marks ?? []);
  const marks = total.requests > unthinnedMax ? thinned(all, origin, Math.max(fitting, columnMs)) : all;
  return { ...total, origin, columnMs, tallies, marks: marks.sort(requestOrder) };
}
