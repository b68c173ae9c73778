/** Saves the slides of a deck as files. It needs no lab. */
import type { HandoutWish } from "../../shared/handouts/handout.ts";
import type { SlideFormatName } from "../../shared/handouts/formats.ts";
import type { Deck } from "../../shared/slides/types.ts";
import { plainFileName } from "../../shared/text/session-file-name.ts";
import { sentenceOf } from "../base/store.ts";
import { showToast } from "../base/toasts.ts";
import { save } from "./export.ts";

/**
 * `name` is any text, such as the title of the deck. Several pictures are saved as one ZIP file. Resolves to false when
 * it failed, which the person has then been told. Exported pages (`isPage`) lack the code for it.
 */
export async function saveSlides(
  deck: Deck,
  format: SlideFormatName,
  name: string,
  options: Pick<HandoutWish, "slide" | "isWide"> = {},
): Promise<boolean> {
  try {
    const { printSlides } = await import("./press.ts");
    const { file, notes } = await printSlides(deck, { ...options, format, name: plainFileName(name) });
    save(file, file.name);
    for (const text of notes) showToast({ level: "warning", text });
    return true;
  } catch (error) {
    showToast({ level: "error", text: `The slides could not be saved. ${sentenceOf(error)}` });
    return false;
  }
}
