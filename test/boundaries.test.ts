/** Imports point downwards only. The allow-list below is the architecture; a new arrow is a decision to make here. */
import { globSync, readFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { describe, expect, it } from "vitest";
import { storeMessages } from "../shared/kinds/store/trace/names.ts";
import { raftMessages } from "../shared/kinds/store/trace/raft-names.ts";

const root = resolve(import.meta.dirname, "..");

/** Small parts without dependencies of their own. Every folder may use them. */
const basics = [
  "shared/allowance.ts",
  "shared/buggify.ts",
  "shared/draw.ts",
  "shared/fields.ts",
  "shared/ids.ts",
  "shared/lists.ts",
  "shared/memoise.ts",
  "shared/mutable.ts",
  "shared/random.ts",
  "shared/work.ts",
  "shared/text",
  "shared/guard",
  "shared/clock",
];

/** Which folder may import from which others, besides itself and the basics. A folder not listed is a mistake. */
const allowed: Record<string, readonly string[]> = {
  ...Object.fromEntries(basics.map((part) => [part, []])),
  // What every kind of node has in common.
  "shared/node": ["shared/trace"],
  "shared/workloads": ["shared/trace", "shared/checks"],
  // The lab.
  "shared/trace": [
    "shared/node/features.ts",
    "shared/node/types.ts",
    "shared/faults",
    "shared/kinds/events.ts",
    "shared/kinds/folds.ts",
    "shared/kinds/outliners.ts",
    "shared/kinds/readers.ts",
  ],
  // The checker of claims is a second opinion, so it may share nothing with an explainer.
  "shared/explain/claims": ["shared/events/event.ts"],
  "shared/explain/episodes": ["shared/contract", "shared/explain", "shared/kinds/readers.ts", "shared/trace"],
  "shared/explain": [
    "shared/faults/describe-network.ts",
    "shared/faults/table.ts",
    "shared/workloads",
    "shared/trace",
    "shared/checks",
    "shared/kinds/questions.ts",
    "shared/kinds/readers.ts",
  ],
  "shared/faults": [
    "shared/node/features.ts",
    "shared/text/settings/phrases.ts",
    "shared/scenario/schema/terms.ts",
    "shared/trace",
  ],
  "shared/pictures/part": [
    "shared/explain",
    "shared/contract",
    "shared/kinds/readers.ts",
    "shared/pictures/sketch",
    "shared/pictures/story",
    "shared/scenario/parse.ts",
    "shared/trace",
  ],
  "shared/checks": ["shared/trace", "shared/kinds/calls.ts"],
  "shared/scenario": [
    "shared/node",
    "shared/trace",
    "shared/checks",
    "shared/workloads",
    "shared/faults",
    "shared/kinds/cores.ts",
    "shared/kinds/dialects.ts",
    "shared/kinds/formats.ts",
  ],
  "shared/scenario/from-session": [
    "shared/trace",
    "shared/scenario",
    "shared/simulation",
    "shared/contract",
    "shared/faults",
    "shared/kinds/dialects.ts",
    "shared/kinds/savings.ts",
  ],
  "shared/simulation": [
    "shared/node",
    "shared/trace",
    "shared/scenario",
    "shared/contract",
    "shared/lab/network",
    "shared/lab/hand",
    "shared/lab/pacer.ts",
    "shared/faults",
    "shared/kinds/hands.ts",
    "shared/kinds/dialects.ts",
    "shared/kinds/formats.ts",
    "shared/kinds/simulations.ts",
  ],
  "shared/contract": [
    "shared/node",
    "shared/trace",
    "shared/scenario",
    "shared/faults",
    "shared/kinds/contracts.ts",
  ],
  "shared/lab": [
    "shared/node",
    "shared/trace",
    "shared/scenario",
    "shared/contract",
    "shared/faults",
    "shared/workloads",
    "shared/kinds/labs.ts",
  ],
  "shared/lab/simulated": [
    "shared/node",
    "shared/trace",
    "shared/scenario",
    "shared/simulation",
    "shared/contract",
    "shared/lab",
    "shared/faults",
    "shared/kinds/labs.ts",
    "shared/kinds/simulated-labs.ts",
  ],
  "shared/pictures/drawing": [],
  "shared/pictures/story": [
    "shared/pictures/drawing",
    "shared/trace",
    "shared/explain",
    "shared/kinds/readers.ts",
    "shared/kinds/stories.ts",
    "shared/kinds/messages.ts",
  ],
  "shared/pictures/sketch": ["shared/trace", "shared/contract"],
  "shared/pictures/slides": [
    "shared/pictures/drawing",
    "shared/checks/recorded/event-refs.ts",
    "shared/checks/types.ts",
    "shared/explain",
    "shared/trace",
    "shared/scenario",
    "shared/simulation",
    "shared/contract",
    "shared/pictures/story",
    "shared/pictures/sketch",
    "shared/kinds/figures.ts",
    "shared/kinds/messages.ts",
    "shared/kinds/outcomes.ts",
    "shared/kinds/readers.ts",
    "shared/kinds/stories.ts",
  ],
  "shared/pictures/handouts": [
    "shared/explain",
    "shared/pictures/sketch",
    "shared/pictures/drawing",
    "shared/trace",
    "shared/contract",
    "shared/pictures/story",
    "shared/pictures/slides",
    "shared/pictures/part",
    "shared/kinds/illustrations.ts",
    "shared/kinds/messages.ts",
  ],
  "shared/formats/export": [
    "shared/explain",
    "shared/trace",
    "shared/checks",
    "shared/contract",
    "shared/pictures/story",
    "shared/pictures/drawing",
    "shared/kinds/readers.ts",
    "shared/pictures/handouts",
    "shared/pictures/part",
    "shared/kinds/messages.ts",
  ],
  "shared/formats/import": [
    "shared/trace",
    "shared/checks/reading/read-history.ts",
    "shared/scenario/recognise.ts",
    "shared/contract",
    "shared/pictures/sketch",
    "shared/formats/export",
    "shared/formats/html-page",
  ],
  "shared/formats/recorded-lesson": [
    "shared/report/explained.ts",
    "shared/trace",
    "shared/scenario",
    "shared/contract",
    "shared/formats/html-page",
    "shared/formats/import/session.ts",
  ],
  "shared/report": [
    "shared/explain",
    "shared/kinds/dialects.ts",
    "shared/trace",
    "shared/checks",
    "shared/scenario",
  ],
  "shared/formats/html-page": ["shared/trace", "shared/contract"],
  "main/time.ts": [],
  "main/files": ["shared"],
  "main/terminal": ["shared", "main/files/secrets.ts"],
  "main/http": ["main/files", "main/time.ts"],
  "main/plug-ins": ["shared/node", "main/files"],
  "main/storage": ["shared/node", "shared/trace", "shared/contract", "main/files", "main/plug-ins"],
  "main/worker": [
    "shared/node",
    "shared/trace",
    "shared/contract",
    "shared/lab/network",
    "shared/lab/pacer.ts",
    "shared/lab/hand/types.ts",
    "package.json",
    "main/time.ts",
    "main/files",
    "main/terminal",
    "main/http",
    "main/storage",
    "main/kinds/workers.ts",
    "shared/faults/network.ts",
    "shared/kinds/cores.ts",
  ],
  "main/sessions": ["shared", "main/time.ts", "main/files", "main/storage"],
  "main/lab": [
    "shared",
    "main/sessions",
    "main/time.ts",
    "main/files",
    "main/storage",
    "main/http",
    "main/terminal/environment.ts",
    "main/terminal/notices.ts",
    "main/plug-ins/hung-module.ts",
    "main/worker/control.ts",
    "main/worker/labs/protocol.ts",
    "main/worker/labs/terms.ts",
    "main/worker/peers/frames.ts",
    "main/kinds/handlers.ts",
    "main/kinds/hosts.ts",
  ],
  "main/browsers": [],
  "main/transfer": ["shared", "main/browsers/failure.ts", "main/sessions", "main/files", "main/lab"],
  "main/scenario": [
    "main/time.ts",
    "shared",
    "main/sessions",
    "main/files",
    "main/storage",
    "main/lab",
    "main/transfer",
    "main/kinds/hosts.ts",
    "main/kinds/runs.ts",
    "main/kinds/scenario-files.ts",
  ],
  "main/hunt": [
    "shared",
    "main/files",
    "main/plug-ins",
    "main/storage",
    "main/lab",
    "main/scenario",
    "main/transfer/report-file.ts",
    "main/kinds/hunts.ts",
    "main/kinds/hunt-workers.ts",
  ],
  "main/speed": [],
  "main/studio": ["shared", "main/files", "main/lab", "main/scenario", "main/hunt", "main/kinds/studios.ts"],
  "main/site": ["shared", "main/browsers", "main/studio", "package.json"],
  "main/web": ["shared", "main/files", "main/http"],
  "main/electron": [
    "shared",
    "main/sessions",
    "main/client",
    "main/files",
    "main/terminal",
    "main/lab",
    "main/studio",
    "main/web",
    "package.json",
    "main/kinds/flags.ts",
  ],
  "main/client": [
    "shared",
    "main/lab/data-dir.ts",
    "main/web",
    "main/kinds/flags.ts",
    "main/kinds/definitions.ts",
  ],
  "main/library": ["shared", "main/storage", "main/cli/storage", "main/cli/test-lab/messages.ts"],
  "main/cli": [
    "shared",
    "main/sessions",
    "main/client",
    "main/files",
    "main/terminal",
    "main/http",
    "main/plug-ins",
    "main/storage",
    "main/worker",
    "main/lab",
    "main/scenario",
    "main/hunt",
    "main/studio",
    "main/transfer",
    "main/web",
    "main/electron/flag-names.ts",
    "main/electron/locate.ts",
    "main/electron/watch-window.ts",
    "package.json",
    "main/kinds/commands.ts",
    "main/kinds/subcommands.ts",
    "main/kinds/flags.ts",
    "main/kinds/playing.ts",
    "main/kinds/runs.ts",
  ],
  "main/start.mjs": [
    "main/closed-terminal.mjs",
    "main/end-with-npm.mjs",
    "main/node.mjs",
    "main/build.mjs",
    "main/newer-node",
  ],
  "main/build.mjs": [],
  "main/prepare.mjs": [],
  "main/closed-terminal.mjs": [],
  "main/end-with-npm.mjs": [],
  "main/node.mjs": ["main/closed-terminal.mjs", "main/end-with-npm.mjs", "main/newer-node"],
  "main/newer-node": [],
  // The window's floors: shell → views → actions → base. A view may use another one, never both ways.
  "renderer/base": ["shared"],
  "renderer/actions": ["shared", "renderer/base"],
  "renderer/cluster": ["shared", "renderer/base", "renderer/actions"],
  "renderer/controls": ["shared", "renderer/base", "renderer/actions", "renderer/cluster", "renderer/data"],
  "renderer/waiting": ["shared", "renderer/base", "renderer/actions", "renderer/cluster"],
  "renderer/data": ["shared", "renderer/base"],
  "renderer/lessons": ["shared", "renderer/base"],
  "renderer/scenarios": ["shared", "renderer/base", "renderer/session", "renderer/causes"],
  "renderer/slides": ["shared", "renderer/base", "renderer/scenarios", "renderer/timeline"],
  "renderer/session": ["shared", "renderer/base"],
  "renderer/hosting": ["shared", "renderer/base", "renderer/actions"],
  "renderer/storage": ["shared", "renderer/base", "renderer/actions"],
  "renderer/timeline": ["shared", "renderer/base", "renderer/actions"],
  "renderer/inspector": [
    "shared",
    "renderer/base",
    "renderer/actions",
    "renderer/causes",
    "renderer/cluster",
    "renderer/data",
    "renderer/timeline",
  ],
  "renderer/proof": ["shared", "renderer/base/ui"],
  "renderer/causes": ["shared", "renderer/base", "renderer/proof"],
  "renderer/outline": ["shared", "renderer/base", "renderer/causes", "renderer/data"],
  "renderer/catalogue": [
    "shared",
    "renderer/base",
    "renderer/scenarios",
    "renderer/slides",
    "renderer/timeline",
  ],
  "renderer/compare": ["shared", "renderer/base", "renderer/timeline", "renderer/scenarios"],
  "renderer/editor": [],
  "renderer/sketch": [
    "assets/sketches",
    "shared",
    "renderer/base",
    "renderer/editor",
    "renderer/history",
    "renderer/slides",
    "renderer/timeline",
    "renderer/transfer",
  ],
  "renderer/report": ["shared", "renderer/base", "renderer/proof", "renderer/timeline"],
  "renderer/history": ["shared", "renderer/base", "renderer/compare/comparing.ts", "renderer/report"],
  "renderer/sql": ["shared", "renderer/base"],
  "renderer/transfer": [
    "shared",
    "renderer/base",
    "renderer/causes",
    "renderer/history",
    "renderer/scenarios",
    "renderer/slides",
    "renderer/timeline",
  ],
  "renderer/page": ["shared", "renderer/base", "renderer/causes", "renderer/slides", "renderer/transfer"],
  "renderer/site": [
    "shared",
    "renderer/base",
    "renderer/compare",
    "renderer/session",
    "renderer/sketch",
    "renderer/slides",
    "renderer/transfer/press.ts",
  ],
  "renderer/shell": ["shared", "renderer"],
  "renderer/entry.page.tsx": ["renderer/base", "renderer/page", "renderer/shell"],
  "renderer/entry.report.tsx": ["shared", "renderer/base", "renderer/report"],
  "renderer/entry.site.tsx": ["renderer/base", "renderer/site", "renderer/shell", "renderer/kinds/site.ts"],
  "renderer/entry.web.tsx": ["renderer/base", "renderer/shell", "renderer/transfer"],
  "renderer/entry.electron.tsx": ["renderer/base", "renderer/shell", "renderer/transfer"],
  // A kind may use the whole frame.
  "shared/kinds": ["shared"],
  "main/kinds": ["shared", "main"],
  "renderer/kinds": ["shared", "renderer"],
  // But the node process loads these, so they know nothing of labs, scenarios or pictures.
  "shared/kinds/cores.ts": [
    "shared/node",
    "shared/kinds/algorithm",
    "shared/kinds/register",
    "shared/kinds/store/replica",
  ],
  "shared/kinds/register": ["shared/node", "shared/trace"],
  "shared/kinds/register/lab": ["shared/contract", "shared/lab", "shared/trace", "shared/kinds/register"],
  "shared/kinds/register/slides": ["shared/pictures/slides", "shared/trace"],
  "shared/kinds/algorithm": ["shared/node", "shared/trace", "assets/algorithms"],
  ...Object.fromEntries(
    [
      "by-hand",
      "explain",
      "explore",
      "lab",
      "scenario",
      "search",
      "simulation",
      "slides",
      "story",
      "trace",
    ].map((part) => [`shared/kinds/algorithm/${part}`, ["shared"]]),
  ),
  "shared/kinds/store/ring": [],
  "shared/kinds/store/merkle": [],
  "shared/kinds/store/raft": [],
  "shared/kinds/store/broadcast": [],
  "shared/kinds/store/tables": ["shared/node"],
  "shared/kinds/store/membership": ["shared/node", "shared/trace"],
  "shared/kinds/store/replication": [
    "shared/events/names.ts",
    "shared/events/traced-value.ts",
    "shared/node",
    "shared/kinds/store/ring",
    "shared/kinds/store/merkle",
    "shared/kinds/store/membership",
  ],
  "shared/kinds/store/strong": [
    "shared/kinds/store/trace/raft-names.ts",
    "shared/node",
    "shared/trace",
    "shared/kinds/store/ring",
    "shared/kinds/store/raft",
    "shared/kinds/store/replication",
    "shared/kinds/store/tables",
  ],
  "shared/kinds/store/cluster-snapshots": [
    "shared/node",
    "shared/kinds/store/ring",
    "shared/kinds/store/replication",
    "shared/kinds/store/tables",
    "shared/kinds/store/strong",
    "shared/kinds/store/trace/names.ts",
  ],
  "shared/kinds/store/replica": [
    "shared/node",
    "shared/trace",
    "shared/kinds/store/broadcast",
    "shared/kinds/store/cluster-snapshots",
    "shared/kinds/store/membership",
    "shared/kinds/store/replication",
    "shared/kinds/store/ring",
    "shared/kinds/store/strong",
    "shared/kinds/store/tables",
  ],
};

/** The way from events to a picture. No line of the list above can let one of these import a later one. */
const layers = ["shared/trace", "shared/checks", "shared/workloads", "shared/explain", "shared/pictures"];

/** Packages that only one folder may name. */
const onlyIn: Record<string, RegExp> = {
  electron: /^main\/electron\//,
  "better-sqlite3": /^main\/(storage|sessions|lab|kinds\/store\/storage)\//,
  react: /^renderer\//,
};

const isIn = (path: string, place: string) => path === place || path.startsWith(`${place}/`);

const layerOf = (path: string) => layers.findIndex((layer) => isIn(path, layer));

/** The kind whose folder has this path, if any. */
const kindOf = (path: string): string | undefined => /^\w+\/kinds\/([^/]+)\//.exec(path)?.[1];
/** Two entries of the package list what a kind offers to other programs. */
const packageIndexes = new Set(["main/client/main.ts", "main/library/log.ts"]);
/** The files beside the kinds' folders choose among the kinds. */
const isIndex = (path: string): boolean => /^\w+\/kinds\/[^/]+$/.test(path) || packageIndexes.has(path);

const folderOf = (file: string): string | undefined =>
  Object.keys(allowed)
    .filter((folder) => isIn(file, folder))
    .sort((a, b) => b.length - a.length)[0];

const importPattern = /(?:\bfrom\s*|\bimport\s*\(?\s*)["']([^"']+)["']/g;

const files = globSync(["shared/**/*.ts", "main/**/*.{ts,mjs}", "renderer/**/*.{ts,tsx}"], { cwd: root }).map(
  (file) => file.replaceAll("\\", "/"),
);

const sources = new Map(files.map((file) => [file, readFileSync(join(root, file), "utf8")]));

/** `target` is a path from the root, or the name of a package. */
const imports = files.flatMap((file) =>
  [...sources.get(file)!.matchAll(importPattern)].map(([, name]) => {
    const isPackage = !name!.startsWith(".");
    const path = relative(root, resolve(root, dirname(file), name!)).replaceAll("\\", "/");
    return { file, isPackage, target: isPackage ? name! : path };
  }),
);

const listed = (found: typeof imports) => found.map(({ file, target }) => `${file} imports ${target}`);

describe("imports", () => {
  it("every file lies in a known folder", () => {
    expect(files.filter((file) => folderOf(file) === undefined)).toEqual([]);
  });

  it("a folder imports only the folders that it may", () => {
    const wrong = imports.filter(({ file, isPackage, target }) => {
      const folder = folderOf(file);
      if (isPackage || folder === undefined) return false;
      // These have a rule of their own, below.
      if (kindOf(target) !== undefined && !/^\w+\/kinds\//.test(file)) return false;
      return ![folder, ...basics, ...allowed[folder]!].some((other) => isIn(target, other));
    });
    expect(listed(wrong)).toEqual([]);
  });

  it("a layer imports no later one", () => {
    const wrong = imports.filter(({ file, target }) => layerOf(file) >= 0 && layerOf(target) > layerOf(file));
    expect(listed(wrong)).toEqual([]);
  });

  it("some packages belong to one folder, and shared/ runs anywhere", () => {
    const wrong = imports.filter(
      ({ file, target }) =>
        (file.startsWith("shared/") && target.startsWith("node:")) ||
        Object.entries(onlyIn).some(([name, where]) => isIn(target, name) && !where.test(file)),
    );
    expect(listed(wrong)).toEqual([]);
  });

  it("there is no circle, not even of types", () => {
    const targetsOf = Map.groupBy(imports, ({ file }) => file);
    const done = new Set<string>();
    const circles: string[] = [];
    const visit = (file: string, path: readonly string[]): void => {
      if (path.includes(file)) circles.push([...path.slice(path.indexOf(file)), file].join(" → "));
      if (path.includes(file) || done.has(file)) return;
      for (const { target } of targetsOf.get(file) ?? []) visit(target, [...path, file]);
      done.add(file);
    };
    for (const file of files) visit(file, []);
    expect(circles).toEqual([]);
  });

  it("only an index imports a kind", () => {
    const reaching = imports.filter(
      ({ file, target }) => kindOf(target) !== undefined && kindOf(target) !== kindOf(file) && !isIndex(file),
    );
    expect(reaching.map(({ file, target }) => `${file} → ${target}`)).toEqual([]);
  });
});

describe("names", () => {
  it.each(["History", "Fault", "Evidence", "Mark", "Cut"])("%s is declared once", (name) => {
    const declaration = new RegExp(
      String.raw`\b(interface|type|class|function|const) ${name}\b(?!,| \}| as )`,
    );
    // The package's declaration files are generated from the source.
    const declaring = files.filter((file) => !file.endsWith(".d.ts") && declaration.test(sources.get(file)!));
    expect(declaring, declaring.join(", ")).toHaveLength(1);
  });

  it("general drawing code names no message of the store", () => {
    const messages = Object.keys({ ...storeMessages, ...raftMessages });
    const naming = new RegExp(String.raw`\b(${messages.join("|")})\b`, "g");
    const drawing = /^(shared\/(pictures|formats\/export)|renderer\/(timeline|slides|cluster|report))\//;
    // It draws nothing: it records a sketch as a session of the store.
    const exception = "shared/pictures/sketch/events.ts";
    const found = files
      .filter((file) => drawing.test(file) && file !== exception)
      .flatMap((file) => {
        const code = sources.get(file)!.replaceAll(/^\s*(\/\/|\/?\*).*/gm, "");
        return (code.match(naming) ?? []).map((name) => `${file} names ${name}`);
      });
    expect(found).toEqual([]);
  });
});
