/** Aligns the clocks of the processes of a trace. A lane is moved as a whole, so its spans keep their lengths. */
import { Delays, noiseMs, noteShifts, shiftBetween } from "../clock-offsets.ts";
import type { Problems } from "../problems.ts";
import { answerersOf } from "./calls.ts";
import { staysInProcess } from "./lanes.ts";
import {
  arrivalOf,
  causesOf,
  endOf,
  hasEnd,
  isCause,
  lengthOf,
  roundingMs,
  type SpanNode,
  startOf,
} from "./tree.ts";

/** Shifts each lane whose clock is wrong. Only what must have happened counts, so a late server is not taken for one. */
export function alignClocks(
  nodes: readonly SpanNode[],
  rounded: ReadonlySet<string>,
  problems: Problems,
): void {
  const lanes = Map.groupBy(nodes, ({ lane }) => lane);
  const callers = nodes.filter(({ parent }) => parent === null).map(({ lane }) => lane);
  const delays = new Delays([...new Set([...callers, ...lanes.keys()])]);
  const slackMs = (lane: string) => (rounded.has(lane) ? roundingMs : 0);
  for (const node of nodes)
    for (const cause of causesOf(node)) {
      const delayMs = arrivalOf(node) - startOf(cause);
      if (isCause(cause, node) && delayMs < Infinity)
        delays.add(cause.lane, node.lane, delayMs + slackMs(node.lane), delayMs);
    }
  for (const [lane, calls] of lanes) addAnswers(calls, slackMs(lane), delays);
  const shifted = [...delays.shifts()].map(([name, shiftMs]) => {
    for (const node of lanes.get(name)!) node.shiftMs += shiftMs;
    return { name, shiftMs, place: lanes.get(name)![0]!.span.place };
  });
  noteShifts(shifted, problems);
  moveRequests(nodes, slackMs, problems);
}

/**
 * No offset fits a clock that drifts or jumps, or a lane that holds several replicas. There, the spans of one request in
 * one process are moved together, so the times of the caller stay. Parents must come before their children.
 */
function moveRequests(
  nodes: readonly SpanNode[],
  slackMs: (lane: string) => number,
  problems: Problems,
): void {
  const [answering, late] = [new Set<SpanNode>(), new Set<SpanNode>()];
  for (const node of nodes) {
    const { parent, lane } = node;
    if (staysInProcess(node) && node.parent.lane === lane) node.apartMs = node.parent.apartMs;
    else {
      const sent = causesOf(node).reduce(
        (at, cause) => (isCause(cause, node) ? Math.max(at, startOf(cause)) : at),
        -Infinity,
      );
      const leastMs = sent - arrivalOf(node);
      if (late.has(node) || leastMs > slackMs(lane) + noiseMs) {
        const mostMs = answering.has(node) ? endOf(parent!) - endOf(node) : Infinity;
        node.apartMs = shiftBetween(leastMs, Math.max(leastMs, mostMs));
        problems.add(
          node.span.place,
          "the span does not fit its caller, which no constant offset of a clock explains, so the span's work was shifted in time separately from the rest of its lane",
        );
      }
    }
    node.shiftMs += node.apartMs;
    const isLate = (server: SpanNode) => startOf(server) > endOf(node) + slackMs(lane) + noiseMs;
    const answerers = answerersOf(node);
    for (const server of answerers) answering.add(server);
    // A server in the caller's own process has the caller's clock.
    const other = answerers.find((server) => server.lane !== lane || !server.identity.isSure);
    if (other !== undefined && answerers.every(isLate)) late.add(other);
  }
}

/** A server may well close its span this long after its answer has arrived. */
const closingMs = 5;

/**
 * A server that answered has begun before the call ended, and has probably ended by then too. If its spans would fit
 * into the calls, and yet all of them stick out by more than they have to spare, its clock is the better explanation.
 */
function addAnswers(calls: readonly SpanNode[], slackMs: number, delays: Delays<string>): void {
  const suspected = new Map<string, number>();
  for (const call of calls) {
    const [server, ...others] = answerersOf(call);
    if (server === undefined || others.some(({ lane }) => lane !== server.lane)) continue;
    const [delayMs, spareMs] = [endOf(call) - endOf(server), lengthOf(call) - lengthOf(server)];
    delays.add(server.lane, call.lane, endOf(call) + slackMs - startOf(server), delayMs);
    const sticksOut = hasEnd(server) && spareMs >= 0 && -delayMs > Math.max(spareMs, closingMs);
    suspected.set(
      server.lane,
      Math.max(suspected.get(server.lane) ?? -Infinity, sticksOut ? delayMs : Infinity),
    );
  }
  for (const [lane, delayMs] of suspected) if (delayMs < 0) delays.add(lane, calls[0]!.lane, delayMs);
}
