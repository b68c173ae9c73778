/**
 * Opens session files in the window: those of a double click, of the command line, and of the menu.
 *
 * A file may be asked for before there is a lab, and imported before the page listens. Electron drops messages to such a
 * page, so both wait here.
 */
import { basename, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { app, type BrowserWindow, ipcMain } from "electron";
import type { OpenedNews } from "../../shared/contract/bridge.ts";
import type { LabService } from "../../shared/contract/server.ts";
import { openFiles } from "../sessions/open-files.ts";
import { channels } from "./channels.ts";
import { type Ending, startAgain } from "./ending.ts";
import { reportFailure } from "./failure.ts";
import { startPage } from "./scheme.ts";
import { isTrustedSender } from "./security.ts";
import { bringForward } from "./window.ts";

/** When an import takes longer, the window says that it is under way. */
const patienceMs = 500;

/** Whole paths of the files among the arguments of a start in `folder`. Chromium adds switches, and changes the order. */
export function filesIn(args: readonly string[], folder: string): string[] {
  return args.flatMap((word, index) => {
    if (word.startsWith("--open=")) return [pathOf(word.slice("--open=".length), folder)];
    const isFlag = word.startsWith("--") || args[index - 1] === "--data-dir";
    return !isFlag && /[^\\/]\.lightcone$/i.test(word) ? [pathOf(word, folder)] : [];
  });
}

/** Resolves a path or a file URL: Linux desktops pass either. */
function pathOf(given: string, folder: string): string {
  if (!/^file:/i.test(given)) return resolve(folder, given);
  try {
    return fileURLToPath(given);
  } catch {
    // It may be on another machine. The lab will refuse it.
    return given;
  }
}

interface Destination {
  readonly window: BrowserWindow;
  readonly lab: LabService;
  readonly ending: Ending;
  readonly tellPage: (news: OpenedNews) => void;
}

export class OpenedFiles {
  readonly #waiting: string[] = [];
  readonly #listeners: ((path: string) => void)[] = [];
  #destination: Destination | null = null;
  /** One import follows the other, so that two quick clicks on a file make one copy. */
  #imports: Promise<void> = Promise.resolve();

  /** Must be made before Electron is ready, because macOS names the files of a start that early. */
  constructor(ownArgs: readonly string[]) {
    this.open(...filesIn(ownArgs, process.cwd()));
    app.on("open-file", (event, path) => {
      event.preventDefault();
      this.open(path);
    });
    app.on("second-instance", (_event, args, folder) => this.open(...filesIn(args, folder)));
  }

  /** The files that wait for the window. */
  get waiting(): readonly string[] {
    return this.#waiting;
  }

  /** Brings the window forward and opens the files in it, as soon as there is one. A failure is shown in a dialog. */
  open(...paths: readonly string[]): void {
    const place = this.#destination;
    // The system has taken this process for the running application, but that is about to end.
    if (place !== null && (place.ending.hasBegun || place.window.isDestroyed())) return startAgain(paths);
    this.#waiting.push(...paths);
    if (place === null) return;
    bringForward(place.window);
    this.#imports = this.#imports.then(() => this.#import(this.#waiting.splice(0), place));
  }

  /** Calls the listener with each file that was opened. */
  onOpened(listener: (path: string) => void): void {
    this.#listeners.push(listener);
  }

  eachInto(window: BrowserWindow, lab: LabService, ending: Ending): void {
    this.#destination = { window, lab, ending, tellPage: lineToPage(window) };
    if (this.#waiting.length > 0) this.open();
  }

  async #import(asked: readonly string[], { window, lab, ending, tellPage }: Destination): Promise<void> {
    if (asked.length === 0) return;
    const slow = setTimeout(tellPage, patienceMs, { opening: asked.map((path) => basename(path)) });
    const { sessions, paths, problems } = await openFiles((...call) => lab.dispatch(...call), asked);
    clearTimeout(slow);
    if (ending.hasBegun) return;
    if (sessions.length > 0) tellPage({ sessions });
    for (const path of paths) for (const listener of this.#listeners) listener(path);
    void reportUnopened(problems, window);
  }
}

export async function reportUnopened(problems: readonly string[], window?: BrowserWindow): Promise<void> {
  if (problems.length === 0) return;
  const title =
    problems.length === 1 ? "A file was not opened." : `${problems.length} files were not opened.`;
  await reportFailure({ title, text: problems.join("\n"), choices: ["OK"], window });
}

/** Returns the function that sends news. While no document listens, the newest is kept for the next one. */
function lineToPage(window: BrowserWindow): (news: OpenedNews) => void {
  const contents = window.webContents;
  let isListening = false;
  let kept: OpenedNews | null = null;
  const send = (news: OpenedNews | null) => {
    kept = isListening ? null : news;
    if (isListening && news !== null && !window.isDestroyed()) contents.send(channels.opened, news);
  };
  contents.on("did-start-navigation", ({ isMainFrame, isSameDocument, url }) => {
    if (isMainFrame && !isSameDocument && url === startPage) isListening = false;
  });
  contents.on("render-process-gone", () => (isListening = false));
  ipcMain.on(channels.opened, (event) => {
    if (!isTrustedSender(event, contents)) return;
    isListening = true;
    send(kept);
  });
  window.once("closed", () => ipcMain.removeAllListeners(channels.opened));
  return send;
}
