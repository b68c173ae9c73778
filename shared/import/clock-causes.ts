/** Finds the messages in a log that has only vector clocks: where an entry of another host rises, a message arrived. */
import { lowerBound } from "../trace/history.ts";
import type { Problems } from "./problems.ts";
import type { Step } from "./steps.ts";

/** Hosts may have names like "constructor". */
const countIn = ({ clock }: Step, host: string) => (Object.hasOwn(clock!, host) ? clock![host]! : 0);
const ownCount = (step: Step) => countIn(step, step.host);

/** Returns the steps in the program order of each host, with their causes. Every step must have a clock. */
export function withCauses(steps: readonly Step[], problems: Problems): Step[] {
  const lanes = new Map(
    [...Map.groupBy(steps, ({ host }) => host)].map(([host, lane]) => [host, byCount(lane, problems)]),
  );
  for (const lane of lanes.values()) {
    const known = new Map<string, number>();
    for (const [index, step] of lane.entries()) {
      const before = Object.entries(lane[index - 1]?.clock ?? {});
      if (before.some(([host, count]) => countIn(step, host) < count))
        problems.add(step.place, "the clock knows less than the one before it on the same host");
      const news: Step[] = [];
      for (const [host, count] of Object.entries(step.clock!)) {
        const had = known.get(host) ?? 0;
        if (host === step.host || count <= had) continue;
        known.set(host, count);
        const other = lanes.get(host) ?? [];
        const cause = other[lowerBound(other, (each) => ownCount(each) <= count) - 1];
        if (cause === undefined || ownCount(cause) < count)
          problems.add(step.place, "the clock refers to an event that is not in the log");
        if (cause !== undefined && ownCount(cause) > had) news.push(cause);
      }
      step.causes.push(
        ...news.filter((cause) => !news.some((other) => knows(other, cause) && !knows(cause, other))),
      );
    }
  }
  return [...lanes.values()].flat();
}

const knows = (step: Step, other: Step) => countIn(step, other.host) >= ownCount(other);

function byCount(lane: Step[], problems: Problems): Step[] {
  lane.sort((a, b) => ownCount(a) - ownCount(b));
  return lane.filter((step, index) => {
    const before = lane[index - 1];
    const rise = ownCount(step) - (before === undefined ? 0 : ownCount(before));
    if (rise > 1) problems.add(step.place, "events of the host are missing before this one");
    if (rise > 0 || before === undefined) return true;
    const isCopy = step.text === before.text && JSON.stringify(step.clock) === JSON.stringify(before.clock);
    problems.add(
      step.place,
      isCopy
        ? "the event is in the log twice and was kept once"
        : "the host has used this number before; if the log has several executions, give their delimiter",
    );
    return !isCopy;
  });
}
