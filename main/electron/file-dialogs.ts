/** The system's dialogs for saving and opening files. Each begins in the folder of the one before. */
import { existsSync } from "node:fs";
import { basename, dirname, extname, join } from "node:path";
import { app, type BrowserWindow, dialog, type FileFilter } from "electron";
import { allFormats } from "../../shared/formats/export/formats.ts";
import type { Preferences } from "./preferences.ts";

const sessionEnding = ".lightcone";
const isSessionName = (name: string): boolean => name.endsWith(sessionEnding);

/** Pictures and slides have the same endings, so these come before the titles of the formats. */
const kinds: Readonly<Record<string, string>> = {
  ".pdf": "PDF document",
  ".svg": "SVG picture",
  ".png": "PNG picture",
  ".zip": "ZIP archive",
  ".sketch": "Sketch",
};

function filterOf(name: string): FileFilter {
  const ending = extname(name);
  const format = Object.values(allFormats).find(({ extension }) => name.endsWith(`.${extension}`));
  return { name: kinds[ending] ?? format?.title ?? "File", extensions: [ending.slice(1) || "*"] };
}

/** Linux does not add the filter's ending. Another ending is the person's choice, but a session opens only with its own. */
function withEnding(path: string, suggested: string): string {
  const hasOne = isSessionName(suggested) ? isSessionName(path) : /\.[a-z][a-z\d]*$/i.test(path);
  return hasOne ? path : path + extname(suggested);
}

export class FileDialogs {
  readonly #window: BrowserWindow;
  readonly #preferences: Preferences;

  constructor(window: BrowserWindow, preferences: Preferences) {
    this.#window = window;
    this.#preferences = preferences;
  }

  /** Null after Cancel. If the file exists, the person has agreed to replace it. */
  async askWhereToSave(suggested: string): Promise<string | null> {
    const filter = filterOf(suggested);
    let path = join(this.#folder(), basename(suggested));
    for (;;) {
      const { canceled, filePath } = await dialog.showSaveDialog(this.#window, {
        title: `Save as ${filter.name}`,
        defaultPath: path,
        filters: [filter, { name: "All files", extensions: ["*"] }],
        properties: ["createDirectory", "showOverwriteConfirmation"],
      });
      if (canceled) return null;
      this.#preferences.set({ folder: dirname(filePath) });
      path = withEnding(filePath, suggested);
      // With the ending it is another file, about which the dialog has not asked yet.
      if (path === filePath || !existsSync(path)) return path;
    }
  }

  /** Empty after Cancel. */
  async askForSessions(): Promise<readonly string[]> {
    const { filePaths } = await dialog.showOpenDialog(this.#window, {
      title: "Open recordings",
      defaultPath: this.#folder(),
      filters: [filterOf(`session${sessionEnding}`)],
      properties: ["openFile", "multiSelections"],
    });
    if (filePaths[0] !== undefined) this.#preferences.set({ folder: dirname(filePaths[0]) });
    return filePaths;
  }

  #folder(): string {
    const { folder } = this.#preferences.values;
    return folder !== null && existsSync(folder) ? folder : app.getPath("documents");
  }
}
