/** A lesson's own figures, such as Raft's logs, at the end of both runs. They have none of the author's words. */
import type { Both } from "../../../trace/compare/comparison.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import { isReply } from "../../../trace/requests.ts";
import { panelsOf } from "../figures.ts";
import { Run } from "../shot.ts";
import type { Figure } from "../types.ts";
import type { Played, WhatIfRuns } from "./runs.ts";

export function ownFiguresOf(
  { scenario, left, right }: WhatIfRuns,
  named: readonly RecordedEvent[],
): Both<Figure>[] {
  const { diagram: _, ...figures } = scenario.picture ?? {};
  return Object.entries(figures).map(([name, options]) => {
    const figureOf = ({ eventLog }: Played, other: Played): Figure => {
      const { start } = new Run(scenario, eventLog);
      const shot = { scenario, eventLog, whole: eventLog, start, look: [], labelled: () => undefined };
      const replies = eventLog === right.eventLog ? named.filter(isReply) : [];
      return panelsOf({ [name]: options }, undefined, { ...shot, replies, other: other.eventLog })[0]!.figure;
    };
    return { left: figureOf(left, right), right: figureOf(right, left) };
  });
}
