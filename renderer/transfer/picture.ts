/**
 * Saves the timeline. The story level becomes a diagram for paper. The finer levels are saved as they are shown, with
 * a caption that lists the faults in force.
 */
import { messageOf, truncated } from "../../shared/text/phrases.ts";
import { elapsed } from "../../shared/text/time.ts";
import { faultsDuring } from "../../shared/trace/faults.ts";
import { labStore } from "../base/store.ts";
import { showToast } from "../base/toasts.ts";
import { shownTimeline } from "../timeline/shown.ts";
import { useShownStory } from "../timeline/story/shown-story.ts";
import { readTokens } from "../timeline/paint/tokens.ts";
import type { TimelineCanvas, TimelineHandle } from "../timeline/types.ts";
import { shownDiagram } from "./diagram.ts";
import { exportName, save } from "./export.ts";
import { svgOf } from "./svg-pen.ts";

/** Pixels of a PNG for each of the window, which is enough for print. */
const pngScale = 3;
const captionLinesMax = 6;
const types = { svg: "image/svg+xml", png: "image/png" };

function captionOf(timeline: TimelineHandle): string[] {
  const { eventLog, unfolding, cursor } = labStore.getState();
  const span = timeline.shownSpan();
  if (span === null) return [];
  const lines = faultsDuring(
    eventLog,
    span.from,
    Math.min(span.to, (unfolding ? cursor : null) ?? span.to),
  ).map(
    ({ from, faults }) =>
      `Faults from ${elapsed(from.at - eventLog.first, 1)}: ${faults.join("; ") || "none"}`,
  );
  if (lines.length <= captionLinesMax) return lines;
  return [
    ...lines.slice(0, captionLinesMax - 1),
    `The faults change ${lines.length - captionLinesMax + 1} more times.`,
  ];
}

export async function savePicture(format: "svg" | "png"): Promise<void> {
  const [timeline, { story }] = [shownTimeline.current, useShownStory.getState()];
  if (timeline?.canvas !== undefined) return saveCanvas(timeline.canvas, captionOf(timeline), format);
  if (timeline === null || story === null)
    return showToast({ level: "warning", text: "Show the timeline first, then save its picture." });
  try {
    const { files, notes } = await shownDiagram(story, timeline.shownSpan(), format);
    save(new Blob([files[0]!.content as BlobPart], { type: types[format] }), exportName(format));
    for (const text of notes) showToast({ level: "warning", text });
  } catch (error) {
    showToast({ level: "error", text: `The timeline could not be saved. ${messageOf(error)}` });
  }
}

function saveCanvas(timeline: TimelineCanvas, caption: readonly string[], format: "svg" | "png"): void {
  const [view, tokens] = [timeline.size(), readTokens(document.body)];
  const lineHeight = tokens.size * 1.5;
  const [width, height] = [
    Math.floor(view.width),
    Math.ceil(view.height + (caption.length && caption.length + 0.6) * lineHeight),
  ];
  const paint = (ctx: CanvasRenderingContext2D) => {
    ctx.save();
    timeline.paintOn(ctx);
    ctx.restore();
    ctx.fillStyle = tokens.surface;
    ctx.fillRect(0, view.height, width, height - view.height);
    ctx.fillStyle = tokens.text2;
    ctx.font = `${tokens.size * 0.9}px ${tokens.font}`;
    for (const [index, line] of caption.entries()) {
      const room = Math.floor((line.length * (width - 3 * tokens.size)) / ctx.measureText(line).width);
      ctx.fillText(truncated(line, room), tokens.size, view.height + (index + 1) * lineHeight);
    }
  };
  if (format === "svg")
    return save(new Blob([svgOf(width, height, paint)], { type: types.svg }), exportName("svg"));
  const canvas = Object.assign(document.createElement("canvas"), {
    width: width * pngScale,
    height: height * pngScale,
  });
  const ctx = canvas.getContext("2d")!;
  ctx.scale(pngScale, pngScale);
  paint(ctx);
  canvas.toBlob((blob) => {
    if (blob === null)
      showToast({ level: "error", text: "The picture is too large for this browser: save it as SVG." });
    else save(blob, exportName("png"));
  });
}
