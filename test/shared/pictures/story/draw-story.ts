/** The story of a simulated run, and its picture. */
import { asKey } from "../../../../shared/ids.ts";
import { choose } from "../../../../shared/pictures/story/choose.ts";
import type { Scope } from "../../../../shared/pictures/story/chosen.ts";
import { pictureOf } from "../../../../shared/pictures/story/picture/picture.ts";
import type { Font, Shape } from "../../../../shared/pictures/drawing/shapes.ts";
import { type Focus, plotOf } from "../../../../shared/pictures/story/picture/sheet.ts";
import { latest, sightOf, type View } from "../../../../shared/pictures/story/picture/view.ts";
import { storyOf } from "../../../../shared/pictures/story/story.ts";
import type { Story } from "../../../../shared/pictures/story/types.ts";
import type { EventLog } from "../../../../shared/trace/event-log.ts";

export const storyOfKeys = (
  eventLog: EventLog,
  keys: readonly string[],
  more: Omit<Scope, "keys"> = {},
): Story => storyOf(eventLog, choose(eventLog, { keys: keys.map(asKey), ...more }));

export const measure = (text: string, { size }: Font) => text.length * size * 0.56;

export function drawn(
  story: Story,
  focus: Partial<Focus> = {},
  view: View = latest,
  size = { width: 1110, height: 400 },
) {
  const frame = {
    ...size,
    em: 13,
    measure,
    lanes: story.nodes.map((node) => ({ name: node, nodes: [node] })),
  };
  const { left, right } = plotOf(frame);
  const sight = sightOf(story, view, { width: right - left, em: frame.em });
  const all = { selected: [], marked: new Set<never>(), request: null, hasCones: false, ...focus };
  const picture = pictureOf(story, { ...frame, ...sight }, all);
  return { ...picture, shapes: picture.layers.flat() };
}

export const textsIn = (shapes: readonly Shape[]) => shapes.filter((shape) => shape.kind === "text");
