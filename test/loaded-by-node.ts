import { join } from "node:path";

const sharedFolder = join(import.meta.dirname, "../shared").replaceAll("\\", "/");

/**
 * Node loads `shared/` itself, with its compile cache. Vitest would transform each module, send it to each process, and
 * put a getter before each use of an import, which costs a simulation a quarter of its time.
 *
 * Only Vite can load the fonts of the handouts, and the test of `sha256.ts` loads that file twice.
 */
export const loadedByNode = new RegExp(
  `^${RegExp.escape(sharedFolder)}/(?!pictures/handouts/|text/sha256\\.ts).*\\.ts$`,
);

/** Vitest would take seconds to transform the built desktop host. It needs only the two files that import Electron, to mock it. */
export const builtWithoutElectron = /\/dist\/main\/(?!electron\.js|application-)[^/]+\.js$/;
