/** The rows at which the gaps of a recording begin and end. A gap is reported afterwards, so they stand at no event. */
import type { TimeMs } from "../../../ids.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import { gapLabels, gapsDuring } from "../../../trace/gaps.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import type { PartStory } from "../../../pictures/part/story.ts";
import type { FaultRow } from "./types.ts";

export class GapEdges {
  /** In the order of time. */
  readonly #waiting: { readonly at: TimeMs; readonly row: FaultRow }[];

  constructor(eventLog: EventLog, { from, to }: PartStory) {
    // A gap that is still open begins with the last event of a recording.
    const edges = gapsDuring(eventLog, from, to + 0.001).flatMap((gap) => {
      const edge = (at: TimeMs, line: string, which: "begins" | "ends") => ({
        at,
        row: { kind: "fault", node: gap.node, lines: [line], down: [], gap: which } as const,
      });
      const end = gap.to === null ? [] : [edge(gap.to, "recorded again", "ends")];
      return [edge(gap.from, gapLabels(gap)[0]!, "begins"), ...end];
    });
    this.#waiting = edges.sort((a, b) => a.at - b.at);
  }

  /** Takes the events in their order. An event at the very beginning of a gap is the last one that was recorded. */
  rowsBefore({ at, op }: RecordedEvent): FaultRow[] {
    const later = this.#waiting.findIndex(
      (edge) => edge.at > at || (edge.at === at && edge.row.gap === "begins" && op !== "lab"),
    );
    return this.#waiting.splice(0, later === -1 ? Infinity : later).map(({ row }) => row);
  }
}
