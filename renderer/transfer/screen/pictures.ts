/** The pictures on the screen that can be saved. */
import { findCommand } from "../../base/commands.ts";
import type { LabStore } from "../../base/store.ts";

export interface ScreenPicture {
  /** With a format at its end, it is the id of the command that saves the picture. */
  readonly command: string;
  /** "Save the ring" */
  readonly topic: string;
}

/** The slide in front, or else the timeline and each view that shows a picture. */
export function screenPictures({ slides }: LabStore): ScreenPicture[] {
  const views = Array.from(
    document.querySelectorAll<HTMLElement>("[data-picture]"),
    ({ dataset }) => `picture.${dataset["picture"]!}`,
  );
  const commands = slides === "shown" ? ["picture.slide"] : ["picture", ...new Set(views)];
  return commands.map((command) => ({ command, topic: findCommand(`${command}.png`)?.topic ?? command }));
}
