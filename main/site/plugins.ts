/** The steps of `npm run build:site` that make a static site of the window. */
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { Plugin, Rolldown } from "vite";
import manifest from "../../package.json" with { type: "json" };
import { loaderOf, scriptOf } from "./loader.ts";
import { pageOf } from "./page.ts";

/** The module `virtual:site`, as renderer/site/built.d.ts declares it. */
const facts = (): Plugin => ({
  name: "site-facts",
  resolveId: (id) => (id === "virtual:site" ? `\0${id}` : null),
  load: (id) =>
    id === "\0virtual:site" ? `export const version = ${JSON.stringify(manifest.version)};` : null,
});

/** Only the Latin fonts go along. Other scripts use the fonts of the system. */
const latinFonts: Plugin = {
  name: "site-fonts",
  enforce: "pre",
  transform: {
    filter: { id: /@fontsource.*\.css$/ },
    handler: (style) =>
      style.replaceAll(/@font-face\s*\{[^}]*\}/g, (face) => (face.includes("-latin-wght") ? face : "")),
  },
};

/** The files that a chunk requires, directly or through others, and the chunk itself. */
function filesOf(chunk: Rolldown.OutputChunk, chunks: readonly Rolldown.OutputChunk[]): string[] {
  const found = new Set([chunk]);
  for (const { imports } of found)
    for (const other of chunks) if (imports.includes(other.fileName)) found.add(other);
  return [...found].map(({ fileName }) => basename(fileName));
}

const classicScripts = (root: string): Plugin => ({
  name: "site-page",
  generateBundle: {
    order: "post",
    handler(_options, bundle) {
      const chunks = Object.values(bundle).filter((file) => file.type === "chunk");
      const loaded = new Set(chunks.flatMap(({ dynamicImports }) => dynamicImports));
      const needs = chunks
        .filter(({ isEntry, fileName }) => isEntry || loaded.has(fileName))
        .map((chunk) => [basename(chunk.fileName), filesOf(chunk, chunks)] as const);
      for (const chunk of chunks) {
        const code = chunk.code.replaceAll(/\bimport\((?=["`]\.\/[\w.-]+\.js["`]\))/g, "lightconeLoad(");
        chunk.code = scriptOf(basename(chunk.fileName), code);
      }
      const source = pageOf({
        loader: loaderOf(
          basename(chunks.find(({ isEntry }) => isEntry)!.fileName),
          Object.fromEntries(needs),
        ),
        styleFile: Object.keys(bundle).find((name) => name.endsWith(".css"))!,
        icon: readFileSync(join(root, "renderer", "base", "icon.svg"), "utf8"),
      });
      this.emitFile({ type: "asset", fileName: "index.html", source });
      this.emitFile({ type: "asset", fileName: "LICENSE.txt", source: readFileSync(join(root, "LICENSE")) });
    },
  },
});

/** `root` is the folder of the checkout. */
export const sitePlugins = (root: string): Plugin[] => [facts(), latinFonts, classicScripts(root)];
