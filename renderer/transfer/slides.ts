/** Saves the slides of a deck as files. It needs no lab. */
import type { HandoutWish } from "../../shared/pictures/handouts/handout.ts";
import type { PictureFormatName } from "../../shared/contract/transfer.ts";
import type { Deck } from "../../shared/pictures/slides/types.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { plainFileName } from "../../shared/text/session-file-name.ts";
import { showToast } from "../base/toasts.ts";
import { afterSign } from "../base/working.ts";
import { useSlides } from "../slides/store.ts";
import { save } from "./export.ts";

type SlideOptions = Pick<HandoutWish, "slide" | "isWide">;

/**
 * `name` is any text, such as the title of the deck. Several pictures are saved as one ZIP file. Resolves to false when
 * it failed, which the person has then been told. Exported pages (`isPage`) lack the code for it.
 */
export async function saveSlides(
  deck: Deck | Promise<Deck>,
  format: PictureFormatName,
  name: string,
  options: SlideOptions = {},
): Promise<boolean> {
  try {
    const { printSlides } = await import("./press.ts");
    const { file, notes } = await afterSign(async () =>
      printSlides(await deck, { ...options, format, name: plainFileName(name) }),
    );
    save(file, file.name);
    for (const text of notes) showToast({ level: "warning", text });
    return true;
  } catch (error) {
    showToast({ level: "error", text: `The slides could not be saved. ${messageOf(error)}` });
    return false;
  }
}

export const hasRecordedSlides = (): boolean => useSlides.getState().recorded !== null;

/** Saves the slides of the open recording, which must have some. */
export function saveRecordedSlides(format: PictureFormatName, options: SlideOptions): Promise<boolean> {
  const { deck, source, eventLog } = useSlides.getState().recorded!;
  const withChanges = async () => {
    const { deckFor } = await import("../slides/decks.ts");
    const { playChanges } = await import("../../shared/pictures/slides/changes.ts");
    return deckFor(source, eventLog!, playChanges(source))!;
  };
  // The player simulates the changes behind the first slides, and may not have them yet.
  const isWhole = deck.slides.every((slide) => slide.kind !== "change" || slide.panels().length > 0);
  return saveSlides(isWhole ? deck : withChanges(), format, deck.title, options);
}
