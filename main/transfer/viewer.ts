/**
 * The viewer of exported pages. It is the built window itself, with the entry page.html, so it needs no build of its own.
 *
 * A page cannot load files. So a small loader unpacks the modules, gives each a blob address, and writes these addresses
 * into the imports of the modules that follow.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { LabError } from "../../shared/contract/errors.ts";
import { blockTypes } from "../../shared/page/blocks.ts";
import { readText } from "../files/text.ts";

/** The built window lies beside the built programs. */
export const builtRenderer = join(import.meta.dirname, "..", "renderer");

export interface Viewer {
  /** Each module comes after those that it imports. The entry is the last. */
  readonly modules: readonly (readonly [name: string, code: string])[];
  readonly style: string;
  /** The notices that must travel with every copy of the libraries and fonts. */
  readonly licences: string;
}

export const loader = `(async () => {
  const { text } = document.querySelector('[type="${blockTypes.viewer}"]');
  const bytes = Uint8Array.fromBase64?.(text) ?? Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
  const stream = new Response(bytes).body.pipeThrough(new DecompressionStream("gzip"));
  const { modules, style } = await new Response(stream).json();
  document.head.append(Object.assign(document.createElement("style"), { textContent: style }));
  const addresses = new Map();
  for (let [name, code] of modules) {
    for (const [other, address] of addresses) code = code.replaceAll("./" + other, address);
    addresses.set(name, URL.createObjectURL(new Blob([code], { type: "text/javascript" })));
  }
  await import([...addresses.values()].pop());
})().catch((error) => {
  document.body.textContent = "This page is damaged, or the browser is too old for it. " + error;
});`;

const found = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, name]) => name!);

export function viewerIn(rendererDir: string): Viewer {
  if (!existsSync(join(rendererDir, "page.html")))
    throw new LabError("internal", `The window's files are not in ${rendererDir}. Run "npm run build".`);
  const read = (...path: string[]) => readText(join(rendererDir, ...path), { bytesMax: 2 ** 25 });
  const html = read("page.html");
  const modules = new Map<string, string>();
  const add = (name: string) => {
    if (modules.has(name)) return;
    const code = read("assets", name).replace(/^\/\/# sourceMappingURL=.*/m, "");
    found(code, /(?:from|import)\s*"\.\/([\w.-]+\.js)"/g).forEach(add);
    modules.set(name, code);
  };
  found(html, /<script[^>]* src="\.\/assets\/([^"]+)"/g).forEach(add);

  /** Only the Latin fonts go along. Other scripts use the fonts of the system. */
  const embedded = (face: string) => {
    const [file] = found(face, /url\(\.\/([^)]*-latin-wght[^)]*)\)/g);
    if (file === undefined) return "";
    return face.replace(
      `./${file}`,
      `data:font/woff2;base64,${readFileSync(join(rendererDir, "assets", file), "base64")}`,
    );
  };
  const style = found(html, /href="\.\/assets\/([^"]+\.css)"/g)
    .map((name) => read("assets", name).replaceAll(/@font-face\{[^}]*\}/g, embedded))
    .join("\n");
  return { modules: [...modules], style, licences: read("THIRD-PARTY-LICENSES.txt") };
}
