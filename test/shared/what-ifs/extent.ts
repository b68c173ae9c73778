/** Checks that the diagrams of a what-if have its change, its decision and its result, and end after them. */
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { slideSize } from "../../../shared/pictures/slides/draw-slide.ts";
import { sizeMin } from "../../../shared/pictures/slides/types.ts";
import { timeOrder } from "../../../shared/trace/event-log.ts";
import { coveredTexts } from "../improvised/labels/geometry.ts";
import { diagramsIn, type SeenDiagram } from "../pictures/slides/label-owners.ts";
import { type Reasoned, resultsOf } from "./reasons.ts";
import { changesIn } from "./results.ts";

/** The steps behind the end: up to a late arrival, and where neither reason nor result follows the change. */
const furtherMax = { arrival: 2, sequel: 7 };

/** An event of the lab is drawn as a fault. A kill and the end of its process are one fault. */
const shows = ({ figure: { story } }: SeenDiagram, { id, name, detail }: RecordedEvent): boolean =>
  story.markOf.has(id) ||
  story.faults.some(
    (fault) =>
      fault.event === id ||
      (["kill", "exited"].includes(name) && fault.kind === "down" && fault.node === detail!["node"]),
  );

function* decisionFindings({ reason }: Reasoned, diagrams: readonly SeenDiagram[]): Generator<string> {
  if (reason?.decision === undefined) return;
  const { event, action } = reason.decision;
  const seen = diagrams.find((each) => shows(each, event));
  if (seen === undefined) return yield `decision not drawn: ${action}`;
  const { figure, picture } = seen;
  const x = picture.px(figure.story.markOf.get(event.id)!.x);
  const hasRing = picture.layers
    .flat()
    .some((shape) => shape.kind === "circle" && shape.stroke === "accent" && shape.centre[0] === x);
  if (!hasRing) yield `decision not marked: ${action}`;
  const textOf = ({ lines }: (typeof picture.labels)[number]["label"]) =>
    lines.map(({ text }) => text).join(" ");
  if (!picture.labels.some(({ label }) => label.about?.[0] === x && textOf(label).includes(action)))
    yield `decision without its label: ${action}`;
}

function* endFindings(tried: Reasoned, { figure }: SeenDiagram): Generator<string> {
  const { runs, comparison, told, reason } = tried;
  const { eventLog } = runs.right;
  const changes = changesIn(runs).toSorted(timeOrder);
  const messages = changes.flatMap(({ message }) => message ?? []);
  // Where the headline has not changed, Why speaks of the request or the election that comes next.
  const isOfNext = reason?.decision === undefined && told[0]!.difference !== "value";
  const ends = (isOfNext ? comparison.rows : told).flatMap((row) => resultsOf(tried, [row]).slice(-1));
  const subjects = [...ends, ...(reason?.decision === undefined ? [] : [reason.decision.event])];
  const losses = messages.flatMap((message) => eventLog.lost(message) ?? []);
  const needed = [...changes, ...losses, ...subjects].filter(
    ({ id }) => figure.eventLog.event(id) !== undefined,
  );
  const further = figure.story.marks.filter(({ events }) =>
    needed.every((each) => timeOrder(each, events[0]!) < 0),
  );
  const endsWithArrival = messages.includes(further.at(-1)?.events[0]!.message as (typeof messages)[number]);
  const changed = figure.story.markOf.get(changes[0]!.id)?.events.at(-1) ?? changes[0]!;
  const hasSequel = [...resultsOf(tried, told), ...subjects.slice(ends.length)].every(
    (subject) => timeOrder(subject, changed) <= 0,
  );
  const most = (hasSequel ? furtherMax.sequel : 0) + (endsWithArrival ? furtherMax.arrival : 0);
  if (further.length > most) yield `diagram goes on: ${further.length} steps`;
}

function* legibilityFindings({ figure: { story }, picture, canvas }: SeenDiagram): Generator<string> {
  yield* picture.missing.map((text) => `label dropped: "${text}"`);
  yield* coveredTexts({ story, picture, size: { ...canvas, em: sizeMin } });
  for (const shape of picture.layers.flat())
    if (shape.kind === "text" && shape.font.size < sizeMin) yield `small label: "${shape.text}"`;
}

/** On a slide of 1024 × 768. After a crash in a large cluster, the lesson's own figure may be the only picture. */
export function diagramsTellResult(tried: Reasoned): string[] {
  const all = diagramsIn(tried.deck, slideSize);
  const diagrams = all.filter(({ isChanged }) => isChanged);
  const changes = changesIn(tried.runs).toSorted(timeOrder);
  if (diagrams.length === 0)
    return changes.every(({ name }) => name === "kill") ? [] : ["change not drawn: no diagram"];
  const result = resultsOf(tried, tried.told).at(-1);
  const isMissing =
    result !== undefined &&
    timeOrder(changes[0]!, result) < 0 &&
    !diagrams.some((seen) => shows(seen, result));
  return [
    ...(shows(diagrams[0]!, changes[0]!) ? [] : ["change not drawn: in the first diagram"]),
    ...(isMissing ? [`result not drawn: ${result.name}`] : []),
    ...decisionFindings(tried, diagrams),
    ...endFindings(tried, diagrams.at(-1)!),
    ...all.flatMap((seen) => [...legibilityFindings(seen)]),
  ];
}
