/** Finds the thing under the pointer. */
import type { Note } from "../../../shared/contract/annotations.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { type Layout, rowAt, scrollBarPx } from "../lanes/layout.ts";
import type { Flag } from "../flags.ts";
import type { Arrow, Dot, Scene } from "../scene.ts";
import { distanceToSegment } from "../../../shared/pictures/drawing/shapes.ts";

export type Hit =
  | { readonly kind: "mark"; readonly mark: Dot }
  | { readonly kind: "arrow"; readonly arrow: Arrow }
  | { readonly kind: "flag"; readonly flag: Flag }
  | { readonly kind: "name"; readonly node: string }
  | { readonly kind: "axis" }
  | { readonly kind: "note"; readonly note: Note }
  | { readonly kind: "scroll-bar" }
  | null;

/** The nearest sign within `reach` comes first, then a lost message, then the nearest arrow. */
export function hitAt(scene: Scene, layout: Layout, x: number, y: number, reach: number): Hit {
  if (y < layout.axisBottom) return x < layout.gutter ? null : { kind: "axis" };
  if (x < layout.gutter) {
    const row = rowAt(layout, y);
    return row === null || y < layout.top ? null : { kind: "name", node: row.node };
  }
  if (y < layout.flagsBottom) {
    const flag = scene.flags.findLast((candidate) => x > candidate.x - reach && x < candidate.x + reach * 2);
    return flag === undefined ? null : { kind: "flag", flag };
  }
  if (layout.scrollMax > 0 && x > layout.width - scrollBarPx) return { kind: "scroll-bar" };
  const mark = nearest(scene.marks, reach, ({ x1, x2, row }) =>
    Math.hypot(Math.max(x1 - x, 0, x - x2), row.y - y),
  );
  if (mark !== null) return { kind: "mark", mark };
  const arrow = nearest(scene.arrows, reach * 0.6, (each) => {
    const toCross = each.kind === "lost" ? Math.hypot(each.x2 - x, each.y2 - y) * 0.5 : Infinity;
    return Math.min(toCross, distanceToSegment([x, y], [each.x1, each.y1], [each.x2, each.y2]));
  });
  return arrow === null ? columnAt(scene, x, y) : { kind: "arrow", arrow };
}

/** A column can be pointed at and clicked like a mark of its events. */
function columnAt({ columns, columnPx }: Scene, x: number, y: number): Hit {
  for (const { row, track, columns: own } of columns) {
    if (Math.abs(y - row.y) > (row.stripeTop - row.top) * 0.4) continue;
    const column = own.find((each) => x >= each.x && x < each.x + columnPx);
    if (column === undefined) continue;
    const { op } = track.events[column.start]!;
    const plain = {
      standing: "none",
      isWarned: false,
      isConflict: false,
      isMatch: false,
      isKey: false,
    } as const;
    return {
      kind: "mark",
      mark: { ...column, ...plain, row, track, op, x1: column.x, x2: column.x + columnPx },
    };
  }
  return null;
}

function nearest<Item>(items: readonly Item[], reach: number, distanceOf: (item: Item) => number) {
  let found: Item | null = null;
  let best = reach;
  for (const item of items) {
    const distance = distanceOf(item);
    if (distance < best) [found, best] = [item, distance];
  }
  return found;
}

/**
 * The event that a click on a mark selects. If one of its events is selected, it is the next one, so that repeated
 * clicks go through all.
 */
export function eventOf(mark: Dot, x: number, selected: number | null): RecordedEvent {
  const { track, start, end } = mark;
  for (let index = start; index < end - 1; index++)
    if (track.events[index]!.id === selected) return track.events[index + 1]!;
  if (mark.x2 - mark.x1 < 4) return track.events[start]!;
  const share = Math.min(1, Math.max(0, (x - mark.x1) / (mark.x2 - mark.x1)));
  return track.events[start + Math.round(share * (end - start - 1))]!;
}

export function eventUnder(hit: Hit, x: number, selected: number | null): RecordedEvent | null {
  if (hit?.kind === "mark") return eventOf(hit.mark, x, selected);
  if (hit?.kind === "arrow") return hit.arrow.event;
  return hit?.kind === "flag" ? hit.flag.event : null;
}
