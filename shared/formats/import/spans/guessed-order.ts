/**
 * Marks the steps that may not follow the step before them in their lane: because their times are too close to tell, or
 * because the lane may hold several replicas of a service.
 */
import { importDetail } from "../../../trace/imported/imported.ts";
import type { Problems } from "../problems.ts";
import type { ForeignStep } from "../steps.ts";
import type { Visits } from "./replicas.ts";
import { roundingMoveMsMax } from "./rounding.ts";
import type { SpanStep } from "./step.ts";
import { isPoll, roundingMs } from "./tree.ts";

const reasons = {
  equal: "This and the event before it have the same time, so the trace does not say which came first.",
  rounded:
    "The times of this process are rounded to a millisecond, so the trace does not say whether this or the event before it came first.",
  moved: "A request was moved to fit its caller, so this may be earlier than the event before it.",
  replicas: "The trace does not say whether this and the event before it happened in the same process.",
} as const;

/** `rounded` are the lanes whose starts are cut to milliseconds. The steps must be in the order of their times. */
export function markCloseTimes(steps: readonly SpanStep[], rounded: ReadonlySet<string>): void {
  const latest = new Map<string, SpanStep>();
  for (const step of steps) {
    // The time of an early answer is not in the file.
    if (step.role === "answer") continue;
    const [before, isRounded] = [latest.get(step.host), rounded.has(step.host)];
    latest.set(step.host, step);
    if (before === undefined || isWrittenBefore(before, step, rounded)) continue;
    if (before.node.apartMs !== step.node.apartMs) {
      step.guessedOrder = reasons.moved;
      continue;
    }
    if (isNested(before, step)) continue;
    step.guessedOrder = isRounded ? reasons.rounded : reasons.equal;
    step.detail[importDetail.orderDoubtMs] = isRounded ? roundingMs + roundingMoveMsMax : 0;
  }
}

/** Whether the clock of their process puts two steps in this order. */
function isWrittenBefore(a: SpanStep, b: SpanStep, rounded: ReadonlySet<string>): boolean {
  const gapMs = b.writtenAt - a.writtenAt;
  return rounded.has(a.host) ? gapMs >= roundingMs : gapMs > 0 || (gapMs === 0 && isNext(a, b));
}

/** Where times cannot tell, a child is taken to end before its parent does. */
const isNested = (a: SpanStep, b: SpanStep): boolean =>
  a.node === b.node ||
  (a.role === "start" && a.node === b.node.parent && !isPoll(b.node)) ||
  (a.role === "end" && b.role === "end" && b.node === a.node.parent && a.node.span.kind !== "consumer");

/** A span that starts exactly when its sibling ends is taken to have waited for it. */
const isNext = (a: SpanStep, b: SpanStep): boolean =>
  a.role === "end" &&
  b.role === "start" &&
  a.node.parent === b.node.parent &&
  a.node.span.trace === b.node.span.trace;

export function markReplicas(
  steps: readonly SpanStep[],
  visits: Visits,
  rounded: ReadonlySet<string>,
  problems: Problems,
): void {
  const latest = new Map<string, SpanStep>();
  const answered = new Map<ForeignStep, SpanStep>();
  /** Whichever replicas served two calls, their order is certain if the caller waited for the first. */
  const hasWaited = (answer: SpanStep | undefined, [call, ...others]: SpanStep[]) =>
    answer !== undefined &&
    answer.host === call?.host &&
    others.length === 0 &&
    isWrittenBefore(answer, call, rounded) &&
    visits.shareProcess(answer.node, call.node);
  for (const step of steps) {
    const before = latest.get(step.host);
    latest.set(step.host, step);
    const proven = (step.causes as SpanStep[]).filter((cause) => step.guessedCauses?.has(cause) !== true);
    for (const cause of proven) answered.set(cause, step);
    if (before === undefined || visits.shareProcess(before.node, step.node)) continue;
    if (step.causes.length === 1 && hasWaited(answered.get(before), proven)) continue;
    step.guessedOrder = reasons.replicas;
    if (importDetail.orderDoubtMs in step.detail) delete step.detail[importDetail.orderDoubtMs];
    problems.add(
      step.place,
      "the span does not say which replica of its service it is from, so the order between requests in its lane is a guess: set service.instance.id or host.name in the resource",
    );
  }
}
