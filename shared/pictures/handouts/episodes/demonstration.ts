/** The whole diagram of a demonstration, with its steps below each row. */
import type { Episodes } from "../../../explain/episodes/episodes.ts";
import { stepsOf } from "../../../trace/demonstration/steps.ts";
import type { Measure } from "../../drawing/shapes.ts";
import { diagramOf } from "../diagram/diagram.ts";
import { pixelsPerCm } from "../diagram/sizes.ts";
import type { Block } from "./column.ts";

/** One block for each page. None unless the session is a demonstration, and all its events are loaded. */
export function wholeDiagram(
  { inquiry: { eventLog }, outline }: Episodes,
  room: { readonly width: number; readonly height: number },
  measure: Measure,
): readonly Block[] {
  if (eventLog.isPart || stepsOf(outline).length === 0) return [];
  const wish = { heightMax: room.height, widthCm: room.width / pixelsPerCm, fillsWidth: true };
  return diagramOf({ eventLog, isWanted: () => true, title: "" }, wish, measure).sheets;
}
