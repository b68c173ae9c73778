/**
 * The handout of a demonstration: a page for each step, and the whole diagram. The page of a step is made from the
 * events up to its end, so it cannot tell what happens later.
 */
import type { Episodes } from "../../../explain/episodes/episodes.ts";
import { stepIllustrationOf } from "../../../kinds/slides.ts";
import { decisionsOfStep, describeStepDecision } from "../../../trace/decisions/choice.ts";
import { type DemonstrationStep, stepsOf } from "../../../trace/demonstration/steps.ts";
import { EventLog } from "../../../trace/event-log.ts";
import { outlineOf } from "../../../trace/outline/outline.ts";
import { clamp, type Measure, scaled } from "../../drawing/shapes.ts";
import { dropsCaption, groupsOf } from "../../slides/added/steps.ts";
import { endOf, slideAt } from "../../slides/demonstration.ts";
import type { Diagram } from "../../slides/diagram/diagram.ts";
import { Moments } from "../../slides/shot.ts";
import { diagramOf } from "../diagram/diagram.ts";
import { pixelsPerCm } from "../diagram/sizes.ts";
import { type Block, Column } from "./column.ts";
import { comparedTable } from "./compared-table.ts";
import { writeIllustration } from "./illustration.ts";
import { asLine } from "./sections.ts";
import { labelledTable } from "../../../trace/keys/actor-labels.ts";

/** The type of a slide is then as large as the text of a page. */
const zoom = 0.75;
/** In pixels of a slide. */
const diagramHeights = { lane: 160, laneMin: 46, rest: 260, most: 1_000 };
const gap = 20;

/** The steps of each page. Of those before delivery by hand began, only the last has a page. */
export function stepsByPage(
  { inquiry: { eventLog }, outline }: Episodes,
  mergeDrops = false,
): readonly (readonly DemonstrationStep[])[] {
  const begun = outline.rows.find(({ kind }) => kind === "hand")?.at ?? Infinity;
  const steps = eventLog.isPart ? [] : stepsOf(outline).filter(({ until }) => (until ?? Infinity) >= begun);
  return mergeDrops ? groupsOf(eventLog, steps) : steps.map((step) => [step]);
}

const stepTitle = ({ number, row }: DemonstrationStep): string => asLine(`Step ${number}: ${row.title}`);

/** Only drops share a page. */
export const stepsTitle = (steps: readonly DemonstrationStep[]): string =>
  steps.length === 1 ? stepTitle(steps[0]!) : dropsCaption(steps);

/** The session as if it had stopped after a step. */
interface Stopped {
  readonly eventLog: EventLog;
  readonly step: DemonstrationStep;
  readonly diagram: Diagram;
}

function stoppedAt(whole: EventLog, step: DemonstrationStep): Stopped {
  const moments = new Moments(EventLog.of(whole.all.filter(({ at }) => at <= (step.until ?? Infinity))));
  const end = endOf(moments, step);
  const eventLog = moments.until(end);
  const diagram = slideAt(new Moments(eventLog), end).panels()[0]!.figure as Diagram;
  return { eventLog, step: stepsOf(outlineOf(eventLog)).at(-1) ?? step, diagram };
}

/** It is lower than usual if the page has only so much `room`, as long as its lanes stay legible. */
function drawn({ diagram }: Stopped, { width, measure }: Column, room: number): Block {
  const { lane, laneMin, rest, most } = diagramHeights;
  const heightWith = (pitch: number): number => Math.min(most, rest + pitch * diagram.nodes.length);
  const height = clamp(Math.floor(room / zoom), heightWith(laneMin), heightWith(lane));
  const { layers } = diagram.draw({ width: width / zoom, height, measure }, null);
  return { shapes: layers.flat().map((shape) => scaled(shape, zoom)), height: height * zoom };
}

/** The decision of the last of these steps with the numbers that were compared, and the state after it. */
export function writeStepPage(
  column: Column,
  whole: EventLog,
  steps: readonly DemonstrationStep[],
  heightMax: number,
): void {
  const stopped = stoppedAt(whole, steps.at(-1)!);
  const { eventLog, step, diagram } = stopped;
  column.write("title", stepsTitle([...steps.slice(0, -1), step]));
  if (steps.length > 1) for (const each of steps) column.write("item", stepTitle(each));
  const sentence = describeStepDecision(eventLog, step);
  if (sentence !== null) column.write("body", sentence);
  const table = decisionsOfStep(eventLog, step).main?.compared;
  const compared = table && labelledTable(eventLog, table);
  const values = diagram.story.bands.flatMap((band) => band.values);
  const toneOf = (dot?: string) => values.find(({ id }) => id === dot)?.tone ?? "value-old";
  if (compared !== undefined) column.add(comparedTable(compared, column, toneOf), gap);
  const below = new Column(column.width, column.measure);
  const illustration = stepIllustrationOf(eventLog);
  if (illustration !== null) writeIllustration(below, illustration);
  column.add(drawn(stopped, column, heightMax - column.height - gap - below.height), gap);
  column.add(below);
}

/** Whether the diagram of the last step lacks the first ones. Otherwise the whole diagram would repeat it. */
export function outgrowsStepPage({ inquiry: { eventLog }, outline }: Episodes): boolean {
  const { diagram } = stoppedAt(eventLog, stepsOf(outline).at(-1)!);
  return (diagram.from?.at ?? -Infinity) > stepsOf(outline)[0]!.row.at;
}

/** One block for each page. None unless the session is a demonstration, and all its events are loaded. */
export function wholeDiagram(
  { inquiry: { eventLog }, outline }: Episodes,
  room: { readonly width: number; readonly height: number },
  measure: Measure,
): readonly Block[] {
  if (eventLog.isPart || stepsOf(outline).length === 0) return [];
  const wish = {
    heightMax: room.height,
    widthCm: room.width / pixelsPerCm,
    fillsWidth: true,
    isUntimed: true,
  };
  return diagramOf({ eventLog, isWanted: () => true, title: "" }, wish, measure).sheets;
}
