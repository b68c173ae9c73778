/** Compares the order that a reader takes from a diagram for paper with that of its session. */
import { expect } from "vitest";
import type { DiagramSource } from "../../../../shared/pictures/handouts/diagram/diagram.ts";
import { storyOfPart } from "../../../../shared/pictures/part/story.ts";
import type { Causality } from "../../../../shared/trace/order/causality.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import type { Reading, Sign } from "./reader.ts";

/**
 * The story only names the signs: the third one on a lane stands for the events of the lane's third step or fault. The
 * faults with a sign are deaths, and acts such as a request that gets no answer.
 */
function eventsOfSigns(source: DiagramSource, signs: readonly Sign[]) {
  const { story, from } = storyOfPart(source, { eventsMax: Infinity });
  const faults = story.faults.flatMap((fault) => {
    const event = source.eventLog.event(fault.event)!;
    const isSeen =
      (fault.kind === "down" || fault.kind === "act") && Number.isFinite(fault.from) && event.at >= from;
    return isSeen ? { node: fault.node, x: fault.from, events: [event] } : [];
  });
  const steps = [...story.marks, ...faults].sort((a, b) => a.x - b.x);
  expect(signs.map(({ lane }) => lane)).toEqual(steps.map(({ node }) => node));
  const events = new Map(
    signs.map((sign, index): [Sign, readonly RecordedEvent[]] => [sign, steps[index]!.events]),
  );
  return { events, arrows: story.arrows.length };
}

/** A reader takes a sign for later than those to its left, and for an effect of those that lanes and arrows lead from. */
export function wrongOrders(source: DiagramSource, { signs, messages }: Reading, truth: Causality): string[] {
  const { events, arrows } = eventsOfSigns(source, signs);
  const first = (sign: Sign) => events.get(sign)![0]!;
  const wrong: string[] = [];
  for (const [index, sign] of signs.entries()) {
    const own = first(sign);
    if (index > 0 && first(signs[index - 1]!).at > own.at) wrong.push(`${own.id} stands too far right`);
    const before = signs
      .slice(0, index)
      .findLast((other) => first(other).node === sign.lane && other.lane === sign.lane);
    if (before && own.node === sign.lane && truth.relation(first(before).id, own.id) !== "before")
      wrong.push(`${own.id} does not follow ${first(before).id} in its lane`);
  }
  for (const [from, to] of messages) {
    const { type, message, id } = first(to);
    if (type !== "receive" || !events.get(from)!.includes(source.eventLog.send(message!)!))
      wrong.push(`no message leads from ${first(from).id} to ${id}`);
  }
  // The number of a message that spans rows may have found no room, which the caption says.
  if (messages.length < arrows * 0.9)
    wrong.push(`only ${messages.length} of ${arrows} messages can be followed`);
  return wrong;
}
