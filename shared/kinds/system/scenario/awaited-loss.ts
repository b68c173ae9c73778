/**
 * The awaited loss: postpones the end of a plan's last `lose-answers` until its request has come. A kept test would
 * otherwise miss its bug as soon as the application or the machine is slower than in the hunt.
 *
 * The end cannot simply be left out. It resets the connections that the loss has silenced, and a bug may need that reset
 * or the silence before it. Only the last loss waits, because an earlier one would take the answers of the next.
 */
import type { RecordedEvent } from "../../../events/event.ts";
import { detailOf, isLab } from "../../../events/typed.ts";
import type { AnswerLoss } from "../../../faults/connections.ts";
import type { TimeMs } from "../../../ids.ts";
import { isOfPossibleWrite, usesUpTimes } from "../../../trace/faults/cases.ts";
import { isLostAnswer } from "../../../trace/faults/hits.ts";
import type { Plan, Scenario } from "../../../scenario/schema.ts";
import type { AwaitedFault, RunActivity } from "../../../scenario/run/awaited-fault.ts";

type Entry = Plan["faults"][number];

interface PlannedLoss {
  readonly loss: AnswerLoss;
  readonly from: TimeMs;
  readonly to: TimeMs;
  /** Undefined if the plan's `until` ends it. */
  readonly end: Entry | undefined;
}

const pollEveryMs = 50;
/** Longer than the usual client timeouts. Only a run that misses its request waits so long. */
const keptWaitMs = 10_000;

/** Undefined unless the plan has a loss of answers, and ends its last one. */
function lastLossOf({ faults, until }: Plan): PlannedLoss | undefined {
  const all = faults
    .toSorted((a, b) => a.at - b.at)
    .flatMap((entry) => (entry.do.name === "lose-answers" ? { entry, loss: entry.do.value } : []));
  const index = all.findLastIndex(({ loss }) => loss.share !== 0);
  const [begin, end] = [all[index], all[index + 1]?.entry];
  const to = end?.at ?? until;
  return begin && to !== undefined ? { loss: begin.loss, from: begin.entry.at, to, end } : undefined;
}

export const withAwaitedLoss = (plan: Plan): Plan =>
  lastLossOf(plan) ? { awaitLoss: keptWaitMs, ...plan } : plan;

export class AwaitedLoss implements AwaitedFault {
  readonly planned: PlannedLoss;
  readonly #run: RunActivity;
  readonly #waitMs: TimeMs;
  /** How long the plan lets the loss last after its last operation has begun. */
  readonly #restMs: TimeMs;
  /** True when operations follow the loss, and may rely on the time of its end. */
  readonly #isFollowed: boolean;
  #id: number | undefined;
  #hitAt: TimeMs | undefined;
  /** False while it has hit only possible writes. */
  #isCertain = false;

  static of({ planned, load }: Scenario, run: RunActivity): AwaitedLoss | undefined {
    if (!planned?.awaitLoss) return undefined;
    const last = lastLossOf(planned);
    const times = load?.replay?.map(({ at }) => at) ?? [load?.for ?? 0];
    return last && new AwaitedLoss(last, planned.awaitLoss, times, run);
  }

  private constructor(
    planned: PlannedLoss,
    waitMs: TimeMs,
    operationTimes: readonly TimeMs[],
    run: RunActivity,
  ) {
    const { from, to } = planned;
    this.planned = planned;
    this.#run = run;
    this.#waitMs = waitMs;
    this.#restMs = to - Math.max(from, ...operationTimes.filter((at) => at < to));
    this.#isFollowed = operationTimes.some((at) => at >= to);
  }

  see(event: RecordedEvent): void {
    if (isLab(event, "lose-answers"))
      [this.#id, this.#hitAt, this.#isCertain] = [detailOf(event, "lose-answers").id, undefined, false];
    if (this.#isCertain || !isLostAnswer(event) || detailOf(event, "answer-lost").loss !== this.#id) return;
    this.#isCertain = usesUpTimes(event, this.planned.loss.after);
    const isFirst = this.#hitAt === undefined && isOfPossibleWrite(event);
    if (this.#isCertain || isFirst) this.#hitAt = this.#run.timers.now;
  }

  whenOver(end: () => void): void {
    const { timers } = this.#run;
    if (timers.now >= this.#endsAt) end();
    else timers.set(Math.min(this.#endsAt, timers.now + pollEveryMs), () => this.whenOver(end));
  }

  get #endsAt(): TimeMs {
    const { loss, to } = this.planned;
    // An operation may go on from a possible write to the write that matters, unless it hangs on a silent connection.
    const mayHitAgain =
      !this.#isCertain && loss.times !== undefined && loss.as !== "timeout" && this.#run.calls.underWay > 0;
    if (this.#hitAt === undefined || mayHitAgain) return to + this.#waitMs;
    return this.#isFollowed && this.#hitAt <= to ? to : this.#hitAt + this.#restMs;
  }
}
