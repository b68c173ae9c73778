/**
 * The viewer of exported pages. It is the built window itself, with the entry page.html or report.html, so it needs no build of its own.
 *
 * A page cannot load files. So each module is a block of the page. A small loader unpacks a module when it is needed,
 * gives it a blob address, and writes that address into the modules that import it.
 */
import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { LabError } from "../../shared/contract/errors.ts";
import { blocksAtOnce, blockTypes } from "../../shared/formats/html-page/blocks.ts";
import { failureScript } from "../browsers/failure.ts";

/** The built window lies beside the built programs. */
export const builtRenderer = join(import.meta.dirname, "..", "renderer");

/** A module or the style. Its name is the id of its block. */
interface ViewerPart {
  readonly name: string;
  readonly text: string;
  /** The names of the modules that must be there before it runs. */
  readonly imports: readonly string[];
}

export interface Viewer {
  /** The style, then the entry, then the other modules. */
  readonly parts: readonly ViewerPart[];
  /** The notices that must travel with every copy of Lightcone, its libraries and its fonts. */
  readonly licences: string;
}

export const loader = `${failureScript}
const lightconeAddresses = new Map();
const lightconeEarly = new Map();
function lightconeUnpack(block) {
  const [early, { text }] = [lightconeEarly.get(block), block];
  if (lightconeEarly.delete(block)) return early;
  const bytes = Uint8Array.fromBase64?.(text) ?? Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
  return new Response(new Response(bytes).body.pipeThrough(new DecompressionStream("gzip"))).text();
}
async function lightconeLink(block) {
  if (block === null) throw new Error("This needs a lab: start Lightcone, and drop this file on its window.");
  const imports = block.dataset.imports.match(/\\S+/g) ?? [];
  let [code, ...addresses] = await Promise.all([lightconeUnpack(block), ...imports.map(lightconeAddress)]);
  for (const [index, name] of imports.entries()) code = code.replaceAll("./" + name, addresses[index]);
  return URL.createObjectURL(new Blob([code], { type: "text/javascript" }));
}
function lightconeAddress(name) {
  if (!lightconeAddresses.has(name)) lightconeAddresses.set(name, lightconeLink(document.getElementById(name)));
  return lightconeAddresses.get(name);
}
const lightconeImport = async (name) => import(await lightconeAddress(name));
(async () => {
  const [style, entry] = document.querySelectorAll('[type="${blockTypes.viewer}"]');
  const [textContent] = await Promise.all([lightconeUnpack(style), lightconeAddress(entry.id)]);
  document.head.append(Object.assign(document.createElement("style"), { textContent }));
  const started = import(await lightconeAddress(entry.id));
  // The browser compiles the modules in other threads. Meanwhile this one unpacks the first events.
  for (const block of [...document.querySelectorAll('[type="${blockTypes.events}"]')].slice(0, ${blocksAtOnce}))
    lightconeEarly.set(block, (async () => lightconeUnpack(block))().catch(() => ""));
  await started;
})().catch(lightconeFailed);`;

/** Vite's list of what it has built, by the paths of the sources. */
type Manifest = Readonly<Record<string, { readonly file: string; readonly imports?: readonly string[] }>>;

const read = (rendererDir: string, file: string) => readFileSync(join(rendererDir, file), "utf8");

function manifestIn(rendererDir: string): Manifest {
  if (!existsSync(join(rendererDir, "manifest.json")))
    throw new LabError("internal", `The window's files are not in ${rendererDir}. Run "npm run build".`);
  return JSON.parse(read(rendererDir, "manifest.json")) as Manifest;
}

export const styleIn = (rendererDir: string): string =>
  read(rendererDir, manifestIn(rendererDir)["style.css"]!.file);

/** `lazy`: the modules that the window loads on demand and that this page needs, as paths from the folder renderer. */
export function viewerIn(rendererDir: string, lazy: readonly string[], entry = "page.html"): Viewer {
  const manifest = manifestIn(rendererDir);
  const sources = new Set([entry, ...lazy]);
  for (const source of sources) for (const other of manifest[source]!.imports ?? []) sources.add(other);
  const nameOf = (source: string) => basename(manifest[source]!.file);
  const modules = [...sources].map((source) => ({
    name: nameOf(source),
    text: read(rendererDir, manifest[source]!.file)
      .replace(/^\/\/# sourceMappingURL=.*/m, "")
      .replaceAll(/\bimport\((["`])\.\/(?=[\w.-]+\.js\1\))/g, "lightconeImport($1"),
    imports: (manifest[source]!.imports ?? []).map(nameOf),
  }));

  /** Only the Latin fonts go along. Other scripts use the fonts of the system. */
  const embedded = (face: string) => {
    const [, file] = /url\(\.\/([^)]*-latin-wght[^)]*)\)/.exec(face) ?? [];
    if (file === undefined) return "";
    return face.replace(
      `./${file}`,
      `data:font/woff2;base64,${readFileSync(join(rendererDir, "assets", file), "base64")}`,
    );
  };
  const style = styleIn(rendererDir).replaceAll(/@font-face\{[^}]*\}/g, embedded);
  return {
    parts: [{ name: nameOf("style.css"), text: style, imports: [] }, ...modules],
    licences: `Lightcone\n\n${read(rendererDir, "LICENSE.txt")}\nLibraries and fonts\n\n${read(rendererDir, "THIRD-PARTY-LICENSES.txt")}`,
  };
}
