/** Dims the parts of a story that lie outside the causal past of the node whose perspective is shown. */
import type { Shape } from "../../drawing/shapes.ts";
import type { LanePlace } from "../perspective.ts";
import type { Line } from "./labels.ts";
import type { Sheet } from "./sheet.ts";

const opacity = 0.28;

/** Goes through the parts. What the loop draws for a part whose place is outside the past is dimmed. */
export function* dimming<Part>(
  sheet: Sheet,
  parts: Iterable<Part>,
  placeOf: (part: Part) => LanePlace,
): Generator<Part> {
  const { labels, focus } = sheet;
  const layers = sheet.inOrder;
  for (const part of parts) {
    if (focus.past?.includes(placeOf(part)) !== false) {
      yield part;
      continue;
    }
    const [shapeCounts, labelCount] = [layers.map(({ length }) => length), labels.length];
    yield part;
    for (const [index, layer] of layers.entries())
      layer.push(...layer.splice(shapeCounts[index]!).flatMap(dimmed));
    for (const { lines, shorter, ...label } of labels.splice(labelCount))
      labels.push({
        ...label,
        lines: lines.map(paler),
        ...(shorter && { shorter: shorter.map(paler) }),
      });
  }
}

/** A band still hides the line of its lane, which would seem to strike out its words. */
const dimmed = (shape: Shape): Shape[] => [
  ...(shape.kind === "box" && shape.fill !== undefined
    ? [{ kind: shape.kind, box: shape.box, radius: shape.radius ?? 0, fill: "surface" }]
    : []),
  { ...shape, opacity },
];

/** Words stay legible. */
const paler = <Run extends Line>(line: Run): Run => ({
  ...line,
  opacity: opacity * 1.6,
  ...(line.suffix && { suffix: paler(line.suffix) }),
});

/** The place at which a band or a role begins. */
export const beginningOf = ({
  node,
  from,
}: Pick<LanePlace, "node"> & { readonly from: number }): LanePlace => ({
  node,
  x: from,
});
