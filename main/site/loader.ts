/**
 * The module system of the site. A page in a folder on disk may not load JavaScript modules, and a sandboxed frame may
 * load them only from a host that allows it. Both may load classic scripts.
 *
 * So the site is built as CommonJS, and each file is wrapped in a call that registers it. The loader in the page runs a
 * file when another one requires it, and answers `import()` by adding script elements.
 *
 * Each file is packed with gzip, the style too. So the site is less than half as large on the disk, and also on the way from a host
 * that does not compress.
 */
import { gzipSync } from "node:zlib";
import { failureScript } from "../browsers/failure.ts";

const registration = (file: string, value: string) => `lightconeFiles[${JSON.stringify(file)}]=${value};\n`;

/**
 * The file for the code of a chunk, which calls `lightconeLoad` instead of `import`. It registers a packed text. The
 * loader unpacks and runs that text, which registers the function.
 */
export function scriptOf(file: string, code: string): string {
  // The brackets around the function make the browser compile it at once, beside its main thread.
  const script = registration(file, `(function(require,exports,module,lightconeLoad){${code}\n})`);
  return registration(file, `"${gzipSync(script).toString("base64")}"`);
}

/** The file for the style. Running it adds the style to the page. */
export const styleScriptOf = (file: string, style: string): string =>
  scriptOf(
    file,
    `document.head.appendChild(document.createElement("style")).textContent=${JSON.stringify(style)};`,
  );

/**
 * The script in the page itself. `needs` has, for each file, all files that must be there before it runs. `lesson`
 * is the file that a link to a lesson needs next.
 */
export const loaderOf = (
  entry: string,
  needs: Readonly<Record<string, readonly string[]>>,
  lesson: string,
  style: string,
): string => `
${failureScript}
const lightconeFiles = {};
(() => {
  const needs = ${JSON.stringify(needs)};
  const [fetched, modules] = [new Map(), new Map()];
  const nameOf = (path) => path.slice(path.lastIndexOf("/") + 1);
  const run = (src) => new Promise((onload, onerror) => {
    document.head.append(Object.assign(document.createElement("script"), { src, onload, onerror }));
  });
  const bytesOf = (text) => Uint8Array.fromBase64?.(text) ?? Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
  async function arrive(file) {
    await run("assets/" + file);
    const stream = new Response(bytesOf(lightconeFiles[file])).body.pipeThrough(new DecompressionStream("gzip"));
    const address = URL.createObjectURL(new Blob([await new Response(stream).blob()], { type: "text/javascript;charset=utf-8" }));
    await run(address).finally(() => URL.revokeObjectURL(address));
  }
  function fetchFile(file) {
    if (!fetched.has(file))
      fetched.set(file, arrive(file).catch((error) => {
        fetched.delete(file);
        // The browser lacks something. Another try would not help.
        if (error instanceof ReferenceError) throw error;
        throw new Error("A part of the site could not be loaded (" + file + "): check the connection, or reload the page.");
      }));
    return fetched.get(file);
  }
  function require(path) {
    const file = nameOf(path);
    if (!modules.has(file)) {
      const module = { exports: {} };
      modules.set(file, module);
      lightconeFiles[file](require, module.exports, module, load);
    }
    return modules.get(file).exports;
  }
  const load = (path) => Promise.all(needs[nameOf(path)].map(fetchFile)).then(() => require(path));
  const [style, entry] = ${JSON.stringify([style, entry])};
  Promise.all([style, ...needs[entry]].map(fetchFile)).then(() => [style, entry].forEach(require)).catch((error) => {
    lightconeFailed(error);
    throw error;
  });
  if (location.hash.includes("lesson=")) for (const file of needs[${JSON.stringify(lesson)}]) fetchFile(file).catch(() => {});
})();
`;
