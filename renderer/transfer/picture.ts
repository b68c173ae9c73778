/** Saves a picture that the window shows, as PNG, SVG, PDF or TikZ. */
import { type Lettering, textSvg } from "../../shared/pictures/handouts/drawing.ts";
import type { Handout, SheetFormat } from "../../shared/pictures/handouts/files.ts";
import { pngOf } from "../../shared/pictures/handouts/png.ts";
import type { Sheet } from "../../shared/pictures/handouts/sheet.ts";
import { legibleInTex, tikzOf } from "../../shared/pictures/handouts/sheets-tikz.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { plainFileName } from "../../shared/text/session-file-name.ts";
import type { WindowCommand } from "../base/commands.ts";
import { labStore } from "../base/store.ts";
import { showToast } from "../base/toasts.ts";
import style from "../base/tokens.css?raw";
import { afterSign } from "../base/working.ts";
import { readTokens } from "../timeline/paint/tokens.ts";
import { save, sessionTitle } from "./export.ts";
import { rasterise } from "./rasterise.ts";
import { windowMeasure } from "./screen/sheets.ts";
import { sheetFormats } from "./sheet-formats.ts";

/** An exported page is too small for the fonts of handouts, but it has those of the window inside its style. */
function letteringOfPage(): Lettering {
  const tokens = readTokens(document.body);
  const faces = [...document.styleSheets]
    .flatMap(({ cssRules }) => [...cssRules])
    .filter((rule) => rule instanceof CSSFontFaceRule);
  return {
    measure: windowMeasure(),
    rules: faces.map(({ cssText }) => cssText),
    faceOf: ({ weight, isMono }) => ({
      families: [(isMono === true ? tokens.mono : tokens.font).split(",")[0]!.replaceAll('"', "")],
      weight: Math.round(weight / 100) * 100,
    }),
  };
}

const svgOfPage = (sheet: Sheet): string => textSvg(sheet, { style }, letteringOfPage());

/** Gives each text the room that it has in the window, whose fonts differ a little from those of the files. */
function withRooms(sheet: Sheet): Sheet {
  const measure = windowMeasure();
  const shapes = sheet.shapes.map((shape) =>
    shape.kind === "text" ? { room: measure(shape.text, shape.font), ...shape } : shape,
  );
  return { ...sheet, shapes };
}

async function printed(sheet: Sheet, format: SheetFormat, name: string): Promise<Handout> {
  if (format === "pdf" || !labStore.getState().isPage)
    return (await import("./press.ts")).printSheet(withRooms(sheet), { format, name });
  if (format === "tikz") {
    const { text, notes } = tikzOf([sheet], { style }, windowMeasure());
    return { files: [{ name: `${name}.tex`, content: text }], notes };
  }
  const content = format === "svg" ? svgOfPage(sheet) : await pngOf(sheet, svgOfPage, { rasterise });
  return { files: [{ name: `${name}.${format}`, content }], notes: [] };
}

/** `name` is that of the file, without its ending. */
async function saveSheet(shown: Sheet, format: SheetFormat, name: string): Promise<void> {
  try {
    const { sheet, notes } = format === "tikz" ? legibleInTex(shown) : { sheet: shown, notes: [] };
    const handout = await afterSign(() => printed(sheet, format, name));
    const file = handout.files[0]!;
    save(new Blob([file.content as BlobPart], { type: sheetFormats[format].type }), file.name);
    for (const text of [...notes, ...handout.notes]) showToast({ level: "warning", text });
  } catch (error) {
    showToast({ level: "error", text: `The picture could not be saved. ${messageOf(error)}` });
  }
}

interface Picture extends Pick<WindowCommand, "enabled" | "slides" | "needs"> {
  /** A part of the commands' ids and of the file's name. The commands of the timeline have none. */
  readonly id?: string;
  /** Inside a sentence: "the ring". */
  readonly named: string;
  /** Null while it is not shown. */
  readonly sheet: () => Sheet | null;
}

/** One command for each format. */
export const pictureCommands = ({ id, named, sheet, ...conditions }: Picture): WindowCommand[] =>
  (Object.keys(sheetFormats) as SheetFormat[]).map((format) => ({
    ...conditions,
    id: ["picture", id, format].filter(Boolean).join("."),
    title: `Save ${named} as ${sheetFormats[format].title}`,
    topic: `Save ${named}`,
    group: "Session",
    keywords: "export picture image screenshot figure",
    needsLab: format === "pdf",
    async run() {
      const shown = sheet();
      if (shown === null)
        showToast({ level: "warning", text: `Show ${named} first, then save its picture.` });
      else await saveSheet(shown, format, `${plainFileName(sessionTitle())}-${id ?? "timeline"}`);
    },
  }));
