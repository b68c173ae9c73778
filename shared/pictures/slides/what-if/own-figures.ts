/** A lesson's own figures, such as Raft's logs, at the end of both runs. They have none of the author's words. */
import type { RecordedEvent } from "../../../events/event.ts";
import { isReply } from "../../../trace/clients/requests.ts";
import { panelsOf } from "../figures.ts";
import { Run } from "../shot.ts";
import type { Figure, Panel } from "../types.ts";
import type { Played, WhatIfRuns } from "./runs.ts";

export function ownFiguresOf(
  { scenario, left, right, whatIfs }: WhatIfRuns,
  named: readonly RecordedEvent[],
): Panel[][] {
  const { diagram: _, ...figures } = scenario.picture ?? {};
  return Object.entries(figures).flatMap(([name, options]) => {
    const figureOf = ({ eventLog }: Played, other: Played): Figure => {
      const { start } = new Run(scenario, eventLog);
      const shot = { scenario, eventLog, whole: eventLog, start, look: [], labelled: () => undefined };
      const replies = eventLog === right.eventLog ? named.filter(isReply) : [];
      return panelsOf({ [name]: options }, undefined, { ...shot, replies, other: other.eventLog })[0]!.figure;
    };
    const now = figureOf(right, left);
    if (now.simplifiesMessages === true && !whatIfs.every((whatIf) => "crash" in whatIf)) return [];
    const extent = now.extent ?? "final state";
    const changed = { heading: `Now: ${extent}`, figure: now, isChanged: true };
    if (now.needsWholeSlide === true) return [[changed]];
    return [
      [{ heading: `In the lesson: ${extent}`, figure: figureOf(left, right), isChanged: false }, changed],
    ];
  });
}
