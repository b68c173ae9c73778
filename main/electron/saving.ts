/**
 * Saves the files that the page makes. The page can write only to a path that the person has chosen, and only once.
 *
 * A file arrives in pieces, under another name, and gets its own name when it is whole. So a failure leaves an earlier
 * file of that name as it was.
 */
import { randomUUID } from "node:crypto";
import { existsSync, realpathSync, rmSync, statSync } from "node:fs";
import { appendFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { type BrowserWindow, shell } from "electron";
import { z } from "zod";
import type { FilePiece } from "../../shared/contract/bridge.ts";
import { rename } from "../files/rename.ts";
import { channels } from "./channels.ts";
import type { FileDialogs } from "./file-dialogs.ts";
import { answerPage } from "./page-requests.ts";

const pieceSchema: z.ZodType<FilePiece> = z.object({
  path: z.string(),
  bytes: z.instanceof(Uint8Array),
  isLast: z.boolean(),
});

interface Unfinished {
  readonly temporary: string;
  /** The chosen path, or the file that it links to. */
  readonly target: string;
}

function unfinishedFor(path: string): Unfinished {
  const target = existsSync(path) ? realpathSync(path) : path;
  return { target, temporary: join(dirname(target), `.lightcone-${randomUUID()}`) };
}

/** "ENOSPC: no space left on device, write" has its reason in the middle. */
const reasonOf = ({ message }: Error) => /^\w+: ([^,]+)/.exec(message)?.[1] ?? message;

export class Saving {
  /** By chosen path. Null once the file has been written, or has failed. */
  readonly #chosen = new Map<string, Unfinished | null>();

  constructor(window: BrowserWindow, dialogs: FileDialogs) {
    answerPage(window, channels.saveDialog, z.string().min(1).max(1_000), async (suggested) => {
      const path = await dialogs.askWhereToSave(suggested);
      if (path === null) return null;
      this.#end(path);
      this.#chosen.set(path, unfinishedFor(path));
      return path;
    });
    answerPage(window, channels.writeFile, pieceSchema, (piece) => this.#write(piece));
    answerPage(window, channels.showFile, z.string(), (path) => {
      if (this.#chosen.has(path)) shell.showItemInFolder(path);
    });
    const endAll = () => [...this.#chosen.keys()].forEach((path) => this.#end(path));
    window.webContents.on("render-process-gone", endAll);
    window.webContents.on("did-navigate", endAll);
    window.once("closed", endAll);
  }

  /** A sentence for each file that has arrived in part, and that closing would leave unsaved. */
  losses(): string[] {
    return [...this.#chosen]
      .filter(([, file]) => file !== null && existsSync(file.temporary))
      .map(([path]) => `${basename(path)} is still being written. It will not be saved.`);
  }

  /** Resolves to the reason of a failure, or to null. */
  async #write({ path, bytes, isLast }: FilePiece): Promise<string | null> {
    const file = this.#chosen.get(path);
    if (file == null) return "its place was not chosen";
    try {
      // The rename would replace a device or a pipe.
      if (statSync(file.target, { throwIfNoEntry: false })?.isFile() === false)
        throw new Error("it is not a plain file");
      await appendFile(file.temporary, bytes, { flush: isLast });
      if (isLast) {
        rename(file.temporary, file.target);
        this.#end(path);
      }
      return null;
    } catch (error) {
      this.#end(path);
      return reasonOf(error as Error);
    }
  }

  #end(path: string): void {
    const temporary = this.#chosen.get(path)?.temporary;
    this.#chosen.set(path, null);
    if (temporary !== undefined && existsSync(temporary)) rmSync(temporary);
  }
}
