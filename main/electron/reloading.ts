/**
 * Reloads the window's page: from the menu, and after a question when the page hangs. The lab runs in this process, so
 * the cluster and its recording go on.
 *
 * An ordinary reload lets the page keep what it shows. It needs the page's help, so the process of a page that hangs is
 * ended instead. ./page.ts loads the page when Electron reports that end. A reload before that report may go to the
 * dying process, and leave the window empty (electron/electron#48661).
 */
import { type BrowserWindow, dialog, type MenuItemConstructorOptions } from "electron";
import { log } from "./log.ts";

/** A page that has not made way for the next one by then hangs. Electron itself reports a hang much later. */
export const leaveMsMax = 5_000;

export class Reloading {
  readonly #window: BrowserWindow;
  /** Set while the question is shown. */
  #question: AbortController | null = null;
  #leaving: NodeJS.Timeout | undefined;
  #isEndWanted = false;

  constructor(window: BrowserWindow) {
    this.#window = window;
    const contents = window.webContents;
    const hangIsOver = () => {
      clearTimeout(this.#leaving);
      this.#question?.abort();
    };
    // It comes when a key or the mouse has had no answer for some seconds, and again after the next input.
    contents.on("unresponsive", () => void this.#ask());
    contents.on("responsive", () => this.#question?.abort());
    contents.on("did-navigate", hangIsOver);
    contents.on("render-process-gone", hangIsOver);
    window.once("closed", hangIsOver);
  }

  /** The role "reload" would take the window that has the focus, and empty the presenter's notes. */
  item(): MenuItemConstructorOptions {
    return { id: "page.reload", label: "Reload", accelerator: "CmdOrCtrl+R", click: () => this.#reload() };
  }

  /** Whether the page's process has ended for a reload, and not by a crash. True only once for each such end. */
  takeWantedEnd(): boolean {
    const isWanted = this.#isEndWanted;
    this.#isEndWanted = false;
    return isWanted;
  }

  #reload(): void {
    if (this.#window.isDestroyed()) return;
    clearTimeout(this.#leaving);
    this.#leaving = setTimeout(() => this.#endPage(), leaveMsMax).unref();
    this.#window.webContents.reload();
  }

  #endPage(): void {
    if (this.#window.isDestroyed() || this.#window.webContents.isCrashed()) return;
    log("The page's process is ended for a reload.");
    this.#isEndWanted = true;
    this.#window.webContents.forcefullyCrashRenderer();
  }

  async #ask(): Promise<void> {
    if (this.#question !== null) return;
    log("The page does not respond.");
    const { signal } = (this.#question = new AbortController());
    const { response } = await dialog.showMessageBox(this.#window, {
      type: "warning",
      title: "Lightcone",
      message: "The window does not respond.",
      detail:
        "You can wait for it, or reload it. The cluster and its recording go on either way. A reload may lose text that you have not saved.",
      buttons: ["Reload", "Wait"],
      // The person may still be pressing keys.
      defaultId: 1,
      cancelId: 1,
      noLink: true,
      signal,
    });
    this.#question = null;
    if (response === 0 && !signal.aborted) this.#endPage();
  }
}
