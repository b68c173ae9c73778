/** The lanes from frame to frame: their order, how far they are scrolled, and their way to new places. */
import type { Lanes } from "../../../shared/contract/annotations.ts";
import type { NodeId } from "../../../shared/ids.ts";
import { arranged } from "./lanes.ts";
import { type Layout, layoutLanes, shifted, type Size } from "./layout.ts";

export class LaneStack {
  readonly #still = window.matchMedia("(prefers-reduced-motion: reduce)");
  /** Where each lane is drawn, in rows from the top. */
  #places = new Map<NodeId, number>();
  /** All lanes from top to bottom, hidden ones included. */
  order: readonly NodeId[] = [];
  /** In px. */
  scroll = 0;
  /** The lane that the next layout scrolls into sight. */
  wanted: string | null = null;
  isMoving = false;

  layOut(nodes: readonly NodeId[], lanes: Lanes, size: Omit<Size, "scroll">): Layout {
    this.order = arranged(nodes, lanes);
    const shown = this.order.filter((node) => !lanes.hidden.includes(node));
    const lay = () => layoutLanes(shown, { ...size, scroll: this.scroll }, lanes);
    let layout = lay();
    const row = layout.byNode.get(this.wanted ?? "");
    this.wanted = null;
    if (row !== undefined && (!row.isInSight || row.bottom > size.height - (size.foot ?? 0) + 1)) {
      this.scroll = row.scrollTo;
      layout = lay();
    }
    this.scroll = Math.min(Math.max(0, this.scroll), layout.scrollMax);
    return this.#glide(layout);
  }

  /** When lanes change places, they move gradually, so that the eye can follow. */
  #glide(layout: Layout): Layout {
    const before = this.#places;
    const byNode = new Map(layout.byNode);
    this.#places = new Map();
    this.isMoving = false;
    const rows = layout.rows.map((row) => {
      const away = ((before.get(row.node) ?? row.index) - row.index) * 0.7;
      const isThere = this.#still.matches || Math.abs(away) < 0.01;
      this.#places.set(row.node, row.index + (isThere ? 0 : away));
      if (isThere) return row;
      this.isMoving = true;
      byNode.set(row.node, shifted(row, away * layout.lane));
      return byNode.get(row.node)!;
    });
    return { ...layout, rows, byNode };
  }
}
