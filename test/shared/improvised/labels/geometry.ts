/** Where the texts of a picture stand, and what keeps somebody from reading them. */
import type { Scene } from "../../../../renderer/timeline/story/scene.ts";
import type { Box, Shape } from "../../../../shared/pictures/drawing/shapes.ts";
import { measure } from "./measure.ts";

/** What these checks read of a scene. A slide has it too. */
export type Seen = Pick<Scene, "story" | "picture" | "size">;

export type Text = Extract<Shape, { kind: "text" }>;

export function boxOf(shape: Shape): Box {
  if (shape.kind === "box") return shape.box;
  if (shape.kind === "text") {
    const [[x, y], rise] = [shape.at, shape.font.size * 0.55];
    return { left: x, right: x + measure(shape.text, shape.font), top: y - rise, bottom: y + rise };
  }
  const [points, reach] = shape.kind === "path" ? [shape.points, 0] : [[shape.centre], shape.radius];
  const [xs, ys] = [points.map(([x]) => x), points.map(([, y]) => y)];
  const [left, right] = [Math.min(...xs) - reach, Math.max(...xs) + reach];
  return { left, right, top: Math.min(...ys) - reach, bottom: Math.max(...ys) + reach };
}

/** Whether two boxes come nearer to each other than so many pixels. */
const areNear = (a: Box, b: Box, gap: number): boolean =>
  Math.max(a.left - b.right, b.left - a.right, a.top - b.bottom, b.top - a.bottom) < gap;

/** Marks, crosses, arrowheads and zigzags. Other lines may pass behind a text, which has a halo for that. */
function isSign(shape: Shape, { left, right, top, bottom }: Box, em: number): boolean {
  if (shape.kind === "circle") return (shape.fill ?? shape.stroke) !== undefined;
  if (shape.kind !== "path" || bottom === top || bottom - top > em * 2 || shape.opacity !== undefined)
    return false;
  return (
    shape.stroke === "cut" ||
    (right - left < em * 2 && (shape.isClosed === true || shape.stroke === "danger"))
  );
}

export function* coveredTexts({ picture, size }: Seen): Generator<string> {
  const all = picture.layers.flat().map((shape, depth) => ({ shape, depth, box: boxOf(shape) }));
  for (const { shape, box, depth } of all) {
    if (shape.kind !== "text") continue;
    if (shape.font.size < size.em * 0.88) yield `small type: "${shape.text}"`;
    if (!(box.left >= 0 && box.top >= 0 && box.right <= size.width && box.bottom <= picture.plot.bottom))
      yield `over the edge: "${shape.text}"`;
    const met = all.filter((other) => areNear(box, other.box, -1));
    const plates = met.filter((other) => other.shape.kind === "box" && other.shape.fill !== undefined);
    if (plates.some((plate) => plate.depth > depth)) yield `painted over: "${shape.text}"`;
    const ground = plates.findLast((plate) => plate.box.left <= box.left && box.right <= plate.box.right);
    for (const other of met) {
      if (other.shape.kind === "text" && other.depth > depth)
        yield `text on text: "${shape.text}" and "${other.shape.text}"`;
      if (other.depth > (ground?.depth ?? -1) && isSign(other.shape, other.box, size.em))
        yield `text on a mark: "${shape.text}"`;
    }
  }
}

/** Whether a text stands at a part of the picture, or a leader line joins the two. */
export function pointsAt({ picture }: Seen, text: Text, part: Box, gap: number): boolean {
  const box = boxOf(text);
  const touches = ([x, y]: readonly [number, number], other: Box, reach: number) =>
    areNear({ left: x, right: x, top: y, bottom: y }, other, reach);
  const isLeader = (line: Shape) =>
    line.kind === "path" &&
    line.stroke === text.fill &&
    touches(line.points[0]!, box, text.font.size * 2) &&
    touches(line.points.at(-1)!, part, Math.max(1, gap));
  return (
    areNear(box, part, gap) || picture.layers.some((layer) => layer.includes(text) && layer.some(isLeader))
  );
}

/** A bar that is longer than its request seems to overlap what came before or after it. */
export function* widenedBars({ story, picture, size }: Seen): Generator<string> {
  const boxes = picture.layers.flat().filter((shape) => shape.kind === "box");
  for (const { from, to, asked, answered, request, text } of story.bars) {
    const ids = [asked, answered ?? asked].flatMap(({ lead }) =>
      (lead.request ?? request) === request ? lead.id : [],
    );
    const [left, right] = [picture.px(from) - size.em / 3, picture.px(to ?? Infinity) + size.em / 3];
    const own = boxes.filter(({ target }) => target?.kind === "event" && ids.includes(target.id));
    if (own.some(({ box }) => box.left < left || box.right > right)) yield `bar too long: "${text}"`;
  }
}

/** The words of a role that stand beyond a cut or another lane are taken for those of another node. */
export function* strayedRoles({ picture }: Seen): Generator<string> {
  const paths = picture.layers.flat().filter((shape) => shape.kind === "path");
  const cuts = paths.filter(({ stroke, points }) => stroke === "cut" && points.length > 2).map(boxOf);
  for (const line of paths.filter(({ stroke, opacity }) => stroke === "consensus" && opacity !== undefined)) {
    const box = boxOf(line);
    const own = picture.rows.findLast(({ y }) => y < line.points.at(-1)![1]);
    if (
      cuts.some(
        (cut) => cut.left < box.left && box.right < cut.right && box.top < cut.top && cut.bottom < box.bottom,
      )
    )
      yield "role astray: beyond a cut";
    if (picture.rows.some((row) => row !== own && box.top < row.y && row.y < box.bottom))
      yield "role astray: beyond a lane";
  }
}
