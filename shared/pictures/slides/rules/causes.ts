/**
 * The rule that a lane changes only at a mark, and that a mark that a message caused has its arrow. It reads the
 * finished story, and shares no code with ../diagram/causes.ts, whose work it checks.
 */
import { readerOf } from "../../../kinds/readers.ts";
import type { NodeId } from "../../../ids.ts";
import { timeOrder } from "../../../trace/event-log.ts";
import type { Interval, Story } from "../../story/types.ts";
import { Diagram } from "../diagram/diagram.ts";
import type { Shot } from "../shot.ts";
import { onEachSlide } from "./rule.ts";

export const causesAreDrawn = onEachSlide((slide) =>
  slide.panels().flatMap(({ figure, origin }) => {
    if (!(figure instanceof Diagram) || origin === undefined) return [];
    return [...changesWithoutMark(figure), ...marksWithoutArrow(figure, origin.shot)];
  }),
);

/** A crash and a gap in the recording have signs of their own. */
const hasSign = ({ marks, faults }: Story, node: NodeId, x: number): boolean =>
  marks.some((mark) => mark.node === node && mark.x === x) ||
  faults.some((fault) => "node" in fault && fault.node === node && (fault.from === x || fault.to === x));

function changesWithoutMark({ story, nodes }: Diagram): string[] {
  const stretches: (Interval & { node: NodeId; text: string })[] = [
    ...story.bands.map((band) => ({ ...band, text: band.values.map(({ text }) => text).join(", ") })),
    ...story.roles,
  ];
  const advice = 'without a mark: name the event under "also", or begin later with "from"';
  return stretches
    .filter(({ node }) => nodes.includes(node))
    .flatMap(({ node, text, from, to }) => {
      const isBare = (x: number | null) => x !== null && Number.isFinite(x) && !hasSign(story, node, x);
      if (isBare(from)) return `the lane of ${node} turns to "${text}" ${advice}`;
      const isFollowed = stretches.some((next) => next.node === node && next.from === to);
      return isBare(to) && !isFollowed ? `"${text}" ends on the lane of ${node} ${advice}` : [];
    });
}

function marksWithoutArrow({ story, nodes, from }: Diagram, { eventLog }: Shot): string[] {
  const { seesInside } = readerOf(eventLog);
  return story.marks.flatMap((mark) => {
    // What a real server sends after a message need not be an answer to it.
    const first = seesInside ? mark.events[0]! : mark.lead;
    const isEarlier = from !== undefined && timeOrder(first, from) < 0;
    if (first.type !== "receive" || isEarlier || story.arrows.some(({ to }) => to === mark)) return [];
    const { node, name, peer } = first;
    return nodes.includes(peer!)
      ? `${node} acts on a ${name} from ${peer} that has no arrow: name it under "also"`
      : `${node} acts on a ${name} from ${peer}, whose lane is left out: add ${peer} to "lanes"`;
  });
}
