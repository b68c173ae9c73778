/**
 * Leaves out repetitions, such as heartbeats and retries. They would soon push everything else out of sight.
 *
 * A round is a timer's step with all steps that its messages cause. It is idle if none of them changes anything. Where
 * the same idle round repeats, and nothing else happens meanwhile, only the first and the last are kept.
 */
import type { RecordedEvent } from "../../../events/event.ts";
import { type EventLog, lowerBound, timeOrder } from "../../../trace/event-log.ts";
import { stepOf } from "../../../trace/steps.ts";
import { isLocal } from "../../../events/typed.ts";

interface Round {
  readonly timer: RecordedEvent;
  /** Counts the steps and faults before it that have changed something. */
  readonly period: number;
  /** What its steps send, and what becomes of that. */
  readonly sent: string[];
  isIdle: boolean;
}

export interface Thinned {
  readonly events: readonly RecordedEvent[];
  /** By the id of the last timer of a series: how many rounds it stands for. */
  readonly repeats: ReadonlyMap<number, number>;
}

/** `events` are in the order of time. */
export function withoutRepeats(eventLog: EventLog, events: readonly RecordedEvent[]): Thinned {
  const roundOf = roundsOf(eventLog, events);
  const acts = eventLog.lab.filter(
    ({ name }) => !["effect", "client-times", "ran-late", "step", "note"].includes(name),
  );
  const series = Map.groupBy(
    [...new Set(roundOf.values())].filter((round): round is Round => round?.isIdle === true),
    ({ timer, period, sent }) =>
      JSON.stringify([
        timer.node,
        timer.detail,
        period,
        lowerBound(acts, (act) => timeOrder(act, timer) < 0),
        sent.toSorted(),
      ]),
  );
  const long = [...series.values()].filter(({ length }) => length > 2);
  const left = new Set<Round | null | undefined>(long.flatMap((rounds) => rounds.slice(1, -1)));
  return {
    events: events.filter(({ id }) => !left.has(roundOf.get(id))),
    repeats: new Map(long.map((rounds) => [rounds.at(-1)!.timer.id, rounds.length - 1])),
  };
}

/** By the id of each event of their steps. Null for a step that no timer has caused. */
function roundsOf(eventLog: EventLog, events: readonly RecordedEvent[]): ReadonlyMap<number, Round | null> {
  const roundOf = new Map<number, Round | null>();
  let period = 0;
  for (const event of events) {
    if (roundOf.has(event.id) || event.type === "lost") continue;
    const step = stepOf(eventLog, event);
    const cause = step[0]!;
    const round: Round | null = isLocal(cause, "timer")
      ? { timer: cause, period, sent: [], isIdle: true }
      : (roundOf.get((cause.message && eventLog.send(cause.message)?.id) || 0) ?? null);
    const isIdle = step.every((each) => each === cause || each.type === "send" || isLocal(each, "decided"));
    if (round === null || !isIdle) period += 1;
    for (const { id } of step) roundOf.set(id, round);
    if (round === null) continue;
    round.isIdle &&= isIdle;
    for (const { type, name, node, peer, detail, message } of step)
      if (type === "send")
        round.sent.push(JSON.stringify([node, name, peer, detail, eventLog.lost(message!) !== undefined]));
  }
  return roundOf;
}
