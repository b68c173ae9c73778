/**
 * The operations on other keys than the violated one, and the steps that their nodes took for them. A list folds them.
 * The lab does not see for which request a node took a step, so a step stays open wherever it may be of another.
 */
import type { Operation } from "../../checks/types.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { type Focus, keysOf } from "./focus.ts";
import { touching } from "./fold.ts";
import { type Candidate, isServing, type TracedOperation } from "./source.ts";
import { topicMatcher } from "./words.ts";

/** False for an operation without keys, which may concern all of them. */
export function isOfOtherKeys(operation: Operation, { topic, cited }: Focus): boolean {
  const keys = keysOf(operation);
  if (keys.length === 0 || topic.keys.length === 0 || cited.includes(operation)) return false;
  return !keys.some((key) => topic.keys.includes(key));
}

const overlap = (one: Operation, other: Operation): boolean =>
  one.invoked < other.returned && other.invoked < one.returned;

/** Those of a user's workload that have succeeded while no operation on the violated key was under way. */
export function findDistant(operations: readonly TracedOperation[], focus: Focus): TracedOperation[] {
  const near = operations.map(({ operation }) => operation).filter((each) => !isOfOtherKeys(each, focus));
  return operations.filter(
    ({ operation }) =>
      operation.access !== undefined &&
      operation.outcome === "ok" &&
      !near.some((other) => overlap(operation, other)),
  );
}

/**
 * The statements and messages that nodes sent for the `folded` operations. While a node also serves one that is `shown`,
 * or within a transaction that touches the topic, only a final read's step is known: the only one that names its key.
 * Any other transaction folds whole, or not at all.
 */
export function findStepsFor(
  eventLog: EventLog,
  steps: readonly Candidate[],
  folded: readonly TracedOperation[],
  shown: readonly TracedOperation[],
): Set<Candidate> {
  const related = new Set(touching(steps));
  const timeOf = ({ events }: Candidate) => eventLog.event(events[0]!)!.at;
  const plain = steps.filter(
    ({ kind, touches, isNotable, arrow }) =>
      (kind === "statement" || kind === "message") && !touches && !isNotable && !arrow?.lost,
  );
  const found = new Set(
    folded.flatMap((traced) => {
      const during = plain.filter((step) => isServing([traced], step.lane, timeOf(step)));
      const names = topicMatcher({ keys: keysOf(traced.operation), elements: [] });
      const isItsOwn = (step: Candidate) =>
        traced.operation.isFinal &&
        names(step.text) &&
        during.every((other) => other === step || other.text !== step.text);
      return during.filter(
        (step) => !(related.has(step) || isServing(shown, step.lane, timeOf(step))) || isItsOwn(step),
      );
    }),
  );
  const open = new Set(steps.flatMap((step) => (found.has(step) ? [] : (step.transaction ?? []))));
  return new Set([...found].filter((step) => related.has(step) || !open.has(step.transaction ?? "")));
}

/** The step leaves its group, which may touch the topic. */
export const setAside = (step: Candidate): Candidate => ({ ...step, touches: false, group: "other keys" });
