/** The steps of a run that its story tells. It keeps every step without which the failure would not happen. */
import { canonicalText } from "../../../text/canonical.ts";
import { labLane, type RecordedEvent } from "../../../trace/event.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import { detailOf, fieldOf, isLab, isLocal } from "../../../trace/typed.ts";
import { isEffect } from "../trace/session.ts";
import { withoutRepeats } from "./repeats.ts";

/** A handler's cause and its effects, a fault, or a loss. The lab's "exited" belongs to the step that ended the node. */
export type Step = readonly [cause: RecordedEvent, ...effects: RecordedEvent[]];

export interface Chosen {
  /** In the order of time. */
  readonly steps: readonly Step[];
  /** By the id of the last timer of a series of idle rounds: how many rounds it stands for. */
  readonly repeats: ReadonlyMap<number, number>;
  /** The number of steps that cannot have led to the failure, and are left out. */
  readonly unrelated: number;
}

/** A run of up to so many steps is told whole. */
const wholeMax = 30;
const faults = new Set(
  "kill stop pause resume restart wipe partition heal link clock rule end-rule note".split(" "),
);

export const isMarked = (step: Step, proof: readonly number[]): boolean =>
  step.some(({ id }) => proof.includes(id));

/** `endsAtProof`: what comes after the proof does not matter, as for a property under `always`. */
export function chooseSteps(eventLog: EventLog, proof: readonly number[], endsAtProof: boolean): Chosen {
  const all = stepsOf(eventLog);
  const lastOfProof = all.findLastIndex((step) => isMarked(step, proof));
  const last = all.findLastIndex((step) => nodeOf(step) !== undefined);
  const isCut = endsAtProof && lastOfProof !== -1;
  const steps = all.slice(0, (isCut ? lastOfProof : Math.max(last, lastOfProof)) + 1);
  if (steps.length <= wholeMax) return { steps, repeats: new Map(), unrelated: 0 };
  const ofNodes = steps.flat().filter(({ node }) => node !== labLane);
  const { events, repeats } = withoutRepeats(eventLog, ofNodes);
  const kept = new Set(events);
  const thinned = steps.filter(
    ([cause]) =>
      cause.node === labLane || kept.has(cause.type === "lost" ? eventLog.send(cause.message!)! : cause),
  );
  // What never happened has no past. So at the end of a run, any step may be the reason.
  const needed = isCut ? leadingTo(thinned, proof) : thinned;
  return { steps: needed, repeats, unrelated: thinned.length - needed.length };
}

/** The node whose state the step may change. */
function nodeOf(step: Step): string | undefined {
  const exit = step.find((event) => isLab(event, "exited"));
  return step[0].node === labLane ? detailOf(exit, "exited").node : step[0].node;
}

/**
 * The faults, losses and actions, the steps of the marked nodes, and all that happened before any of these. A step that
 * seems idle stays too: it may have set a timer, or ignored the message that should have stopped its node.
 */
function leadingTo(steps: readonly Step[], proof: readonly number[]): Step[] {
  const nodes = new Set(steps.filter((step) => isMarked(step, proof)).map(nodeOf));
  const messages = new Set<string>();
  const needed: Step[] = [];
  for (const step of steps.toReversed()) {
    const [cause] = step;
    const isHandler = cause.node !== labLane && cause.type !== "lost";
    const isNeeded = (event: RecordedEvent) =>
      isLocal(event, "action", "traitor", "crash", "error") || messages.has(event.message ?? "");
    if (isHandler && !nodes.has(cause.node) && !step.some(isNeeded)) continue;
    if (isHandler) nodes.add(cause.node);
    if (cause.message !== undefined) messages.add(cause.message);
    needed.push(step);
  }
  return needed.toReversed();
}

const endsNode = (event: RecordedEvent): boolean =>
  isLab(event, "kill", "stop") || isLocal(event, "crash", "error");

function stepsOf(eventLog: EventLog): Step[] {
  const steps: [RecordedEvent, ...RecordedEvent[]][] = [];
  /** The latest step of each node, or the lab's act that has killed it. */
  const latest = new Map<string | undefined, RecordedEvent[]>();
  const begin = (event: RecordedEvent) => steps[steps.push([event]) - 1]!;
  for (const event of eventLog.all.toSorted(timeOrder)) {
    const { node, type, name } = event;
    if (isLab(event, "exited")) {
      const step = latest.get(fieldOf(event, "node"));
      if (step?.some(endsNode) === true) step.push(event);
      else begin(event);
    } else if (isLab(event, "kill", "stop")) latest.set(fieldOf(event, "node"), begin(event));
    else if (node === labLane) {
      // The links are set up before the nodes start.
      if (!faults.has(name) || latest.size === 0) continue;
      if (isSameChange(steps.at(-1)![0], event)) steps.at(-1)!.push(event);
      else begin(event);
    } else if (type === "lost") begin(event);
    else if (isEffect(event)) latest.get(node)?.push(event);
    else if (type === "receive" || isLocal(event, "start", "action", "timer", "traitor"))
      latest.set(node, begin(event));
  }
  return steps.filter((step) => !isPlainStart(eventLog, step));
}

/** A fault on all links has one event for each, and so has the heal that ends it. */
function isSameChange(first: RecordedEvent, event: RecordedEvent): boolean {
  if (!isLab(event, "link") || first.at !== event.at) return false;
  const [a, b] = [first, event].map((each) => canonicalText(detailOf(each, "link").settings));
  return isLab(first, "heal") || (isLab(first, "link") && a === b);
}

/** A first start is worth a line only if it does more than take its label. */
const isPlainStart = (eventLog: EventLog, [cause, ...effects]: Step): boolean =>
  isLocal(cause, "start") &&
  eventLog.lane(cause.node)[0]!.life === cause.life &&
  effects.every((effect) => isLocal(effect, "label", "state"));
