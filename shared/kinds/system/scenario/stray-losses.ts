/** Stray losses: warnings that `lose-answers` has lost other answers than its author probably meant. */
import type { RecordedEvent } from "../../../events/event.ts";
import { detailOf } from "../../../events/typed.ts";
import { listed, quotedList } from "../../../text/listed.ts";
import { type FaultCase, isOfPossibleWrite, type RecordedRun, startOf } from "../../../trace/faults/cases.ts";
import { lostRequestOf } from "../../../trace/faults/hits.ts";
import { writesMatcherOf } from "../write-names.ts";

const requestsNamedMax = 3;

const isOfKnownWrite = (lost: RecordedEvent): boolean => detailOf(lost, "answer-lost").effect === "write";

/** The first few names. The lab has none for a request of a protocol that it cannot read. */
function requestsOf(lost: readonly RecordedEvent[]): string[] {
  return [...new Set(lost.flatMap((event) => lostRequestOf(event) ?? []))].slice(0, requestsNamedMax);
}

/** For a run that has not passed: the surplus may be why. A possible write does not use up `times`, unless `after` names it. */
export function lossesBeyondTimes(faults: readonly FaultCase[]): string[] {
  const warnings = faults.flatMap(({ name, event, lost = [] }) => {
    const { times = Infinity, after } = detailOf(event, "lose-answers");
    if (lost.length <= times) return [];
    const fact = `The fault "${name}" lost ${lost.length} responses`;
    if (after !== undefined || !lost.some(isOfPossibleWrite))
      return `${fact}, because "times" does not count refused requests, or later responses on a connection that the fault has already hit.`;
    const writes = lost.filter((each) => isOfPossibleWrite(each) || isOfKnownWrite(each));
    const choices = requestsOf(writes).map((request) => `"after: ${request}"`);
    const advice = choices.length === 0 ? 'name the request with "after"' : `add ${listed(choices, "or")}`;
    return `${fact}, because a request that may or may not be a write does not count towards "times". To lose only ${times}, ${advice}.`;
  });
  return [...new Set(warnings)];
}

/** For a pass: a fault that leaves nothing to chance has hit only some of its `writes`, and the bug may need the others. */
export function missedWrites(faults: readonly FaultCase[]): string[] {
  const warnings = faults.flatMap(({ name, event, lost = [] }) => {
    const { writes = [], share = 1 } = detailOf(event, "lose-answers");
    const hit = lost.flatMap((each) => detailOf(each, "answer-lost").writes ?? []);
    const missed = writes.filter((write) => !writesMatcherOf([write])(hit));
    if (share < 1 || lost.length === 0 || missed.length === 0) return [];
    return `The fault "${name}" lost no response to ${quotedList(missed)}: remove the other "writes", raise "times", or hunt again.`;
  });
  return [...new Set(warnings)];
}

/**
 * For a pass: every write that lost its answer came between the operations. That still counts as a hit, because the
 * write may be a worker's that finishes an operation. But it may as well be a timer's, and the lab cannot tell which.
 */
export function backgroundLosses(record: RecordedRun, faults: readonly FaultCase[]): string[] {
  const start = startOf(record);
  const hits = faults.filter((fault) => fault.hits.lostAnswers && fault.impact === "hit");
  const losses = hits.map(({ event }) => detailOf(event, "lose-answers"));
  if (losses.some((loss) => (loss.after ?? loss.writes) !== undefined)) return [];
  const writes = hits.flatMap(({ lost = [] }) => lost.filter(isOfKnownWrite));
  const meetsOperation = ({ at }: RecordedEvent) =>
    record.calls.some(
      ({ invokedAt, returnedAt }) => start + invokedAt <= at && at <= start + (returnedAt ?? Infinity),
    );
  if (writes.length === 0 || writes.some(meetsOperation)) return [];
  return [
    `No operation was in flight when ${listed(requestsOf(writes), "or")} lost its response, so only background work was tested. Name the write that you mean with "after".`,
  ];
}
