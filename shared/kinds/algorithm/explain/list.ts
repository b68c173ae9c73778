/** The list of steps that proves the failure of an algorithm. Its red rows are those that the checker needs (../blame.ts). */
import type { Failure } from "../../../explain/failure.types.ts";
import type { Step, StepList } from "../../../explain/steps/types.ts";
import { inOwnOrder } from "../../../trace/cluster.ts";
import { labLane } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { isLocal } from "../../../events/typed.ts";
import { algorithmIn } from "../trace/session.ts";
import { nearestCauses, withoutRepetitions } from "./folds.ts";
import { findOvertaken } from "./overtaking.ts";
import { describeStep, describeUndelivered, withOvertaken } from "./rows.ts";
import { changesNode, groupSteps, isFirstStart, nodeOf, type RunStep } from "./steps.ts";

/** A run of up to so many steps has no folds, and a longer one that was not minimised keeps so many open. */
const openMax = 40;
/** Maximum number of folded steps that get a row. The earlier ones are only in the timeline. */
const foldedMax = 1_000;

interface Run {
  readonly steps: readonly RunStep[];
  readonly marked: readonly RunStep[];
  /** False where the failure is that something never happened. */
  readonly endsAtMark: boolean;
}

export function listRun(eventLog: EventLog, failure: Failure): StepList {
  const needed = failure.finding?.blamesNoStep ? [] : failure.proof;
  const run = stepsUntilFailure(eventLog, failure.finding?.isFalseAtEnd === true, needed);
  const { open, rule: choice } = chooseOpen(run, failure.isMinimised === true);
  const rule =
    run.marked.length > 0 ? `${choice} Marked steps show the failure; its cause may lie in another.` : choice;
  const omitted = new Set(run.steps.filter((step) => !open.has(step)).slice(0, -foldedMax));
  const ended = new Set(run.steps.map(([cause]) => cause.message));
  const overtaken = findOvertaken(eventLog, run.steps);
  // Without a bound on delays, only the order of steps can matter.
  const unit = algorithmIn(eventLog)!.assumptions.maxDelay === null ? "step" : "ms";
  const steps: Step[] = [];
  let number = 0;
  for (const step of run.steps) {
    if (number > 0 || !isFirstStart(eventLog, step)) number += 1;
    if (omitted.has(step)) continue;
    const at = unit === "step" ? number : step[0].at - eventLog.first;
    steps.push({
      ...withOvertaken(describeStep(eventLog, step, needed), overtaken.get(step)),
      at,
      ...(run.marked.includes(step) && { verdict: "wrong" }),
      ...(!open.has(step) && { fold: "stretch" }),
    });
    const waiting = step.filter(({ type, message }) => type === "send" && !ended.has(message));
    steps.push(...waiting.map((send) => ({ ...describeUndelivered(send), at })));
  }
  const lanes = inOwnOrder(eventLog, eventLog.lanes);
  return { rule, unit, lanes, steps, ...(omitted.size > 0 && { omitted: { stretch: omitted.size } }) };
}

function stepsUntilFailure(eventLog: EventLog, isAtEnd: boolean, needed: readonly number[]): Run {
  const isMarked = (step: RunStep) => step.some(({ id }) => needed.includes(id));
  const all = groupSteps(eventLog).filter((step) => isMarked(step) || !isPlainStart(eventLog, step));
  const marked = all.filter(isMarked);
  const endsAtMark = marked.length > 0 && !isAtEnd;
  return { steps: all.slice(0, all.findLastIndex(endsAtMark ? isMarked : isOfNode) + 1), marked, endsAtMark };
}

const isOfNode = (step: RunStep): boolean => step[0].node !== labLane || changesNode(step);

/** A first start is worth a row only if it does more than take its first state. */
const isPlainStart = (eventLog: EventLog, step: RunStep): boolean =>
  isFirstStart(eventLog, step) && step.every((event) => isLocal(event, "start", "label", "state"));

function chooseOpen(
  { steps, marked, endsAtMark }: Run,
  isMinimised: boolean,
): { open: ReadonlySet<RunStep>; rule: string } {
  const all = `These are all steps of the ${isMinimised ? "minimised " : ""}run${endsAtMark && !isMinimised ? ", up to the failure" : ""}.`;
  if (steps.length <= openMax) return { open: new Set(steps), rule: all };
  const distinct = new Set([...withoutRepetitions(steps), ...marked]);
  if (isMinimised || distinct.size <= openMax)
    return {
      open: distinct,
      rule: distinct.size === steps.length ? all : `${all} Repetitions that change nothing are folded.`,
    };
  const lastChanges = new Map(steps.filter(changesNode).map((step) => [nodeOf(step), step]));
  const ends = [...marked.toReversed(), ...(endsAtMark ? [] : lastChanges.values())];
  return {
    open: nearestCauses(steps, ends, openMax),
    rule: `The run is long. These steps lead most directly to ${endsAtMark ? "the marked ones" : "the nodes' last states"}, and the others are folded.`,
  };
}
