/**
 * Finds the messages in a log that has only vector clocks: where an entry of another host rises, a message arrived.
 *
 * A host that restarts uses its counts again, so a count may fit an event in each of its lives. Clocks and times rule
 * out some of them. If several remain, the receive is marked as a guess.
 */
import type { Mutable } from "../../mutable.ts";
import { lowerBound } from "../../trace/event-log.ts";
import { importDetail } from "../../trace/imported/imported.ts";
import { countIn } from "./entries.ts";
import type { Problems } from "./problems.ts";
import type { ForeignStep } from "./steps.ts";

/** The steps of a host in one life, by rising count. Every step has a clock. */
export type Life = readonly Mutable<ForeignStep>[];

/** Only so many lives are tried for a message, so that a host with many restarts does not take quadratic time. */
const livesTriedMax = 20;

const ownCount = ({ clock, host }: ForeignStep) => countIn(clock!, host);
const knows = (step: ForeignStep, other: ForeignStep) => countIn(step.clock!, other.host) >= ownCount(other);
const covers = (step: ForeignStep, other: ForeignStep) =>
  Object.entries(other.clock!).every(([host, count]) => countIn(step.clock!, host) >= count);

/** Adds the causes to the steps. */
export function addCauses(hosts: ReadonlyMap<string, readonly Life[]>, problems: Problems): void {
  const senders = new Map([...hosts].map(([host, lives]) => [host, new Sender(lives)]));
  for (const life of hosts.values().flatMap((lives) => lives)) {
    const known = new Map<string, { readonly count: number; readonly life: number }>();
    for (const [index, step] of life.entries()) {
      if (index > 0 && !covers(step, life[index - 1]!))
        problems.add(
          step.place,
          "the vector clock has a smaller entry than the previous clock of the same host",
        );
      const news: (readonly ForeignStep[])[] = [];
      for (const [host, count] of Object.entries(step.clock!)) {
        const had = known.get(host) ?? { count: 0, life: 1 };
        if (host === step.host || count <= had.count) continue;
        const sends = senders.get(host)?.sendsFor(step, count, had.life) ?? [];
        const [cause] = sends;
        known.set(host, { count, life: cause?.life ?? had.life });
        if (cause === undefined || ownCount(cause) < count)
          problems.add(step.place, "the clock refers to an event that is not in the log");
        if (cause !== undefined && ownCount(cause) > had.count) news.push(sends);
      }
      const isSecondHand = (cause: ForeignStep) =>
        news.some(([other]) => knows(other!, cause) && !knows(cause, other!));
      for (const sends of news) if (!isSecondHand(sends[0]!)) addCause(step, sends, problems);
    }
  }
}

function addCause(
  step: Mutable<ForeignStep>,
  [cause, ...others]: readonly ForeignStep[],
  problems: Problems,
): void {
  step.causes.push(cause!);
  if (others.length === 0) return;
  const why = `${cause!.host} has an event with the count ${ownCount(cause!)} in more than one life, and the log does not say which one sent this message.`;
  step.detail = { ...step.detail, [importDetail.guessedMessage]: why };
  problems.add(step.place, "the message may come from another life of its sender, and is marked as a guess");
}

/** Finds the events of one host by their counts. */
class Sender {
  /** By count, then by life. */
  readonly #steps: readonly ForeignStep[];

  constructor(lives: readonly Life[]) {
    this.#steps = lives.flat().sort((a, b) => ownCount(a) - ownCount(b));
  }

  /**
   * The events with this count that `receive` may have heard of, the most likely first. If there are none, those with
   * the highest count below it. `knownLife` is the life of which the receiver has last heard.
   */
  sendsFor(receive: ForeignStep, count: number, knownLife: number): readonly ForeignStep[] {
    const steps = this.#steps;
    const end = lowerBound(steps, (step) => ownCount(step) <= count);
    if (end === 0) return [];
    const found = ownCount(steps[end - 1]!);
    const behind = (isBefore: (step: ForeignStep) => boolean) =>
      lowerBound(steps, (step) => ownCount(step) < found || (ownCount(step) === found && isBefore(step)));
    const start = behind(() => false);
    if (end - start === 1) return [steps[start]!];
    const between = (from: number, to: number) => steps.slice(Math.max(start, from), Math.min(end, to));
    const isPossible = (step: ForeignStep) => covers(receive, step);
    // With times, the latest send before the receive is the most likely one.
    const present = behind(({ at }) => at <= receive.at);
    const earlier = between(present - livesTriedMax, present).filter(isPossible);
    if (earlier.length > 0) return earlier.toReversed();
    // Without them it is the earliest, because it comes before the true send in its lane, whichever that is.
    const current = behind(({ life }) => life! < knownLife);
    const tried = [
      ...between(current, current + livesTriedMax),
      ...between(current - livesTriedMax, current).toReversed(),
    ];
    const possible = tried.filter(isPossible);
    return possible.length > 0 ? possible : tried;
  }
}
