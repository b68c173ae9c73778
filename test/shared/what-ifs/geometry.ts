/** Checks of where things stand in the diagrams of a what-if. */
import { distanceToLine } from "../../../shared/pictures/drawing/shapes.ts";
import type { SeenDiagram } from "../pictures/slides/label-owners.ts";

/** No band, role or fault lies over a step that happened before it began. */
function* falseOrders({ figure: { story } }: SeenDiagram): Generator<string> {
  for (const { node, x, events } of story.marks) {
    const last = events.at(-1)!;
    const later = [
      ...story.bands.filter(({ since }) => since > last.at && events[0]!.name !== "start"),
      ...story.roles.filter(({ turns }) => (turns[0]?.at ?? 0) > last.at),
      ...story.faults.filter(({ event }) => event > last.id),
    ];
    for (const state of later)
      if (state.from < x && (!("node" in state) || state.node === node))
        yield `false order: "${"text" in state ? state.text : state.values[0]!.text}" begins left of event ${last.id}`;
  }
}

/** In pixels. */
const dotRadius = 6;

function* piercedDots({ figure: { story }, picture }: SeenDiagram): Generator<string> {
  for (const { node, x, lead } of story.marks) {
    const y = picture.rows.find(({ nodes }) => nodes.includes(node))?.y ?? Number.NaN;
    const passing = picture.ways.filter(
      ({ part }) => part.from.node !== node && !("to" in part && part.to.node === node),
    );
    if (passing.some(({ points }) => distanceToLine([picture.px(x), y], points) < dotRadius))
      yield `arrow through a dot: event ${lead.id}`;
  }
}

function* silentTurns({ figure: { story } }: SeenDiagram): Generator<string> {
  for (const { node, to, text } of story.roles) {
    const mark = story.marks.find((each) => each.node === node && each.x === to);
    if (mark?.label === null && !story.roles.some((next) => next.node === node && next.from === to))
      yield `role ends without words: ${node} ${text}`;
  }
}

export const checkGeometry = (diagrams: readonly SeenDiagram[]): string[] =>
  diagrams.flatMap((seen) =>
    [falseOrders, piercedDots, silentTurns].flatMap((rule) =>
      [...rule(seen)].map((flaw) => `${flaw} (slide ${seen.slide})`),
    ),
  );
