import react from "@vitejs/plugin-react";
import { isAscii } from "node:buffer";
import { globSync, readFileSync } from "node:fs";
import { basename, isAbsolute, join, normalize, relative } from "node:path";
import { build, defineConfig, normalizePath, type Plugin, type Rolldown, type UserConfig } from "vite";
import manifest from "./package.json" with { type: "json" };
import { browserTargets, failureFile, polyfills } from "./main/browsers/plugins.ts";
import { modulesOf, ownLicence, thirdPartyLicences } from "./main/licences/plugins.ts";
import { manual } from "./main/manual/plugin.ts";
import { sitePlugins } from "./main/site/plugins.ts";

/** Paths are absolute: a build gives the same files wherever it is started. */
const at = (...parts: string[]) => join(import.meta.dirname, ...parts);

/** better-sqlite3 finds the binary of its platform by its own place on the disk. */
const sqlite: Plugin = {
  name: "sqlite",
  generateBundle() {
    const cwd = at("node_modules", "better-sqlite3");
    for (const file of globSync(["package.json", "lib/**/*.js", "prebuilds/*.node"], { cwd })) {
      const fileName = join("better-sqlite3", file).replaceAll("\\", "/");
      const originalFileName = join(cwd, file);
      this.emitFile({ type: "asset", fileName, originalFileName, source: readFileSync(originalFileName) });
    }
  },
};

/** See main/transfer/rasterise.ts. */
const resvg: Plugin = {
  name: "resvg",
  generateBundle() {
    const originalFileName = at("node_modules", "@resvg", "resvg-wasm", "index_bg.wasm");
    const source = readFileSync(originalFileName);
    this.emitFile({ type: "asset", fileName: "resvg.wasm", originalFileName, source });
  },
};

const sqlitePaths: Record<string, string> = { "better-sqlite3": "./better-sqlite3/lib/index.js" };
const handouts = at("main", "transfer", "handouts.ts");

/** No module in these folders is imported for an effect. */
const quietFolders = [at("shared"), at("main", "files")];

/** Leaves out unused schemas and modules. Making schemas is the largest part of loading our code. */
const onlyWhatIsUsed = {
  manualPureFunctions: ["z"],
  moduleSideEffects: (id: string) =>
    quietFolders.some((folder) => normalize(id).startsWith(folder)) ? false : undefined,
};

/**
 * A bundle would load all its external modules in its first lines. Behind a small module of its own, each is loaded
 * with the first module that imports it.
 */
const externalsOnDemand: Plugin = {
  name: "externals-on-demand",
  enforce: "pre",
  resolveId: {
    filter: { id: /^(node:|better-sqlite3$)/ },
    handler: (id, _importer, { kind }) => (kind === "import-statement" ? `\0external/${id}` : null),
  },
  load: {
    filter: { id: /^.external\// },
    handler: (id) => ({
      code: `module.exports = require("${id.replace("\0external/", "")}");`,
      moduleSideEffects: false,
    }),
  },
};

/** Of package.json, the programs read only the version. */
const onlyTheVersion: Plugin = {
  name: "only-the-version",
  enforce: "pre",
  load: {
    filter: { id: new RegExp(`^${RegExp.escape(normalizePath(at("package.json")))}$`) },
    handler: () => JSON.stringify({ version: manifest.version }),
  },
};

/** On Windows, the id of a module has forward slashes. */
const isHandouts = (id: string): boolean => normalize(id) === handouts;

/**
 * A program as one CommonJS file, which its `main.ts` loads: only the bytecode of such a file can be cached whole
 * (main/worker/code-cache.ts).
 */
const bundleOf = (program: "worker" | "cli"): Plugin => ({
  name: `${program}-bundle`,
  transform: {
    filter: { id: new RegExp(`/main/${program}/main\\.ts$`) },
    async handler() {
      // The output does not name a module whose constants were inlined.
      const bundled: string[] = [];
      const listModules: Plugin = {
        name: "list-modules",
        buildEnd() {
          bundled.push(...this.getModuleIds());
        },
      };
      const { output } = (await build({
        configFile: false,
        root: at(),
        logLevel: "error",
        plugins: [externalsOnDemand, onlyTheVersion, listModules],
        // The build has no binary of msgpackr, so each start would search for it in vain.
        define: { "process.env.MSGPACKR_NATIVE_ACCELERATION_DISABLED": '"true"' },
        ssr: { noExternal: true, external: ["better-sqlite3"] },
        build: {
          ssr: at("main", program, "bundle.ts"),
          write: false,
          target: "node26",
          rolldownOptions: {
            // Megabytes that few commands need. They are an entry of the build `main`, with error classes of its own.
            external: isHandouts,
            treeshake: onlyWhatIsUsed,
            // Most of the modules that the command loads on demand are rarely used, so they stay out of its cache.
            optimization: { pifeForModuleWrappers: program === "worker" },
            output: {
              // With one character beyond ASCII, Node may hold the whole source at two bytes a character.
              minify: {
                compress: false,
                mangle: false,
                codegen: { removeWhitespace: false, asciiOnly: true },
              },
              format: "cjs",
              strict: true,
              codeSplitting: false,
              dynamicImportInCjs: false,
              comments: false,
              paths: (id) => (isHandouts(id) ? "./handouts.js" : (sqlitePaths[id] ?? id)),
            },
          },
        },
      })) as Rolldown.RolldownOutput;
      const [{ code }] = output;
      if (!isAscii(Buffer.from(code)))
        this.error("A bundle must be ASCII: escape the characters in raw templates.");
      const source = `(function (exports, require, __filename, __dirname) {${code}\n})`;
      this.emitFile({ type: "asset", fileName: `${program}-bundle.cjs`, source });
      return { meta: { bundled } };
    },
  },
});

/** Lists the files of the checkout that a build has read, so that main/build.mjs knows when to repeat it. */
const listInputs: Plugin = {
  name: "list-inputs",
  generateBundle() {
    const paths = modulesOf(this).filter((id) => isAbsolute(id));
    const names = paths.map((id) => normalizePath(relative(at(), id)).replace(/\?.*/, ""));
    const source = JSON.stringify(
      [...new Set(names)].filter((name) => !name.includes("node_modules/")).sort(),
    );
    this.emitFile({ type: "asset", fileName: "inputs.json", source });
  },
};

const licences = thirdPartyLicences(at());

const pages = ["index.html", "desktop.html", "page.html", "report.html"].map((name) => at("renderer", name));

/**
 * The modules that the same pages need at their start are one file. Otherwise each part that is loaded on demand would
 * cut them further, into fifty files, and each request costs the browser milliseconds.
 */
function chunkAtStart(id: string, graph: Rolldown.ChunkingContext): string | null {
  const importers = new Set([id]);
  for (const each of importers)
    for (const next of graph.getModuleInfo(each)?.importers ?? []) importers.add(next);
  const needing = pages.filter((page) => importers.has(normalizePath(page)));
  return needing.length < 2 ? null : needing.map((page) => basename(page, ".html")).join("-");
}

/** PDFKit imports all of fontkit. In a browser it gets only our own fonts, which need half of that code. */
const slimFontkit = { alias: [{ find: /^fontkit$/, replacement: "fontkit/core" }] };

/** Under Node, fontkit and its unicode-properties read tables from files. Their builds for browsers have them inside. */
const fontkitFile = (name: string) => at("node_modules", "fontkit", "dist", "browser", `${name}.js`);
const bundledFontkit = {
  alias: [
    { find: /^fontkit$/, replacement: fontkitFile("index") },
    { find: /^fontkit\/(.+)/, replacement: fontkitFile("$1") },
    { find: "#binary-trie", replacement: at("node_modules", "unicode-properties", "binaryTrie.browser.js") },
    // The same dictionary in a tenth of the size.
    { find: "#dictionary-data", replacement: at("node_modules", "brotli", "dec", "dictionary-browser.js") },
  ],
};

/** The entries of the library, such as `lightcone/log`. They are built with the programs, whose chunks they share. */
const libraryInputs = Object.fromEntries(
  Object.values(manifest.exports)
    .flatMap((files) => (typeof files === "string" ? [] : (/library-(\w+)/.exec(files.default)?.[1] ?? [])))
    .map((name) => [`library-${name}-code`, at("main", "library", `${name}.ts`)]),
);

/**
 * The files that `exports` names. Each checks the version of Node before it loads its code. With a plain import, an older
 * Node would fail first on an export that it lacks, or crash without a message when it loads SQLite.
 */
const libraryEntries: Plugin = {
  name: "library-entries",
  generateBundle(_options, bundle) {
    for (const name of Object.keys(libraryInputs)) {
      const { exports } = bundle[`${name}.js`] as Rolldown.OutputChunk;
      const source = `import { createRequire } from "node:module";
if (Number.parseInt(process.versions.node) < 26)
  throw new Error(\`Lightcone's library needs Node 26 or newer, and this is \${process.version}.\`);
export const { ${exports.join(", ")} } = createRequire(import.meta.url)("./${name}.js");
`;
      this.emitFile({ type: "asset", fileName: name.replace(/-code$/, ".js"), source });
    }
  },
};

/**
 * Five builds: `renderer` (the window), `manual` (the page of Help), `main` (everything that runs under Node), `preload` (the one
 * CommonJS file a sandboxed Electron window may load) and `client` (what other people's programs import). They need no other package: only electron stays
 * outside, where there is one, and better-sqlite3 lies beside them as it is. A sixth, `site`, is the window with a lab inside the
 * page. Only `npm run build:site` makes it.
 */
const builds: Record<string, UserConfig> = {
  renderer: {
    root: at("renderer"),
    base: "./",
    plugins: [react(), polyfills, failureFile, licences, ownLicence(at()), listInputs],
    resolve: slimFontkit,
    build: {
      outDir: at("dist", "renderer"),
      emptyOutDir: true,
      target: browserTargets,
      sourcemap: true,
      // Small files stay files: the page's policy loads nothing from data: addresses.
      assetsInlineLimit: 0,
      chunkSizeWarningLimit: 1500,
      // An exported page is put together from this list (main/transfer/viewer.ts). It can load neither styles nor
      // scripts by their address, so there is one style, and `import()` preloads nothing.
      manifest: "manifest.json",
      cssCodeSplit: false,
      modulePreload: {
        resolveDependencies: (_file, files, { hostType }) => (hostType === "html" ? files : []),
      },
      rolldownOptions: {
        input: pages,
        output: {
          // Compression inlines hooks into components. Their lasting callbacks would then keep the first event log alive.
          minify: { compress: false, mangle: true },
          codeSplitting: {
            includeDependenciesRecursively: false,
            groups: [{ name: chunkAtStart, debugName: "at-start" }],
          },
        },
        treeshake: onlyWhatIsUsed,
      },
    },
  },
  manual: {
    root: at("renderer", "manual"),
    base: "./",
    plugins: [polyfills, manual(at()), licences, listInputs],
    build: {
      outDir: at("dist", "manual"),
      emptyOutDir: true,
      target: browserTargets,
      sourcemap: true,
      assetsInlineLimit: 0,
      modulePreload: false,
    },
  },
  site: {
    root: at("renderer"),
    base: "./",
    plugins: [react(), polyfills, licences, ownLicence(at()), sitePlugins(at(), onlyWhatIsUsed)],
    resolve: slimFontkit,
    build: {
      outDir: at("dist", "site"),
      emptyOutDir: true,
      target: browserTargets,
      // The page may ask for nothing but its scripts, so fonts and pictures are inside them.
      assetsInlineLimit: Infinity,
      cssCodeSplit: false,
      modulePreload: false,
      chunkSizeWarningLimit: 2000,
      rolldownOptions: {
        input: { site: at("renderer", "entry.site.tsx") },
        treeshake: onlyWhatIsUsed,
        output: {
          format: "cjs",
          strict: true,
          // Inside the entry's file, it would run after the files that the entry requires.
          codeSplitting: { groups: [{ name: "prelude", test: /base[\\/]prelude\.ts$/ }] },
        },
        // A classic script has no `import.meta`. PDFKit refuses to start without its address.
        transform: { define: { "import.meta.url": "document.baseURI", "import.meta": "{}" } },
      },
    },
  },
  main: {
    root: at(),
    plugins: [sqlite, bundleOf("worker"), bundleOf("cli"), resvg, licences, listInputs, libraryEntries],
    resolve: bundledFontkit,
    ssr: { noExternal: true, external: ["better-sqlite3", "electron"] },
    build: {
      ssr: true,
      ssrEmitAssets: true,
      outDir: at("dist", "main"),
      emptyOutDir: true,
      target: "node26",
      copyPublicDir: false,
      rolldownOptions: {
        input: {
          cli: at("main", "cli", "main.ts"),
          worker: at("main", "worker", "main.ts"),
          "check-watchdog": at("main", "cli", "supervisor", "watchdog.ts"),
          "hunt-worker": at("main", "hunt", "worker.ts"),
          "play-worker": at("main", "scenario", "thread", "play.ts"),
          "experiment-worker": at("main", "studio", "experiments", "worker.ts"),
          "algorithm-watchdog": at("main", "kinds", "algorithm", "watchdog.ts"),
          "algorithm-explore-worker": at("main", "kinds", "algorithm", "explore-worker.ts"),
          "algorithm-place-worker": at("main", "kinds", "algorithm", "place-worker.ts"),
          "algorithm-load": at("shared", "kinds", "algorithm", "load.ts"),
          "algorithm-properties": at("main", "kinds", "algorithm", "properties.ts"),
          "algorithm-worker": at("main", "kinds", "algorithm", "worker.ts"),
          "sql-process": at("main", "sessions", "sql", "process.ts"),
          "merge-sandbox": at("main", "kinds", "store", "worker", "merges", "sandbox.ts"),
          "clock-store-thread": at("main", "storage", "clocks", "plug-in", "thread.ts"),
          "system-driver": at("main", "kinds", "system", "lab", "driver", "main.ts"),
          "system-driver-watchdog": at("main", "kinds", "system", "lab", "driver", "watchdog.ts"),
          "system-workload-relay": at("main", "kinds", "system", "workload", "relay.ts"),
          "plug-in-loader": at("main", "plug-ins", "loader.ts"),
          "module-watchdog": at("main", "plug-ins", "module-watchdog.ts"),
          "guard-compiler": at("shared", "guard", "compile.ts"),
          "transfer-worker": at("main", "transfer", "worker.ts"),
          handouts,
          electron: at("main", "electron", "main.ts"),
          ...libraryInputs,
        },
        external: ["better-sqlite3", "electron", "vite"],
        treeshake: onlyWhatIsUsed,
        // It would warn that the plugins take most of the time. They make the two bundles.
        checks: { bundlerTimings: false },
        // All beside each other, so that import.meta.dirname is dist/main whichever file a module ends up in.
        output: {
          chunkFileNames: "[name]-[hash].js",
          comments: false,
          paths: sqlitePaths,
        },
      },
    },
  },
  client: {
    root: at(),
    plugins: [licences, listInputs],
    ssr: { noExternal: true },
    build: {
      ssr: true,
      outDir: at("dist", "client"),
      emptyOutDir: true,
      target: "node26",
      copyPublicDir: false,
      rolldownOptions: {
        input: { index: at("main", "client", "main.ts"), test: at("main", "library", "test.ts") },
        // No module of ours does anything by being imported, so what is not used stays out: SQLite above all.
        treeshake: { moduleSideEffects: false },
        output: { comments: false },
      },
    },
  },
  preload: {
    root: at(),
    plugins: [licences, listInputs],
    ssr: { noExternal: true, external: ["electron"] },
    build: {
      ssr: true,
      outDir: at("dist", "preload"),
      emptyOutDir: true,
      target: "node26",
      copyPublicDir: false,
      rolldownOptions: {
        input: { preload: at("main", "electron", "preload.ts") },
        external: ["electron"],
        output: { format: "cjs", entryFileNames: "preload.cjs" },
      },
    },
  },
};

export default defineConfig(({ mode }) => builds[mode] ?? {});
