/** Exports the open session: into a file, to the clipboard, or to Perfetto. */
import { loadLeftOut, type SessionPart } from "../../shared/contract/transfer.ts";
import { withInnerRows } from "../../shared/explain/episodes/groups.ts";
import { allFormats, type FormatName } from "../../shared/formats/export/formats.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { plainFileName } from "../../shared/text/session-file-name.ts";
import { isDemonstration } from "../../shared/trace/demonstration/steps.ts";
import { saveFile } from "../base/host/save.ts";
import { useAnnotations } from "../base/session/annotations.ts";
import { currentOutline } from "../base/session/use-outline.ts";
import { labStore, sessionName } from "../base/store.ts";
import { showToast, type Toast } from "../base/toasts.ts";
import { type ExportWish, fetchExport } from "../base/host/transfer.ts";
import { openingView } from "./view.ts";

export type Delivery = (file: Blob, name: string) => void | Promise<void>;

/** The title that the user has given, or else the name of the recording. */
export const sessionTitle = (): string => useAnnotations.getState().deck.title || sessionName();

type Options = Pick<ExportWish, "widthCm" | "episodes" | "addedSlides" | "wholeRecording">;

/** One episode alone is named after its row, and one slide after its number. Several pictures are a ZIP file. */
function exportName(format: FormatName, { episodes: { ids = [] } = {}, addedSlides }: Options): string {
  const names = [sessionTitle()];
  if (addedSlides?.slide !== undefined) names.push(String(addedSlides.slide).padStart(2, "0"));
  if (ids.length === 1 && addedSlides === undefined)
    names.push(withInnerRows(currentOutline().rows).find(({ id }) => id === ids[0])?.title ?? ids[0]!);
  const isSeveral =
    addedSlides && addedSlides.slide === undefined && useAnnotations.getState().deck.slides.length > 1;
  const extension = isSeveral === true && format !== "pdf" ? "zip" : allFormats[format].extension;
  return `${names.map(plainFileName).join("-")}.${extension}`;
}

export const save = (file: Blob, name: string): void => void saveFile(file, name);

export async function copy(file: Blob): Promise<void> {
  const text = await file.text();
  const write = (): Promise<void> =>
    navigator.clipboard.writeText(text).then(
      () => showToast({ level: "info", text: "The diagram was copied." }),
      // Some browsers allow it only right after a click.
      () =>
        showToast({
          level: "warning",
          text: "The diagram is ready.",
          action: { label: "Copy", run: () => void write() },
        }),
    );
  await write();
}

/** A demonstration is saved without the load, because only then can its file be opened by hand. */
export const savesLoad = (): boolean => !isDemonstration(currentOutline());

/** A button takes the place of the command's flag. */
function offeringLoad(text: string): Pick<Toast, "text" | "action"> {
  if (!text.includes(loadLeftOut)) return { text };
  return {
    text: text.replace(loadLeftOut, "The background load is left out."),
    action: { label: "Save with the load", run: () => void exportSession("scenario", { load: true }, save) },
  };
}

/** Resolves to false when the export failed or was cancelled. */
export async function exportSession(
  format: FormatName,
  part: SessionPart,
  deliver: Delivery,
  options: Options = {},
): Promise<boolean> {
  const state = labStore.getState();
  const name = exportName(format, options);
  try {
    const made = await fetchExport(name, {
      session: state.session!,
      format,
      part,
      ...options,
      view: openingView(state),
    });
    if (made === null) return false;
    for (const text of made.notes) showToast({ level: "warning", ...offeringLoad(text) });
    await deliver(made.file, name);
    return true;
  } catch (error) {
    showToast({ level: "error", ...offeringLoad(messageOf(error)) });
    return false;
  }
}
