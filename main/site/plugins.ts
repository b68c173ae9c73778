/** The steps of `npm run build:site` that make a static site of the window. */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { build, type Plugin, type Rolldown } from "vite";
import manifest from "../../package.json" with { type: "json" };
import { browserTargets, polyfills } from "../browsers/plugins.ts";
import { loaderOf, scriptOf, styleScriptOf } from "./loader.ts";

/** The modules that renderer/site/built.d.ts declares. Files are parsed here, so that the page only parses the one it plays. */
async function modulesOf(root: string): Promise<Record<string, Record<string, unknown>>> {
  // The other builds share the file of settings, and must not wait for this import.
  const { Library } = await import("../studio/library.ts");
  const { readScenarioText } = await import("../scenario/read-scenario.ts");
  const { recordingFileOf } = await import("../../shared/formats/recorded-lesson/format.ts");
  const folder = join(root, "assets", "scenarios");
  const scenarios = new Library([folder]).list().map((info) => ({ ...info, path: basename(info.path) }));
  for (const { error } of scenarios) if (error !== null) throw new Error(error);
  const texts = Object.fromEntries(
    scenarios.map(({ id, path }) => [id, readScenarioText(join(folder, path), path)]),
  );
  const recordings = scenarios
    .filter(({ isRecorded }) => isRecorded)
    .map(({ id, path }) => [id, readFileSync(join(folder, recordingFileOf(path)), "base64")] as const);
  return {
    "virtual:site": { version: manifest.version, scenarios },
    "virtual:site/texts": { texts },
    "virtual:site/recordings": { recordings: Object.fromEntries(recordings) },
  };
}

function facts(root: string): Plugin {
  let modules: Awaited<ReturnType<typeof modulesOf>> = {};
  return {
    name: "site-facts",
    async buildStart() {
      modules = await modulesOf(root);
    },
    resolveId: { filter: { id: /^virtual:site/ }, handler: (id) => `\0${id}` },
    load: {
      filter: { id: /virtual:site/ },
      handler: (id) =>
        Object.entries(modules[id.slice(1)]!)
          .map(([name, value]) => `export const ${name} = ${JSON.stringify(value)};`)
          .join("\n"),
    },
  };
}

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

const nameOf = ({ fileName }: Rolldown.OutputChunk) => basename(fileName);

/** The files that a chunk requires, directly or through others, and the chunk itself. */
function filesOf(chunk: Rolldown.OutputChunk, chunks: readonly Rolldown.OutputChunk[]): string[] {
  const found = new Set([chunk]);
  for (const { imports } of found)
    for (const other of chunks) if (imports.includes(other.fileName)) found.add(other);
  return [...found].map(nameOf);
}

/** How the bundler writes `import()` in CommonJS. */
const lateRequire = /Promise\.resolve\(\)\.then\(\(\) ?=> ?require\("\.\/([\w.-]+)"\)\)/g;

function withLoads({ code, dynamicImports, imports, fileName }: Rolldown.OutputChunk): string {
  const loading = code.replaceAll(lateRequire, 'lightconeLoad("$1")');
  const missed = dynamicImports.find(
    (file) =>
      file !== fileName && !imports.includes(file) && !loading.includes(`lightconeLoad("${basename(file)}")`),
  );
  if (missed !== undefined)
    throw new Error(`${fileName} loads ${missed} in a way that the site's loader does not know.`);
  return loading;
}

/** Makes classic scripts of the chunks, and returns the loader for them. */
function wrap(chunks: readonly Rolldown.OutputChunk[], styleFile: string): string {
  const entry = chunks.find(({ isEntry }) => isEntry)!;
  const lesson = chunks.find(({ name }) => name === "simulator")!;
  for (const chunk of chunks) chunk.code = scriptOf(nameOf(chunk), withLoads(chunk));
  const needs = Object.fromEntries(chunks.map((chunk) => [nameOf(chunk), filesOf(chunk, chunks)]));
  return loaderOf(nameOf(entry), needs, nameOf(lesson), styleFile);
}

const page = (root: string): Plugin => ({
  name: "site-page",
  generateBundle: {
    order: "post",
    handler(_options, bundle) {
      const sheet = Object.keys(bundle).find((name) => name.endsWith(".css"))!;
      const styleFile = `${basename(sheet, ".css")}.js`;
      const style = Buffer.from((bundle[sheet] as Rolldown.OutputAsset).source).toString();
      delete bundle[sheet];
      this.emitFile({
        type: "asset",
        fileName: `assets/${styleFile}`,
        source: styleScriptOf(styleFile, style),
      });
      const source = pageOf({
        loader: wrap(
          Object.values(bundle).filter((file) => file.type === "chunk"),
          styleFile,
        ),
        icon: readFileSync(join(root, "renderer", "base", "icon.svg"), "utf8"),
      });
      this.emitFile({ type: "asset", fileName: "index.html", source });
    },
  },
});

interface PageParts {
  readonly loader: string;
  /** The text of an SVG file. */
  readonly icon: string;
}

/** The one HTML file of the site. Its policy allows the site's own scripts, and no other request. */
function pageOf({ loader, icon }: PageParts): string {
  const policy = [
    "default-src 'none'",
    `script-src 'self' blob: 'sha256-${createHash("sha256").update(loader).digest("base64")}'`,
    "style-src 'unsafe-inline'",
    "font-src data:",
    "img-src data: blob:",
    "base-uri 'none'",
    "form-action 'none'",
  ];
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy.join("; ")}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<meta name="description" content="Lessons on distributed systems, space-time diagrams, and a simulated cluster to break.">
<title>Lightcone</title>
<link rel="icon" type="image/svg+xml" href="data:image/svg+xml,${encodeURIComponent(icon.trim())}">
<script>${loader}</script>
<div id="lab"><p style="padding: 40vh 2em 0; text-align: center">Opening Lightcone. If this text stays, allow JavaScript for this page.</p></div>
</html>
`;
}

const workerId = "virtual:site/worker";

/** Keeps code out of the site: each import that matches gets a small file of `renderer` instead. */
const replacing =
  (id: RegExp, file: string) =>
  (root: string): Plugin => ({
    name: `site-without-${id.source}`,
    enforce: "pre",
    resolveId: { filter: { id }, handler: () => join(root, "renderer", file) },
  });

/** The site cannot start a program, so it needs neither their workloads nor their checkers. */
const noPrograms = replacing(/\/program\/scenario\/dialect\.ts$/, "site/no-programs.ts");

/** The worker runs only algorithms. The page has the other kinds already. */
const noOtherKinds = [
  noPrograms,
  replacing(/\/replica\.ts$/, "site/no-store.ts"),
  replacing(/\/system\/scenario\/dialect\.ts$/, "site/no-programs.ts"),
  replacing(/\/kinds\/questions\.ts$/, "kinds/algorithm/site/questions.ts"),
];

/**
 * Builds the site's Web Worker as one script. A worker cannot load the page's files from a folder on disk, so the
 * page hands it its text.
 */
const siteWorker = (root: string, treeshake: Rolldown.TreeshakingOptions): Plugin => ({
  name: "site-worker",
  enforce: "pre",
  load: {
    filter: { id: new RegExp(`${workerId}$`) },
    async handler() {
      const { output } = (await build({
        configFile: false,
        root,
        logLevel: "error",
        plugins: [polyfills, ...noOtherKinds.map((plugin) => plugin(root))],
        build: {
          write: false,
          target: browserTargets,
          chunkSizeWarningLimit: Infinity,
          rolldownOptions: {
            input: join(root, "renderer", "kinds", "algorithm", "site", "worker.ts"),
            treeshake,
            output: { format: "iife", strict: true },
          },
        },
      })) as Rolldown.RolldownOutput;
      const [{ code, moduleIds }] = output;
      // The list of licences reads `bundled`.
      return { code: `export const code = ${JSON.stringify(code)};`, meta: { bundled: moduleIds } };
    },
  },
});

/** `root` is the folder of the checkout. `treeshake` is that of the page, and holds for the worker too. */
export const sitePlugins = (root: string, treeshake: Rolldown.TreeshakingOptions): Plugin[] => [
  siteWorker(root, treeshake),
  noPrograms(root),
  facts(root),
  latinFonts,
  page(root),
];
