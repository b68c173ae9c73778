/** Says how much of a story lies beyond the edges of its picture. */
import { plural } from "../../../text/phrases.ts";
import { isRequest } from "../../../trace/clients/requests.ts";
import type { Story } from "../types.ts";
import type { Picture } from "./picture.ts";
import { baselineOf } from "../../drawing/shapes.ts";

/** "earlier faults and 2 requests", "3 later steps" or "later events". Null when there is nothing. */
export interface Beyond {
  readonly earlier: string | null;
  readonly later: string | null;
}

/** `hasMore`: the story itself is only a part, so nothing can be counted. */
function wordsOf(
  story: Story,
  side: keyof Beyond,
  isOutside: (x: number) => boolean,
  hasMore: boolean,
): string | null {
  if (hasMore) return `${side} events`;
  const marks = story.marks.filter(({ x }) => isOutside(x));
  const requests = marks.filter(({ lead }) => isRequest(lead)).length;
  // One act may be drawn as several faults or as none, so their number would not be that of the outline.
  if (story.faults.some(({ from }) => isOutside(from)))
    return `${side} faults${requests === 0 ? "" : ` and ${plural(requests, "request")}`}`;
  if (requests > 0) return plural(requests, `${side} request`);
  const steps = story.columns.filter(({ x }) => isOutside(x)).length;
  if (steps === 0) return null;
  // These are the steps of nodes. A demonstration numbers its own steps beside them.
  return story.isDemonstration === true ? `${side} events` : plural(steps, `${side} step`);
}

export const beyondOf = (story: Story, { px, plot }: Picture): Beyond => ({
  earlier: wordsOf(story, "earlier", (x) => Number.isFinite(x) && px(x) < plot.left, story.hasEarlier),
  later: wordsOf(story, "later", (x) => px(x) > plot.right, story.hasLater),
});

/** Whether a lane or a text lies below this height. The margin under the last lane does not count. */
export const reachesBelow = ({ rows, layers }: Picture, y: number): boolean =>
  rows.some((row) => row.y > y) ||
  layers.some((layer) => layer.some((shape) => shape.kind === "text" && baselineOf(shape) > y));
