/**
 * The awaited loss: postpones the end of a planned `lose-answers` until its request has come. A kept test would
 * otherwise miss its bug as soon as the application or the machine is slower than in the hunt.
 *
 * The end cannot simply be left out. It resets the connections that the loss has silenced, and a bug may need that reset
 * or the silence before it. An earlier loss would take the answers of the next, so the rest of the plan and of the replay
 * waits with it. Steps and free loads cannot be held, so with them only the last loss waits.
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
  readonly begin: Entry;
  readonly loss: AnswerLoss;
  /** How many losses begin before it. */
  readonly rank: number;
  readonly isLast: boolean;
  readonly to: TimeMs;
  /** Undefined if the plan's `until` ends it. */
  readonly end: Entry | undefined;
  /** True when another loss begins after its end. */
  readonly holdsPlan: boolean;
}

const pollEveryMs = 50;
/** Longer than the usual client timeouts. Only a run that misses its request waits so long. */
const keptWaitMs = 10_000;

const isEndOf = (loss: AnswerLoss, { share, from = loss.from, to = loss.to }: AnswerLoss): boolean =>
  share === 0 && from === loss.from && to === loss.to;

/** The losses of answers that the plan begins and ends. */
function lossesOf({ faults, until }: Plan): PlannedLoss[] {
  const all = faults
    .toSorted((a, b) => a.at - b.at)
    .flatMap((entry) => (entry.do.name === "lose-answers" ? { entry, loss: entry.do.value } : []))
    .map((each, index) => ({ ...each, index }));
  const begins = all.filter(({ loss }) => loss.share !== 0);
  return begins.flatMap(({ entry: begin, loss, index }, rank) => {
    const end = all.slice(index).find((each) => isEndOf(loss, each.loss));
    const to = end?.entry.at ?? until;
    const holdsPlan = end !== undefined && end.index < begins.at(-1)!.index;
    const isLast = rank === begins.length - 1;
    return to === undefined ? [] : { begin, loss, rank, isLast, to, end: end?.entry, holdsPlan };
  });
}

/** A loss that lost no answer in the failed run has no request to wait for, unless that is true of all. */
export function withAwaitedLoss(plan: Plan, events: Iterable<RecordedEvent>): Plan {
  const losses = lossesOf(plan);
  if (losses.length === 0) return plan;
  const [ids, hits] = [[] as unknown[], new Set<unknown>()];
  for (const event of events)
    if (isLab(event, "lose-answers")) ids.push(detailOf(event, "lose-answers").id);
    else if (isLostAnswer(event)) hits.add(detailOf(event, "answer-lost").loss);
  // The events also have the losses of steps, and a full recording lacks some.
  const isKnown = hits.size > 0 && ids.length === losses.length;
  const idle = new Set(
    losses.filter(({ rank }) => isKnown && !hits.has(ids[rank])).map(({ begin }) => begin),
  );
  const faults = plan.faults.map((entry) => (idle.has(entry) ? { awaitLoss: 0, ...entry } : entry));
  return { awaitLoss: keptWaitMs, ...plan, faults };
}

export class AwaitedLoss implements AwaitedFault {
  readonly planned: PlannedLoss;
  readonly #run: RunActivity;
  readonly #waitMs: TimeMs;
  /** How long the plan lets the loss last after its last operation has begun. */
  readonly #restMs: TimeMs;
  /** True when operations or losses follow the loss, and may rely on the time of its end. */
  readonly #isFollowed: boolean;
  #lossesSeen = 0;
  #id: number | undefined;
  #hitAt: TimeMs | undefined;
  /** False while it has hit only possible writes. */
  #isCertain = false;

  static of({ planned, load, steps }: Scenario, run: RunActivity): AwaitedLoss[] {
    if (planned === undefined) return [];
    const times = load?.replay?.map(({ at }) => at) ?? [load?.for ?? 0];
    const canHold = load?.replay !== undefined && steps.length === 0;
    return lossesOf(planned).flatMap((each) => {
      const waitMs = each.begin.awaitLoss ?? planned.awaitLoss;
      // A hold before the first operation would keep back the very request that it waits for.
      const mayWait = each.isLast || (canHold && (!each.holdsPlan || times.some((at) => at < each.to)));
      return waitMs && mayWait ? new AwaitedLoss(each, waitMs, times, run) : [];
    });
  }

  private constructor(
    planned: PlannedLoss,
    waitMs: TimeMs,
    operationTimes: readonly TimeMs[],
    run: RunActivity,
  ) {
    const { begin, to } = planned;
    this.planned = planned;
    this.#run = run;
    this.#waitMs = waitMs;
    this.#restMs = to - Math.max(begin.at, ...operationTimes.filter((at) => at < to));
    this.#isFollowed = planned.holdsPlan || operationTimes.some((at) => at >= to);
  }

  see(event: RecordedEvent): void {
    const { isLast, rank } = this.planned;
    if (isLab(event, "lose-answers") && (this.#lossesSeen++ === rank || isLast))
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
    const { loss, holdsPlan } = this.planned;
    const to = this.planned.to + this.#run.planClock.delayMs;
    // An operation may go on from a possible write to the write that matters, unless it hangs on a silent connection.
    const mayHitAgain =
      !holdsPlan &&
      !this.#isCertain &&
      loss.times !== undefined &&
      loss.as !== "timeout" &&
      this.#run.calls.underWay > 0;
    if (this.#hitAt === undefined || mayHitAgain) return to + this.#waitMs;
    return this.#isFollowed && this.#hitAt <= to ? to : this.#hitAt + this.#restMs;
  }
}
