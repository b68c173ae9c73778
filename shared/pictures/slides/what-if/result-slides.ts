/** The pictures of one result of a what-if: its diagrams, and the lesson's own figures. */
import { timeOrder } from "../../../trace/event-log.ts";
import type { Panel, Slide } from "../types.ts";
import { eventsOfRow } from "./chains.ts";
import type { Comparison } from "./comparison.ts";
import { lanesMax } from "./diagrams.ts";
import { ownFiguresOf } from "./own-figures.ts";
import type { Reason, Told } from "./reason.ts";
import { lessonAbove, type ResultDiagram, resultDiagrams, type Subject } from "./result-diagrams.ts";
import type { WhatIfRuns } from "./runs.ts";
import { drawingOf } from "./script.ts";

/** A slide without what all slides of a what-if have. */
export type OwnSlide = Partial<Slide> & Pick<Slide, "caption">;

export function resultSlides(
  played: WhatIfRuns,
  comparison: Comparison,
  headline: string,
  { rows, nearest }: Told,
  reason: Reason | null,
): OwnSlide[] {
  const { right, hits } = comparison.runs;
  const { decision, cited = [] } = reason ?? {};
  const subjectOf = (all: Told["rows"]): Subject => ({
    events: all.flatMap((row) => eventsOfRow(right, row.right)).sort(timeOrder),
    sentence: `${all[0]!.topic.sentence(all[0]!.right.value)}.`,
  });
  const result = subjectOf(rows);
  // Why speaks of the nearest row.
  const drawn = decision === undefined ? [...new Set([nearest, ...rows])] : rows;
  const grounds = decision === undefined ? subjectOf([nearest]) : { events: cited, sentence: reason!.text };
  const drawing = { ...drawingOf(played, comparison, "right"), cited, decision };
  const diagrams = resultDiagrams(drawing, drawn, [grounds, result]);

  const panelsOf = ({ figure }: ResultDiagram): Panel[] => {
    const lesson =
      diagrams.length === 1
        ? lessonAbove(drawingOf(played, comparison, "left"), rows[0]!, figure)
        : undefined;
    if (lesson === undefined) return [{ heading: null, figure, isChanged: true }];
    return [
      { heading: "In the lesson", figure: lesson, isChanged: false, isOptional: true },
      { heading: "Now", figure, isChanged: true },
    ];
  };
  const ofDiagrams = diagrams.map((diagram, index): OwnSlide => {
    const panels = panelsOf(diagram);
    const caption = index === 0 ? headline : `Later: ${diagram.subjects.at(-1)!.sentence}`;
    return { caption, footnote: diagram.footnote, panels: () => panels };
  });
  const ofFigures = ownFiguresOf(played, result.events).map((panels) => ({
    caption: headline,
    panels: () => panels,
  }));

  // The class knows the lesson's figure, and it shows a crash as well as a diagram does. Only a diagram shows a message,
  // but no diagram of it shows a result that has no later event.
  const isCrash = hits.every(({ name }) => name === "kill");
  const isFigureFirst =
    right.scenario.picture?.diagram === undefined &&
    (isCrash || result.events.every((event) => timeOrder(event, hits[0]!) < 0));
  if (!isFigureFirst) return [...ofDiagrams, ...ofFigures];
  const hasManyLanes = right.record.nodes.length > lanesMax;
  return isCrash && hasManyLanes && ofFigures.length > 0 ? ofFigures : [...ofFigures, ...ofDiagrams];
}
