/** The manual's chapter of licences. The build cannot write it, because Electron's own are known only to the application. */
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { app } from "electron";
import { markupOf } from "../../shared/text/escape.ts";

const linesOf = (path: string): string =>
  readFileSync(path, "utf8")
    .replaceAll("\t", "    ")
    .split(/\r?\n|\f/)
    .map(markupOf)
    .join("\n");

/** Adds the chapter to the manual's page. `root` is the folder of the application. */
export function withLicences(page: string, root: string): string {
  // Electron's own files lie beside the program, and on macOS among its resources.
  const ofElectron = process.platform === "darwin" ? process.resourcesPath : dirname(process.execPath);
  const parts = [
    ["Lightcone", join(root, "LICENSE")],
    ["Libraries and fonts of the window", join(root, "dist", "renderer", "THIRD-PARTY-LICENSES.txt")],
    ["Libraries of the lab", join(root, "dist", "main", "THIRD-PARTY-LICENSES.txt")],
    ["Electron", join(ofElectron, app.isPackaged ? "LICENSE.electron.txt" : "LICENSE")],
  ] as const;
  const texts = parts
    .filter(([, path]) => existsSync(path))
    .map(([title, path]) => `<h2>${title}</h2><pre>${linesOf(path)}</pre>`);
  const chromium = `<p>The licences of Chromium and Node.js are in <code>${markupOf(join(ofElectron, "LICENSES.chromium.html"))}</code>.</p>`;
  const chapter = `<article id="licences" tabindex="-1"><h1>Licences</h1>${chromium}${texts.join("")}</article>`;
  return page
    .replace("</nav>", '<ul><li><a href="#licences">Licences</a></li></ul></nav>')
    .replace("</main>", () => `${chapter}</main>`);
}
