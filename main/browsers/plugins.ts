/** The steps of a build that fit the pages and their workers to the browsers of supported.ts. */
import compat from "core-js-compat";
import type { Plugin } from "vite";
import { failureScript } from "./failure.ts";
import { oldestBrowsers } from "./supported.ts";

/** Vite rewrites newer syntax and CSS for these. */
export const browserTargets = Object.entries(oldestBrowsers).map(([name, version]) => name + version);

/**
 * The built-ins of ES2024 to ES2026, and the later ones that our code uses. Left out are 16-bit floats, and base64 and
 * hex of `Uint8Array`, whose polyfills are far slower than `atob`: `lib` of shared and renderer does not offer the latter.
 * The rest of core-js stays out too: to correct rare cases, it would replace `splice`, `freeze` and others by slower code,
 * in new browsers too.
 */
const wanted = [
  /^es\.iterator\.(constructor|concat|from|drop|take|every|some|find|filter|map|flat-map|for-each|reduce|to-array)$/,
  /^es\.(map|object)\.group-by$/,
  /^es\.(weak-)?map\.get-or-insert/,
  /^es\.(array\.from-async|error\.is-error|math\.sum-precise)$/,
  /^es\.promise\.(try|with-resolvers)$/,
  /^es\.(set|json|array-buffer)\./,
  /^es\.string\.(is|to)-well-formed$/,
  /^es\.regexp\.escape$/,
  /^web\.url\.(can-)?parse$/,
];

const missingBuiltIns = (): string[] =>
  compat({ targets: oldestBrowsers, modules: wanted }).list.map((name) => `core-js/modules/${name}.js`);

/** The module `virtual:polyfills`, with those of the wanted built-ins that one of the browsers lacks. */
export const polyfills: Plugin = {
  name: "polyfills",
  // The development server does not search a virtual module for packages. It would find them late, and reload the page.
  config: (_config, { command }) =>
    command === "serve" ? { optimizeDeps: { include: missingBuiltIns() } } : null,
  resolveId: { filter: { id: /^virtual:polyfills$/ }, handler: (id) => `\0${id}` },
  load: {
    filter: { id: /virtual:polyfills$/ },
    handler: () =>
      missingBuiltIns()
        .map((path) => `import "${path}";`)
        .join("\n"),
  },
};

/** The lab's policy allows no script inside its page, so there the script of failure.ts is a file. */
export const failureFile: Plugin = {
  name: "failure-file",
  // The development server shows errors itself.
  apply: "build",
  buildStart() {
    this.emitFile({ type: "asset", name: "failure.js", source: failureScript });
  },
  transformIndexHtml(_html, { bundle = {} }) {
    const file = Object.values(bundle).find(
      (each) => each.type === "asset" && each.source === failureScript,
    )!;
    return [{ tag: "script", attrs: { defer: true, src: `./${file.fileName}` }, injectTo: "head-prepend" }];
  },
};
