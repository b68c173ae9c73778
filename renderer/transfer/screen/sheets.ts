/** The sheets of what the window shows now: the timeline, a slide, or a view. Each is null while that is not shown. */
import type { Measure } from "../../../shared/pictures/drawing/shapes.ts";
import { faultSentences } from "../../../shared/pictures/handouts/diagram/caption.ts";
import { type Sheet, sheetOf } from "../../../shared/pictures/handouts/sheet.ts";
import { clockOfMark } from "../../../shared/pictures/story/numbering.ts";
import type { Story } from "../../../shared/pictures/story/types.ts";
import { listed } from "../../../shared/text/listed.ts";
import { clockWords } from "../../../shared/trace/diagram/names.ts";
import { isUntimed } from "../../../shared/trace/imported/imported.ts";
import { isSketched, laneName } from "../../../shared/trace/imported/sketched.ts";
import { perspectiveTitle } from "../../actions/perspective.ts";
import { chosenClock, coneClock, selectionClock } from "../../base/event-clock.ts";
import { minutesText } from "../../base/format.ts";
import { usePointed } from "../../base/pointed.ts";
import { useAnnotations } from "../../base/session/annotations.ts";
import { labStore } from "../../base/store.ts";
import { shownSlide } from "../../slides/shown.ts";
import { readTokens } from "../../timeline/paint/tokens.ts";
import { shownTimeline } from "../../timeline/shown.ts";
import { measureIn } from "../../timeline/story/shapes.tsx";
import { drawnTimes, useShownStory } from "../../timeline/story/shown-story.ts";
import type { TimelineCanvas, TimelineHandle } from "../../timeline/types.ts";
import { canvasShapes } from "./canvas-shapes.ts";
import { captioned, type Drawing } from "./captioned.ts";
import { elementDrawing } from "./element-shapes.ts";
import { storyDrawing } from "./story-drawing.ts";
import { isShown } from "./is-shown.ts";
import { conditionRemarks, conditionsIn } from "../../../shared/trace/conditions.ts";
import type { TimeSpan } from "../../../shared/trace/search/subject.ts";

export const windowMeasure = (): Measure => measureIn(readTokens(document.body));

/** States the conditions of `span`. Without it, those up to the time cursor, which have led to what a view shows. */
function titled(parts: readonly string[], drawing: Drawing, span?: TimeSpan | null): Sheet {
  const { eventLog, cursor } = labStore.getState();
  const conditions = conditionsIn(eventLog, span ?? { from: eventLog.first, to: cursor ?? Infinity });
  const sentences = [...drawing.sentences, ...conditionRemarks(conditions)];
  const title = parts.filter(Boolean).join(" · ");
  return captioned(title, { ...drawing, sentences }, readTokens(document.body).size, windowMeasure());
}

const wordsOf = (selector: string): string => document.querySelector(selector)?.textContent ?? "";

function faultsInSight(timeline: TimelineHandle): string[] {
  const { eventLog, unfolding, cursor } = labStore.getState();
  const span = timeline.shownSpan();
  if (span === null) return [];
  const to = Math.min(span.to, (unfolding ? cursor : null) ?? span.to);
  return faultSentences(eventLog, { from: span.from, to }, (at) => minutesText(at - eventLog.first));
}

/** A part of the key to the light cone, which lies over the canvas. */
const side = (name: string): string => wordsOf(`[data-timeline] [data-side="${name}"]`);

function canvasDrawing(canvas: TimelineCanvas): Drawing {
  const { width, height } = canvas.size();
  const shapes = canvasShapes({ left: 0, top: 0, right: width, bottom: height }, (ctx) =>
    canvas.paintOn(ctx),
  );
  const key = `Left area: ${side("past")}. Right area: ${side("future")}. Outside both: ${side("concurrent")}.`;
  const clock = coneClock(labStore.getState());
  const order = clock === null ? "" : ` The cones follow ${clockWords[clock].order}.`;
  return { width, height, shapes, sentences: side("past") === "" ? [] : [key + order] };
}

/** At the finer levels the subject's key is no filter, unless a lesson has made it one. */
function subjectOf({ canvas }: TimelineHandle): string[] {
  const { only } = usePointed.getState();
  if (canvas !== undefined) return [labStore.getState().detail, only === null ? "" : `only ${only}`];
  return [wordsOf("[data-subject]"), spanText(), useShownStory.getState().about];
}

function spanText(): string {
  const { eventLog } = labStore.getState();
  const shown = useShownStory.getState();
  if (isSketched(eventLog) || shown.story?.marks.some(({ lead }) => isUntimed(lead)) === true) return "";
  return [...new Set(drawnTimes(shown).map((at) => minutesText(at - eventLog.first)))].join(" to ");
}

/** Names the event clock, if the drawing has one. `story` is absent at the finer levels. */
function clockSentences({ shapes }: Drawing, story: Story | undefined): string[] {
  const state = labStore.getState();
  const clock = (story === undefined ? coneClock : story.clocks === "events" ? chosenClock : selectionClock)(
    state,
  );
  if (clock === null || !shapes.some((shape) => shape.kind === "text" && shape.text.includes("⟨"))) return [];
  const isMixed =
    story?.clocks === "events" && story.marks.some((mark) => clockOfMark(story, mark).name !== clock);
  const { name, counts } = clockWords[clock];
  const except = isMixed ? " unless labelled otherwise" : "";
  return [`⟨…⟩ is the ${name}${except}, with nodes in name order. It counts ${counts}.`];
}

/** A proof that covers the timeline is saved in its place. */
export function timelineSheet(): Sheet | null {
  const proof = document.querySelector('[data-part="timeline"] section[data-large="true"]');
  if (proof !== null) return titled(["Proof"], elementDrawing(proof));
  const timeline = shownTimeline.current;
  const scene = timeline?.scene?.();
  const drawing =
    timeline?.canvas === undefined ? scene && storyDrawing(scene) : canvasDrawing(timeline.canvas);
  if (timeline === null || drawing == null) return null;
  const { eventLog, seenBy } = labStore.getState();
  const hidden = eventLog.lanes.filter((node) => useAnnotations.getState().lanes.hidden.includes(node));
  const sentences = [
    ...drawing.sentences,
    ...clockSentences(drawing, scene?.story),
    ...(seenBy === null
      ? []
      : [`${perspectiveTitle(seenBy)}: everything outside its causal past is dimmed.`]),
    ...(hidden.length === 0
      ? []
      : [`Hidden lanes: ${listed(hidden.map((node) => laneName(eventLog, node)))}.`]),
    ...faultsInSight(timeline),
  ];
  return titled(["Timeline", ...subjectOf(timeline)], { ...drawing, sentences }, timeline.shownSpan());
}

/** With the chosen answer, the cone of the selected event, and any what-if. */
export function slideSheet(): Sheet | null {
  const { current } = shownSlide;
  return current && sheetOf(current, current.layers);
}

/** The view marks its picture with `data-picture`, and may say in `data-about` what it is of. */
export function viewSheet(id: string, title: string): Sheet | null {
  const element = [...document.querySelectorAll<HTMLElement>(`[data-picture="${id}"]`)].findLast(isShown);
  return element === undefined
    ? null
    : titled([title, element.dataset["about"] ?? ""], elementDrawing(element));
}
