/**
 * The module system of the site. A page in a folder on disk may not load JavaScript modules, and a sandboxed frame may
 * load them only from a host that allows it. Both may load classic scripts.
 *
 * So the site is built as CommonJS, and each file is wrapped in a call that registers it. The loader in the page runs a
 * file when another one requires it, and answers `import()` by adding script elements.
 */

/** The code of a chunk as a classic script. Its `import("./x.js")` has been replaced by `load("x.js")`. */
export const scriptOf = (file: string, code: string): string =>
  // The brackets around the function make the browser compile it while the file is still being read.
  `lightconeFiles[${JSON.stringify(file)}]=(function(require,exports,module,lightconeLoad){${code}\n});\n`;

/**
 * The script in the page itself. `needs` has, for the entry and for each file that is loaded on demand, all files that
 * must be there before it runs.
 */
export const loaderOf = (entry: string, needs: Readonly<Record<string, readonly string[]>>): string => `
const lightconeFiles = {};
(() => {
  const needs = ${JSON.stringify(needs)};
  const [fetched, modules] = [new Map(), new Map()];
  const nameOf = (path) => path.slice(path.lastIndexOf("/") + 1);
  function fetchFile(file) {
    if (!fetched.has(file))
      fetched.set(file, new Promise((resolve, reject) => {
        const onerror = () => {
          fetched.delete(file);
          reject(new Error("A part of the site (" + file + ") could not be loaded: check the connection, and reload the page."));
        };
        document.head.append(Object.assign(document.createElement("script"), { src: "assets/" + file, onload: resolve, onerror }));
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
  load(${JSON.stringify(entry)}).catch((error) => {
    document.querySelector("#lab p").textContent = "Lightcone could not start, perhaps because this browser is too old. " + error.message;
    throw error;
  });
})();
`;
