/**
 * Lightcone's own files. They can vanish under a running lab, because people move, update and delete an application
 * while it runs. Whatever needs one of them later checks it here, so that the error names the true cause.
 */
import { existsSync } from "node:fs";
import { basename, join } from "node:path";
import { LabError } from "../../shared/contract/errors.ts";

/** The folder with package.json: two levels up, both from the sources and from the build. */
const root = join(import.meta.dirname, "..", "..");

/** The path of a file that comes with Lightcone. A desktop package has it beside its archive, where any process can read it. */
export const installedPath = (...parts: readonly string[]): string =>
  join(basename(root) === "app.asar" ? `${root}.unpacked` : root, ...parts);

/** One sentence about the first of these files that is missing; null when all are there. */
export function problemOfInstallation(...paths: readonly string[]): string | null {
  const missing = paths.find((path) => !existsSync(path));
  if (missing === undefined) return null;
  return `Lightcone was moved, updated or deleted while it ran (${missing} is missing): quit it and start it again.`;
}

/** Throws LabError when one of these files is missing. */
export function assertInstalled(...paths: readonly string[]): void {
  const problem = problemOfInstallation(...paths);
  if (problem !== null) throw new LabError("refused", problem);
}

/** How to get a larger heap. A desktop package ignores NODE_OPTIONS, and Electron's heap cannot pass 4 GB anyway. */
export function largerHeap(megabytes: number | "MEGABYTES"): string {
  const variable = `NODE_OPTIONS=--max-old-space-size=${megabytes}`;
  return process.versions["electron"] === undefined ? variable : `${variable}, which needs the npm package`;
}

/**
 * The program that runs as Node. Under Electron on macOS it is the application's helper, as for Electron's own `fork`:
 * the system shows an icon in the Dock for each process of the application itself. Where Electron runs as Node,
 * the helper's path is the empty string.
 */
export function nodeProgram(platform: string): string {
  const { helperExecPath } = process as { readonly helperExecPath?: string };
  return (platform === "darwin" ? helperExecPath : undefined) || process.execPath;
}
