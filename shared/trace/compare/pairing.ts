/**
 * Finds the partner of each event in the other run.
 *
 * A diff of the two recordings would report every other interleaving of concurrent events. So events are paired by their
 * role within a step of the scenario, and order counts only within a lane. This takes O(n log n), however much differs.
 */
import { canonicalText } from "../../text/canonical.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { lowerBound, programOrder } from "../event-log.ts";
import { outcomeOf, roleOf } from "./likeness.ts";

export interface Entry {
  readonly event: RecordedEvent;
  /** Number of steps that had begun. */
  readonly step: number;
  readonly role: string;
  readonly outcome: string;
  partner: Entry | null;
}

export const entryOf = (event: RecordedEvent, step: number): Entry => ({
  event,
  step,
  role: roleOf(event),
  outcome: canonicalText(outcomeOf(event)),
  partner: null,
});

/** The rounds of pairing, the most certain first. `shift`: how many steps later the left event is. */
export const rounds = [
  { shift: 0, needs: "same number" },
  { shift: 0, needs: "same outcome" },
  // A message that nobody waits for arrives just before the next step in one run, and just after it in the other.
  { shift: 1, needs: "same outcome" },
  { shift: -1, needs: "same outcome" },
  { shift: 0, needs: "nothing" },
] as const;

/** Pairs events of the same role that have no partner yet, the first with the first. */
export function pair(
  left: readonly Entry[],
  right: readonly Entry[],
  { shift, needs }: (typeof rounds)[number],
): void {
  const groupsOf = (entries: readonly Entry[], by: number) =>
    Map.groupBy(
      entries.filter(({ partner }) => partner === null),
      ({ step, role, outcome }) => `${step + by} ${role} ${needs === "same outcome" ? outcome : ""}`,
    );
  const others = groupsOf(right, shift);
  for (const [name, ours] of groupsOf(left, 0)) {
    const theirs = others.get(name) ?? [];
    if (needs === "same number" && theirs.length !== ours.length) continue;
    for (const [index, entry] of ours.slice(0, theirs.length).entries()) {
      entry.partner = theirs[index]!;
      entry.partner.partner = entry;
    }
  }
}

/**
 * The fewest events without which each lane has the same order in both runs: those outside a longest increasing
 * subsequence. A loss happens in the network, so it has no place in that order.
 */
export function outOfOrder(left: readonly Entry[]): ReadonlySet<Entry> {
  const moved = new Set(left.filter(({ partner, event }) => partner !== null && event.type !== "lost"));
  for (const lane of Map.groupBy(moved, ({ event }) => event.node).values()) {
    const tails: Entry[] = [];
    const previous = new Map<Entry, Entry | undefined>();
    for (const entry of lane.sort((a, b) => programOrder(a.event, b.event))) {
      const length = lowerBound(tails, (tail) => programOrder(tail.partner!.event, entry.partner!.event) < 0);
      previous.set(entry, tails[length - 1]);
      tails[length] = entry;
    }
    for (let kept = tails.at(-1); kept !== undefined; kept = previous.get(kept)) moved.delete(kept);
  }
  return moved;
}
