/**
 * Marks the folders that belong to the product. Before a folder is deleted, emptied or replaced, it must be checked
 * here: it belongs to the product if it holds a mark that the product made, never because of its name. Everything else
 * belongs to the user and stays.
 *
 * Folders from before there were marks are recognised by their contents, by the module for each kind.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { readJsonFile } from "./json.ts";

/**
 * `cluster`: the data of a cluster's nodes. `run`: the results of a scenario. `hunt`: the results of a hunt. `restore`:
 * the new contents of a data directory, until they are complete.
 */
export const folderKinds = ["cluster", "run", "hunt", "restore"] as const;
export type FolderKind = (typeof folderKinds)[number];

export const markName = "lightcone-folder.json";
const format = 1;

const markSchema = z.object({ kind: z.enum(folderKinds), format: z.literal(format) });

/** The folder must exist, and be new, empty, or known to belong to the product. */
export function markFolder(dir: string, kind: FolderKind): void {
  const about = "Lightcone made this folder and may replace or delete it.";
  writeFileSync(join(dir, markName), `${JSON.stringify({ kind, format, about }, null, 2)}\n`, {
    mode: 0o600,
  });
}

/** Returns null when there is no mark, or one that this version does not know: such a folder is not touched. */
export function kindOfFolder(dir: string): FolderKind | null {
  return readJsonFile(join(dir, markName), markSchema)?.kind ?? null;
}
