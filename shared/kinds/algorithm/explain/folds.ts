/** Chooses the steps of a long run that stay open. The others are folded. */
import { labLane } from "../../../events/event.ts";
import { changesNode, isHandler, nodeOf, type RunStep } from "./steps.ts";

/** For each arrival and loss, the step that sent its message. */
function findSenders(steps: readonly RunStep[]): (step: RunStep) => RunStep | undefined {
  const senders = new Map<string | undefined, RunStep>();
  for (const step of steps)
    for (const { type, message } of step) if (type === "send") senders.set(message, step);
  return ([cause]) => senders.get(cause.message);
}

/**
 * All steps but the repetitions, such as heartbeats and retries. A repetition changes nothing, and its node has taken the
 * same step in the same state before. It stays if an open step gets its message.
 */
export function withoutRepetitions(steps: readonly RunStep[]): Set<RunStep> {
  const open = new Set<RunStep>();
  const sinceChange = new Map<string | null, Set<string>>();
  for (const step of steps) {
    const node = nodeOf(step);
    if (changesNode(step) || !sinceChange.has(node)) sinceChange.set(node, new Set());
    const taken = sinceChange.get(node)!;
    const text = JSON.stringify(step.map(({ type, name, peer, detail }) => [type, name, peer, detail]));
    if (step[0].node === labLane || !taken.has(text)) open.add(step);
    taken.add(text);
  }
  const senderOf = findSenders(steps);
  for (const step of open) open.add(senderOf(step) ?? step);
  return open;
}

/**
 * The `count` steps that are nearest to `ends`, by a breadth-first search of their causes. From a step it goes to the
 * sender of its message, to the last change of its node, and to the losses of what it sent.
 */
export function nearestCauses(
  steps: readonly RunStep[],
  ends: readonly RunStep[],
  count: number,
): Set<RunStep> {
  const senderOf = findSenders(steps);
  const losses = Map.groupBy(
    steps.filter(([cause]) => cause.type === "lost"),
    senderOf,
  );
  const changeBefore = new Map<RunStep, RunStep | undefined>();
  const lastChange = new Map<string | null, RunStep>();
  for (const step of steps) {
    if (isHandler(step) || changesNode(step)) changeBefore.set(step, lastChange.get(nodeOf(step)));
    if (changesNode(step)) lastChange.set(nodeOf(step), step);
  }
  const open = new Set(ends);
  for (const step of open)
    for (const next of [senderOf(step), changeBefore.get(step), ...(losses.get(step) ?? [])])
      if (next !== undefined && open.size < count) open.add(next);
  return open;
}
