/** The sentences below the chart of requests. */
import type { TimeMs } from "../../shared/ids.ts";
import { counted, withCommas } from "../../shared/text/phrases.ts";
import { duration, elapsed } from "../../shared/text/time.ts";
import {
  type ChartCount,
  type ChartFault,
  type ChartRequest,
  type ThroughputSums,
  waitMsOf,
} from "../../shared/trace/impact/sums.ts";
import type { Charted } from "./layout.ts";

export const describeCount = ({ requests, failed }: ChartCount): string =>
  `${withCommas(failed)} of ${withCommas(requests)} ${requests === 1 ? "request" : "requests"} failed`;

export const describeFault = ({ name, from, to }: ChartFault, origin: TimeMs): string =>
  `At ${elapsed(from - origin, 100)}: ${name}${to !== null && to > from ? `, for ${duration(to - from)}` : ""}`;

function during({ faults }: Charted, at: TimeMs): string {
  const names = faults.filter(({ from, to }) => from <= at && at < (to ?? Infinity)).map(({ name }) => name);
  return names.length === 0 ? "" : ` During: ${names.join("; ")}.`;
}

export function describeRequest(charted: Charted, request: ChartRequest): string {
  const { node, at, endedAt, isOk, isUnknown = false } = request;
  const failure = isUnknown ? "outcome unknown" : "failed";
  const outcome =
    endedAt === null ? "no response" : `${isOk ? "ok" : failure} after ${duration(waitMsOf(request))}`;
  return `Request at ${elapsed(at - charted.sums.origin, 1)} to ${node}: ${outcome}.${during(charted, at)}`;
}

const describeSpan = (column: number, columnMs: number): string =>
  [column, column + 1]
    .map((edge) => elapsed(edge * columnMs, columnMs < 1_000 ? columnMs / 10 : columnMs))
    .join(" to ");

export function describeThroughput(
  charted: Charted,
  { columns, columnMs }: ThroughputSums,
  column: number,
): string {
  const { requests, failed, retries, queue, rejected, capacity } = columns[column]!;
  const parts = [
    describeCount({ requests, failed }),
    counted(retries, "retry", "retries"),
    ...(rejected === 0 ? [] : [`${withCommas(rejected)} rejected as busy`]),
    ...(capacity === null ? [] : [`longest queue ${withCommas(queue)}`]),
  ];
  const middle = charted.sums.origin + (column + 0.5) * columnMs;
  return `From ${describeSpan(column, columnMs)}: ${parts.join(", ")}.${during(charted, middle)}`;
}

/** The column that has this moment, at one node or at all. */
export function describeColumn(charted: Charted, at: TimeMs, node: string | undefined): string {
  const { origin, columnMs, tallies } = charted.sums;
  const column = Math.floor((at - origin) / columnMs);
  const own = tallies.filter((each) => each.column === column && each.node === (node ?? each.node));
  const sum = (what: keyof ChartCount): number => own.reduce((all, each) => all + each[what], 0);
  const span = describeSpan(column, columnMs);
  const count =
    own.length === 0 ? "no requests" : describeCount({ requests: sum("requests"), failed: sum("failed") });
  return `From ${span}, at ${node ?? "all nodes"}: ${count}.${during(charted, at)}`;
}
