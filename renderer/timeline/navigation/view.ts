/** The visible range of the axis, and functions that move it from one view to the next. */
import type { Layout } from "../lanes/layout.ts";
import type { View } from "../types.ts";

/** The range of the axis with events, and how far one can zoom in. */
export interface Limits extends View {
  readonly spanMin: number;
}

const room = 0.04;

export const spanOf = (view: View) => view.to - view.from;

export function pxOf(view: View, width: number, value: number): number {
  return ((value - view.from) / spanOf(view)) * width;
}

/** The position of a place in px of the whole picture, whose left part has the names of the lanes. */
export const pxAt = ({ layout, view }: { layout: Layout; view: View }, place: number): number =>
  layout.gutter + pxOf(view, layout.width - layout.gutter, place);

export function valueAt(view: View, width: number, px: number): number {
  return view.from + (px / width) * spanOf(view);
}

/** Shows everything, with a small margin on both sides. */
export function fitView(limits: Limits): View {
  const span = Math.max(limits.to - limits.from, limits.spanMin);
  const air = span * room;
  return { from: limits.from - air, to: limits.from + span + air };
}

/** Limits the zoom, and keeps some events in sight. */
export function clampView(view: View, limits: Limits): View {
  const whole = spanOf(fitView(limits));
  const span = Math.min(Math.max(spanOf(view), limits.spanMin), Math.max(whole, limits.spanMin));
  const middle = (view.from + view.to) / 2;
  const from = Math.min(
    Math.max(middle - span / 2, limits.from - span * 0.9),
    Math.max(limits.to - span * 0.1, limits.from - span * 0.9),
  );
  return { from, to: from + span };
}

/** Zooms. A factor above 1 zooms in. The value under the pointer stays at its place. */
export function zoomView(view: View, factor: number, at: number, limits: Limits): View {
  const whole = spanOf(fitView(limits));
  const span = Math.min(
    Math.max(spanOf(view) / factor, limits.spanMin),
    Math.max(whole, limits.spanMin, spanOf(view)),
  );
  const share = (at - view.from) / spanOf(view);
  return { from: at - share * span, to: at + (1 - share) * span };
}

export function panView(view: View, by: number, limits: Limits): View {
  return clampView({ from: view.from + by, to: view.to + by }, limits);
}

/** A view between two others, for an animation. `progress` goes from 0 to 1. */
export function blend(a: View, b: View, progress: number): View {
  const eased = 1 - (1 - progress) ** 3;
  // Spans differ by orders of magnitude, so they are blended by factors and not by differences.
  const span = spanOf(a) * (spanOf(b) / spanOf(a)) ** eased;
  const share =
    Math.abs(spanOf(b) - spanOf(a)) < 1e-9 * spanOf(a) ? eased : (spanOf(a) - span) / (spanOf(a) - spanOf(b));
  const from = a.from + (b.from - a.from) * share;
  return { from, to: from + span };
}
