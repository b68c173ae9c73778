/** The story of a failure whose kind knows the steps that led to it, as that of an algorithm does. */
import type { NodeId } from "../../ids.ts";
import { plural } from "../../text/phrases.ts";
import { duration } from "../../text/time.ts";
import { faultOn } from "../../explain/causes/undelivered.ts";
import { labLane, type RecordedEvent } from "../../trace/event.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { nameLabel } from "./labels.ts";
import type { Lane } from "./picture/rows.ts";
import type { Stressed } from "./picture/sheet.ts";
import { chosenOnly, lanesInUse } from "./proof-parts.ts";
import { storyOf } from "./story.ts";
import type { LeadUp, ProofStory, Reword } from "./style.ts";
import type { Arrow, Story } from "./types.ts";

/** More steps than these never fit. */
const stepsMax = 16;
/** In a larger cluster, a node that does nothing has no lane. */
const idleLanesUpTo = 5;

/**
 * The whole story, and then ever fewer of its last steps. `history` ends with the last step. `proof`: the events
 * that stand out.
 */
export function* storiesOfSteps(
  eventLog: EventLog,
  leadUp: LeadUp,
  proof: readonly RecordedEvent[],
): Generator<ProofStory[]> {
  const steps = leadUp.steps.filter(([cause]) => cause.node !== labLane && cause.type !== "lost");
  for (let count = Math.min(steps.length, stepsMax); count >= Math.min(steps.length, 1); count--) {
    const earlier = steps.length - count;
    const told = storyOfSteps(eventLog, leadUp, steps.slice(earlier).flat(), proof);
    yield [earlier === 0 ? told : { ...told, leftOut: `${plural(earlier, "earlier step")} left out` }];
  }
}

/** A message whose send is left out has no arrow, so its mark names it. */
const namingArrivals: Reword = (meaning, { events: [cause], sender }) =>
  cause!.type === "receive" && sender === undefined && meaning.label === null
    ? { ...meaning, label: `gets ${nameLabel(cause!)}` }
    : meaning;

function storyOfSteps(
  eventLog: EventLog,
  { steps, repeats, violations }: LeadUp,
  shown: readonly RecordedEvent[],
  proof: readonly RecordedEvent[],
): ProofStory {
  const last = steps.at(-1)!;
  // What the last step sends has no part in the failure.
  const events = shown.filter((event) => event.type !== "send" || !last.includes(event));
  const chosen = chosenOnly(eventLog, [...events, ...last.filter(({ node }) => node === labLane)]);
  const plain = storyOf(eventLog, { ...chosen, repeats, violations }, namingArrivals);
  const marks = proof.flatMap(({ id }) => plain.markOf.get(id) ?? []);
  // A proof may also show that an expectation was met.
  const colour =
    plain.breaches.length > 0 || marks.some(({ kind }) => kind === "failure") ? "danger" : "text";
  const stress = new Map<Stressed, string>(marks.map((mark) => [mark, colour]));
  const [slowest] = plain.arrows
    .filter((arrow) => delayOf(eventLog, arrow) > 0)
    .sort((a, b) => delayOf(eventLog, b) - delayOf(eventLog, a));
  const arrows = plain.arrows.map((arrow): Arrow => {
    if (arrow !== slowest) {
      if (marks.includes(arrow.to)) stress.set(arrow, colour);
      return arrow;
    }
    // The axis has no scale, so this message says how long it took. It has the colour of the fault that slowed it.
    const label = `${nameLabel(arrow.to.events[0]!)} takes ${duration(delayOf(eventLog, arrow))}`;
    const named = { ...arrow, label, isNamed: true } as const;
    stress.set(named, "warning");
    return named;
  });
  // A message that is still under way matters only to its receiver.
  const stubs = plain.stubs.filter(
    ({ fate, receivers }) => fate !== "under way" || proof.some(({ node }) => receivers.includes(node)),
  );
  for (const stub of stubs) if (stub.fate !== "under way") stress.set(stub, "text-2");
  // Where the crash itself breaks the property, it does not matter what the node was about to send.
  const faults = plain.faults.map((fault) =>
    fault.kind === "down" && last.some(({ id }) => id === fault.cause) && plain.breaches[0]?.brokenBy
      ? { ...fault, text: "crashed" }
      : fault,
  );
  const story = { ...plain, arrows, stubs, faults };
  return { story, lanes: withHubInside(lanesInUse(story, bystandersOf(story)), story), stress, next: null };
}

/**
 * The nodes that may have a part in a broken property without a step: one that has always had the label that another
 * one takes, and at the end of a run any that was not reached.
 */
function bystandersOf({ breaches: [breach], bands, order }: Story): readonly NodeId[] {
  if (breach?.brokenBy === null && order.length <= idleLanesUpTo) return order;
  const labels = breach?.marks.map(({ value }) => value?.id) ?? [];
  return bands.flatMap(({ node, to, values }) => (to === null && labels.includes(values[0]!.id) ? node : []));
}

/** A node that talks to two others stands between them, so that no arrow crosses a lane. */
function withHubInside(lanes: readonly Lane[], { arrows, faults }: Story): readonly Lane[] {
  if (lanes.length !== 3 || faults.some(({ kind }) => kind === "partition")) return lanes;
  const [first, middle, last] = lanes as [Lane, Lane, Lane];
  const hub = [middle, first, last].find(({ name }) =>
    arrows.every(({ from, to }) => from.node === name || to.node === name),
  );
  return hub === undefined ? lanes : lanes.filter((lane) => lane !== hub).toSpliced(1, 0, hub);
}

/** How long a message took that met a faulty link or a paused receiver. For any other, it is 0. */
function delayOf(eventLog: EventLog, { to, wasHeld }: Arrow): number {
  const arrival = to.events[0]!;
  const send = eventLog.send(arrival.message!)!;
  const fault = faultOn(eventLog, {
    sender: send.node,
    receiver: arrival.node,
    from: send.at,
    to: arrival.at,
  });
  return wasHeld !== true && (fault?.kind === "link" || fault?.kind === "paused") ? arrival.at - send.at : 0;
}
