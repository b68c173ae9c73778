/** Saves the story that the timeline shows as a diagram for paper. */
import type { SessionPart } from "../../shared/contract/transfer.ts";
import { diagramOf, type DiagramSource } from "../../shared/pictures/handouts/diagram/diagram.ts";
import { type Lettering, textSvg } from "../../shared/pictures/handouts/drawing.ts";
import type { Handout } from "../../shared/pictures/handouts/files.ts";
import { pngOf } from "../../shared/pictures/handouts/png.ts";
import type { Sheet } from "../../shared/pictures/handouts/sheet.ts";
import type { Story } from "../../shared/pictures/story/types.ts";
import { useAnnotations } from "../base/session/annotations.ts";
import type { TimeRange } from "../base/session/session-pager.ts";
import { labStore } from "../base/store.ts";
import style from "../base/tokens.css?raw";
import { arranged } from "../timeline/lanes/lanes.ts";
import { lanesOf } from "../timeline/story/scene.ts";
import { measureIn } from "../timeline/story/shapes.tsx";
import { readTokens } from "../timeline/paint/tokens.ts";
import { sessionName } from "./export.ts";
import { rasterise } from "./rasterise.ts";
import { useProof } from "../base/shown-proof.ts";

/** The visible time, and of its keys those that the story is about. */
function sourceOf(story: Story, span: TimeRange = { from: -Infinity, to: Infinity }): DiagramSource {
  const { eventLog, cursor } = labStore.getState();
  const { notes, lanes } = useAnnotations.getState();
  const keys = new Set(story.marks.flatMap(({ lead }) => lead.key ?? []));
  const isAtStart = !story.hasEarlier && span.from <= (story.columns[0]?.at ?? Infinity);
  const isAtEnd = !story.hasLater && span.to >= (story.columns.at(-1)?.at ?? -Infinity);
  const [from, to] = [
    isAtStart ? null : span.from,
    isAtEnd ? cursor && Math.max(cursor, story.columns.at(-1)?.at ?? cursor) : span.to,
  ];
  const hasOthers = eventLog.all.some(({ key }) => key !== undefined && !keys.has(key));
  const part: SessionPart = {
    ...(from !== null && { from: from - eventLog.first }),
    ...(to !== null && { to: to - eventLog.first }),
    ...(hasOthers && keys.size > 0 && { key: [...keys].join(", ") }),
  };
  const common = { eventLog, title: sessionName(), notes };
  const { explanation, isShown } = useProof.getState();
  if (isShown && explanation?.list !== undefined) {
    const ids = new Set(
      explanation.list.steps.flatMap(({ events, fold }) => (fold === undefined ? events : [])),
    );
    return { ...common, part: { events: [...ids] }, isWanted: ({ id }) => ids.has(id) };
  }
  return {
    ...common,
    part,
    isWanted: ({ at, key }) =>
      at >= (from ?? -Infinity) && at <= (to ?? Infinity) && (key === undefined || keys.has(key)),
    followed: story.key,
    lanesOf: (drawn) => lanesOf(drawn, arranged(drawn.order, lanes), lanes),
  };
}

/** An exported page is too small for the fonts of handouts, but it has those of the window inside its style. */
function letteringOfPage(): Lettering {
  const tokens = readTokens(document.body);
  const faces = [...document.styleSheets]
    .flatMap(({ cssRules }) => [...cssRules])
    .filter((rule) => rule instanceof CSSFontFaceRule);
  return {
    measure: measureIn(tokens),
    rules: faces.map(({ cssText }) => cssText),
    faceOf: ({ weight, isMono }) => ({
      families: [(isMono === true ? tokens.mono : tokens.font).split(",")[0]!.replaceAll('"', "")],
      weight: Math.round(weight / 100) * 100,
    }),
  };
}

/** `span` is null while the story has no step. */
export async function shownDiagram(
  story: Story,
  span: TimeRange | null,
  format: "svg" | "png",
): Promise<Handout> {
  const [source, name] = [sourceOf(story, span ?? undefined), "diagram"];
  if (!labStore.getState().isPage) return (await import("./press.ts")).printDiagram(source, { format, name });
  const lettering = letteringOfPage();
  const { sheets, notes } = diagramOf(source, { isOnePage: true }, lettering.measure);
  const svgOf = (sheet: Sheet) => textSvg(sheet, { style }, lettering);
  const content = format === "svg" ? svgOf(sheets[0]!) : await pngOf(sheets[0]!, svgOf, { rasterise });
  return { files: [{ name, content }], notes };
}
