/**
 * Offers on macOS to move the application to the folder Applications. In a disk image or among the downloads it loses
 * its files as soon as somebody ejects the image or tidies up.
 */
import { app, type BrowserWindow, dialog } from "electron";
import { messageOf } from "../../shared/text/phrases.ts";
import { reportFailure } from "./failure.ts";
import type { Preferences } from "./preferences.ts";

/** After a move, Electron quits the application and starts it in its new place, without arguments. */
export async function offerMove(window: BrowserWindow, preferences: Preferences): Promise<void> {
  if (process.platform !== "darwin" || !app.isPackaged) return;
  if (app.isInApplicationsFolder() || preferences.values.staysInPlace) return;
  const { response, checkboxChecked } = await dialog.showMessageBox(window, {
    type: "question",
    message: "Move Lightcone to the Applications folder?",
    detail:
      "In its current location, Lightcone stops working if its disk is ejected or its file is moved. Lightcone restarts after the move.",
    buttons: ["Move to Applications", "Not now"],
    cancelId: 1,
    checkboxLabel: "Do not ask again",
  });
  if (checkboxChecked) preferences.set({ staysInPlace: true });
  if (response !== 0) return;
  try {
    app.moveToApplicationsFolder();
  } catch (error) {
    const text = `${messageOf(error)}\n\nQuit Lightcone, and drag it to Applications in the Finder.`;
    await reportFailure({ title: "Lightcone was not moved.", text, choices: ["OK"], window });
  }
}
