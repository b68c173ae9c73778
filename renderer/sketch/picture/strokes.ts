/** What a stroke of the pointer over the diagram means, and the edit of the text that it makes. */
import { type Edit, withEvent, withMessage } from "../../../shared/pictures/sketch/edit.ts";
import { withNamedEnds } from "../../../shared/pictures/sketch/rename.ts";
import type { Row } from "../../../shared/pictures/story/picture/rows.ts";
import type { Point } from "../../../shared/pictures/drawing/shapes.ts";
import { showToast } from "../../base/toasts.ts";
import { editSketchText, sketchText } from "../store.ts";
import { type Layout, spotAt } from "./layout.ts";

/** `from` lies on the lane of `row`. A lost message ends before the lane of its receiver. */
export type Stroke = { readonly row: Row; readonly from: Point } & (
  | { readonly kind: "event" }
  | { readonly kind: "message" | "lost"; readonly receiver: Row; readonly to: Point }
  | { readonly kind: "nothing" }
);

/** A pointer that moves less than this has clicked. */
const clickPx = 6;

/** How far from a lane the pointer is still on it. */
export const reachOf = ({ type }: Layout): number => Math.max(12, type * 0.7);

/** Null when the stroke does not begin on a lane. */
export function strokeOf(layout: Layout, start: Point, end: Point): Stroke | null {
  const { rows, plot } = layout.drawn;
  const near = (y: number, reach: number) => rows.find((row) => Math.abs(row.y - y) <= reach);
  const row = near(start[1], reachOf(layout));
  if (row === undefined || start[0] < plot.left) return null;
  const begun = { row, from: [start[0], row.y] } as const;
  if (Math.hypot(end[0] - start[0], end[1] - start[1]) < clickPx) return { ...begun, kind: "event" };
  // No message arrives before it is sent.
  const x = Math.max(start[0], end[0]);
  const pitch = Math.abs((rows[1] ?? row).y - rows[0]!.y);
  const reached = near(end[1], pitch * 0.3);
  const ahead = end[1] > row.y ? rows.find(({ y }) => y > end[1]) : rows.findLast(({ y }) => y < end[1]);
  if (reached !== undefined && reached !== row)
    return { ...begun, kind: "message", receiver: reached, to: [x, reached.y] };
  if (reached === row || ahead === undefined) return { ...begun, kind: "nothing" };
  return { ...begun, kind: "lost", receiver: ahead, to: [x, end[1]] };
}

export function applyEdit(edit: Edit): void {
  if ("refusal" in edit) showToast({ level: "warning", text: edit.refusal });
  else editSketchText(edit.text);
}

export function applyStroke(layout: Layout, stroke: Stroke): void {
  if (stroke.kind === "nothing") return;
  const from = spotAt(layout, stroke.row, stroke.from[0]);
  if (stroke.kind === "event") return applyEdit(withEvent(sketchText(), from));
  const to = spotAt(layout, stroke.receiver, stroke.to[0]);
  const edit = withMessage(sketchText(), from, to, stroke.kind === "lost");
  // Where sends or receives have names, those of a new message get names too.
  const hasNames = layout.points.keys().some(({ name }) => name !== undefined);
  applyEdit(hasNames && "text" in edit ? withNamedEnds(edit.text, edit.line) : edit);
}
