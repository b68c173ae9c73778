/** Checks of where things stand in the diagrams of a what-if. */
import {
  crosses,
  distanceToBox,
  distanceToLine,
  segmentsOf,
} from "../../../shared/pictures/drawing/shapes.ts";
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
      if (
        Math.max(state.from, story.recapEnd ?? -Infinity) < x &&
        (!("node" in state) || state.node === node)
      )
        yield `false order: "${"text" in state ? state.text : state.values[0]!.text}" begins left of event ${last.id}`;
  }
}

/** In pixels. */
const dotRadius = 6;
const lineGap = 8;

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

function* stackedLabels({ picture }: SeenDiagram): Generator<string> {
  const names = picture.labels.filter(({ label }) => label.way !== undefined);
  for (const { label, box: upper } of names)
    for (const { box: lower } of names)
      if (
        Math.abs(lower.top - upper.bottom) < lineGap &&
        upper.left < lower.right &&
        lower.left < upper.right
      )
        yield `two labels as one: "${label.lines[0]!.text}"`;
}

/** In pixels, from the middle of a cross. */
const crossReach = 20;

function* labelsAtCrosses({ picture: { labels, ways } }: SeenDiagram): Generator<string> {
  const ends = ways
    .filter(({ part }) => "fate" in part && part.fate === "lost")
    .map(({ points }) => points.at(-1)!);
  for (const { label, box } of labels)
    if (
      label.way !== undefined &&
      "to" in label.way.part &&
      ends.some((end) => distanceToBox(box, end) < crossReach)
    )
      yield `label at a cross: "${label.lines[0]!.text}", which arrives`;
}

function* untiedLabels({ picture: { labels, ways, layers } }: SeenDiagram): Generator<string> {
  const segments = ways.flatMap(({ points }) => segmentsOf(points));
  for (const { label, box, hasLeader } of labels) {
    if (label.about === undefined || hasLeader || !segments.some((segment) => crosses(segment, box)))
      continue;
    const isOnLane = box.top < label.about[1] && label.about[1] < box.bottom;
    if (!isOnLane && !layers.flat().some((shape) => shape.kind === "path" && shape.points[1] === label.about))
      yield `a step's label on an arrow: "${label.lines[0]!.text}"`;
  }
}

function* silentTurns({ figure: { story } }: SeenDiagram): Generator<string> {
  for (const { node, to, text } of story.roles) {
    const mark = story.marks.find((each) => each.node === node && each.x === to);
    if (mark?.label === null && !story.roles.some((next) => next.node === node && next.from === to))
      yield `role ends without words: ${node} ${text}`;
  }
}

function* changedColours(diagrams: readonly SeenDiagram[]): Generator<string> {
  const values = diagrams.flatMap(({ figure }) => figure.story.bands).flatMap((band) => band.values);
  for (const [text, same] of Map.groupBy(values, (value) => value.text))
    if (same.some(({ tone }) => tone !== same[0]!.tone)) yield `two colours: "${text}"`;
}

export const checkGeometry = (diagrams: readonly SeenDiagram[]): string[] => [
  ...diagrams.flatMap((seen) =>
    [falseOrders, piercedDots, stackedLabels, labelsAtCrosses, untiedLabels, silentTurns].flatMap((rule) =>
      [...rule(seen)].map((flaw) => `${flaw} (slide ${seen.slide})`),
    ),
  ),
  ...changedColours(diagrams),
];
