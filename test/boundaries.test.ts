/** Imports point downwards only. The allow-list below is the architecture; a new arrow is a decision to make here. */
import { globSync, readFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { describe, expect, it } from "vitest";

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
  "shared/text",
  "shared/guard",
  "shared/clock",
];

/** Which folder may import from which others, besides itself and the basics. A folder not listed is a mistake. */
const allowed: Record<string, readonly string[]> = {
  ...Object.fromEntries(basics.map((part) => [part, []])),
  // What every kind of node has in common.
  "shared/node": ["shared/trace"],
  "shared/kinds/algorithm": ["shared/node", "shared/trace", "assets/algorithms"],
  "shared/workloads": ["shared/trace", "shared/checks"],
  "shared/kinds/program": ["shared/trace", "shared/checks", "shared/workloads"],
  "shared/kinds/system": ["shared/trace", "shared/checks", "shared/contract/errors.ts"],
  "shared/kinds/cores.ts": ["shared/node", "shared/kinds/algorithm", "shared/kinds/store"],
  // The store.
  "shared/kinds/store/ring": [],
  "shared/kinds/store/merkle": [],
  "shared/kinds/store/raft": [],
  "shared/kinds/store/broadcast": [],
  "shared/kinds/store/tables": ["shared/node"],
  "shared/kinds/store/membership": ["shared/node", "shared/trace"],
  "shared/kinds/store/replication": [
    "shared/trace/traced-value.ts",
    "shared/node",
    "shared/kinds/store/ring",
    "shared/kinds/store/merkle",
    "shared/kinds/store/membership",
  ],
  "shared/kinds/store/strong": [
    "shared/node",
    "shared/trace",
    "shared/kinds/store/ring",
    "shared/kinds/store/raft",
    "shared/kinds/store/replication",
    "shared/kinds/store/tables",
  ],
  "shared/kinds/store/cluster-snapshots": [
    "shared/node",
    "shared/trace",
    "shared/kinds/store/ring",
    "shared/kinds/store/replication",
    "shared/kinds/store/tables",
    "shared/kinds/store/strong",
  ],
  "shared/kinds/store/replica": ["shared/node", "shared/trace", "shared/kinds/store"],
  // The lab.
  "shared/trace": ["shared/kinds/algorithm/types.ts", "shared/node/features.ts", "shared/node/types.ts"],
  "shared/trace/causes": ["shared/trace", "shared/checks"],
  "shared/kinds/store/trace": ["shared/trace", "shared/kinds/store"],
  "shared/checks": ["shared/trace"],
  "shared/scenario": [
    "shared/node",
    "shared/kinds/algorithm",
    "shared/kinds/program",
    "shared/kinds/system",
    "shared/kinds/cores.ts",
    "shared/trace",
    "shared/checks",
    "shared/workloads",
  ],
  "shared/kinds/store/scenario": [
    "shared/workloads",
    "shared/node",
    "shared/kinds/store",
    "shared/trace",
    "shared/checks",
    "shared/scenario",
  ],
  "shared/scenario/from-session": [
    "shared/kinds/system/kind.ts",
    "shared/kinds/algorithm",
    "shared/kinds/algorithm/lab/settings.ts",
    "shared/trace",
    "shared/scenario",
    "shared/simulation",
    "shared/contract",
  ],
  "shared/simulation": [
    "shared/kinds/algorithm",
    "shared/node",
    "shared/kinds/cores.ts",
    "shared/trace",
    "shared/checks",
    "shared/scenario",
    "shared/contract",
    "shared/lab/network",
  ],
  "shared/kinds/store/simulation": [
    "shared/node",
    "shared/kinds/store",
    "shared/trace",
    "shared/scenario",
    "shared/simulation",
  ],
  "shared/contract": [
    "shared/node",
    "shared/kinds/algorithm",
    "shared/kinds/system",
    "shared/trace",
    "shared/scenario",
  ],
  "shared/lab": [
    "shared/kinds/system",
    "shared/kinds/program",
    "shared/node",
    "shared/kinds/algorithm",
    "shared/kinds/cores.ts",
    "shared/trace",
    "shared/scenario",
    "shared/contract",
  ],
  "shared/kinds/algorithm/lab": [
    "shared/kinds/algorithm",
    "shared/node",
    "shared/trace",
    "shared/scenario",
    "shared/simulation",
    "shared/contract",
  ],
  "shared/kinds/store/lab": [
    "shared/node",
    "shared/kinds/store",
    "shared/trace",
    "shared/contract",
    "shared/lab",
  ],
  "shared/lab/simulated": [
    "shared/kinds/system/kind.ts",
    "shared/kinds/program/settings.ts",
    "shared/kinds/algorithm",
    "shared/node",
    "shared/kinds/cores.ts",
    "shared/trace",
    "shared/scenario",
    "shared/simulation",
    "shared/contract",
    "shared/lab",
  ],
  "shared/kinds/store/lab/simulated": [
    "shared/node",
    "shared/kinds/cores.ts",
    "shared/kinds/store",
    "shared/trace",
    "shared/scenario",
    "shared/simulation",
    "shared/contract",
    "shared/lab",
  ],
  "shared/pictures/story": ["shared/trace"],
  "shared/pictures/sketch": ["shared/trace", "shared/contract"],
  "shared/kinds/store/slides": ["shared/kinds/store", "shared/trace", "shared/scenario", "shared/pictures"],
  "shared/pictures/slides": [
    "shared/trace",
    "shared/scenario",
    "shared/simulation",
    "shared/contract",
    "shared/kinds/system/kind.ts",
    "shared/pictures/story",
    "shared/pictures/sketch",
  ],
  "shared/pictures/handouts": [
    "shared/trace",
    "shared/contract",
    "shared/pictures/story",
    "shared/pictures/slides",
    "shared/formats/export",
  ],
  "shared/formats/export": [
    "shared/trace",
    "shared/checks",
    "shared/scenario",
    "shared/contract",
    "shared/pictures/story",
    "shared/pictures/sketch",
    "shared/pictures/slides/wrap.ts",
  ],
  "shared/formats/import": [
    "shared/trace",
    "shared/scenario/recognise.ts",
    "shared/contract",
    "shared/pictures/sketch",
    "shared/formats/export",
    "shared/formats/html-page",
  ],
  "shared/formats/recorded-lesson": [
    "shared/trace",
    "shared/scenario",
    "shared/contract",
    "shared/formats/html-page",
    "shared/formats/import/session.ts",
  ],
  "shared/formats/html-page": ["shared/trace", "shared/contract"],
  "main/time.ts": [],
  "main/files": ["shared"],
  "main/terminal": ["shared"],
  "main/http": ["main/files"],
  "main/plug-ins": ["shared/node", "shared/kinds/store/tables", "main/files"],
  "main/storage": [
    "shared/node",
    "shared/kinds/store",
    "shared/trace",
    "shared/contract",
    "main/files",
    "main/plug-ins",
  ],
  "main/worker": [
    "shared/kinds/algorithm",
    "shared/kinds/algorithm/lab/settings.ts",
    "main/kinds/algorithm/read.ts",
    "shared/node",
    "shared/kinds/cores.ts",
    "shared/kinds/store",
    "shared/trace",
    "shared/contract",
    "shared/checks/describe.ts",
    "shared/lab/network",
    "shared/lab/pacer.ts",
    "shared/kinds/store/lab/settings.ts",
    "shared/scenario/schema/actions.ts",
    "package.json",
    "main/time.ts",
    "main/files",
    "main/terminal",
    "main/http",
    "main/plug-ins",
    "main/storage",
  ],
  "main/sessions": ["shared", "main/time.ts", "main/files", "main/storage"],
  "main/lab": [
    "main/kinds/algorithm",
    "shared",
    "main/sessions",
    "main/time.ts",
    "main/files",
    "main/storage",
    "main/http",
    "main/terminal/environment.ts",
    "main/terminal/notices.ts",
    "main/plug-ins/hung-module.ts",
    "main/plug-ins/plug-in.ts",
    "main/worker/control.ts",
    "main/worker/labs/protocol.ts",
    "main/worker/labs/terms.ts",
    "main/worker/peers/frames.ts",
  ],
  "main/transfer": ["shared", "main/sessions", "main/files", "main/lab"],
  "main/kinds/algorithm": ["shared", "main/files", "main/scenario/native-hasher.ts"],
  "main/scenario": [
    "main/time.ts",
    "main/kinds/algorithm",
    "shared",
    "main/sessions",
    "main/files",
    "main/storage",
    "main/lab",
    "main/transfer",
  ],
  "main/hunt": [
    "main/kinds/algorithm",
    "shared",
    "main/files",
    "main/plug-ins",
    "main/storage",
    "main/lab",
    "main/scenario",
  ],
  "main/speed": [
    "shared",
    "main/files",
    "main/lab",
    "main/terminal/environment.ts",
    "main/terminal/notices.ts",
  ],
  "main/studio": [
    "main/kinds/algorithm",
    "shared",
    "main/speed",
    "main/files",
    "main/lab",
    "main/scenario",
    "main/hunt",
  ],
  "main/site": ["shared", "main/studio", "package.json"],
  "main/web": ["shared", "main/files", "main/http", "main/lab"],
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
  ],
  "main/client": ["shared", "main/kinds/backends.ts", "main/lab/data-dir.ts", "main/web"],
  "main/library": ["shared", "main/files", "main/storage", "main/cli/storage"],
  "main/cli": [
    "main/kinds/algorithm",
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
    "main/speed",
    "main/studio",
    "main/transfer",
    "main/web",
    "main/electron/flag-names.ts",
    "main/electron/locate.ts",
    "package.json",
  ],
  "main/start.mjs": ["main/end-with-npm.mjs", "main/node.mjs", "main/build.mjs", "main/newer-node"],
  "main/build.mjs": [],
  "main/prepare.mjs": [],
  "main/end-with-npm.mjs": [],
  "main/node.mjs": ["main/end-with-npm.mjs", "main/newer-node"],
  "main/newer-node": [],
  // The window's floors: shell → views → actions → base. A view may use another one, never both ways.
  "renderer/base": ["shared"],
  "renderer/actions": ["shared", "renderer/base"],
  "renderer/cluster": ["shared", "renderer/base", "renderer/actions"],
  "renderer/controls": [
    "shared",
    "renderer/base",
    "renderer/actions",
    "renderer/cluster",
    "renderer/data",
    "renderer/hosting",
    "renderer/kinds/program",
    "renderer/kinds/system",
  ],
  "renderer/data": ["shared", "renderer/base", "renderer/actions"],
  "renderer/kinds/store/key": [
    "shared",
    "renderer/base",
    "renderer/actions",
    "renderer/causes",
    "renderer/data",
  ],
  "renderer/lessons": ["shared", "renderer/base", "renderer/actions"],
  "renderer/kinds/store/merkle": ["shared", "renderer/base", "renderer/actions"],
  "renderer/kinds/store/raft": ["shared", "renderer/base", "renderer/actions"],
  "renderer/kinds/store/speed": ["shared", "renderer/base", "renderer/scenarios"],
  "renderer/kinds/store/ring": ["shared", "renderer/base", "renderer/actions", "renderer/cluster"],
  "renderer/scenarios": [
    "shared",
    "renderer/base",
    "renderer/actions",
    "renderer/session",
    "renderer/causes",
  ],
  "renderer/slides": ["shared", "renderer/base", "renderer/scenarios", "renderer/timeline"],
  "renderer/session": ["shared", "renderer/base", "renderer/actions"],
  "renderer/kinds/algorithm/states": ["shared", "renderer/base", "renderer/actions"],
  "renderer/hosting": ["shared", "renderer/base", "renderer/actions"],
  "renderer/kinds/program": [
    "shared",
    "renderer/base",
    "renderer/actions",
    "renderer/hosting",
    "renderer/kinds/algorithm/states",
  ],
  "renderer/kinds/system": [
    "shared",
    "renderer/base",
    "renderer/actions",
    "renderer/cluster",
    "renderer/hosting",
  ],
  "renderer/storage": ["shared", "renderer/base", "renderer/actions"],
  "renderer/timeline": ["shared", "renderer/base", "renderer/actions", "renderer/causes"],
  "renderer/inspector": [
    "shared",
    "renderer/base",
    "renderer/actions",
    "renderer/causes",
    "renderer/cluster",
    "renderer/data",
    "renderer/hosting",
    "renderer/kinds/program",
    "renderer/kinds/system",
    "renderer/kinds/algorithm/states",
    "renderer/timeline",
  ],
  "renderer/causes": ["shared", "renderer/base"],
  "renderer/catalogue": [
    "shared",
    "renderer/base",
    "renderer/scenarios",
    "renderer/slides",
    "renderer/timeline",
  ],
  "renderer/compare": ["shared", "renderer/base", "renderer/timeline", "renderer/scenarios"],
  "renderer/kinds/store/snapshots": ["shared", "renderer/base"],
  "renderer/editor": [],
  "renderer/kinds/algorithm/place": [
    "shared",
    "renderer/base",
    "renderer/actions",
    "renderer/editor",
    "renderer/scenarios",
    "renderer/kinds/algorithm/states",
    "renderer/timeline",
    "renderer/transfer",
  ],
  "renderer/sketch": [
    "assets/sketches",
    "shared",
    "renderer/base",
    "renderer/editor",
    "renderer/slides",
    "renderer/timeline",
    "renderer/transfer",
  ],
  "renderer/sql": ["shared", "renderer/base"],
  "renderer/transfer": [
    "shared",
    "renderer/base",
    "renderer/causes",
    "renderer/scenarios",
    "renderer/slides",
    "renderer/timeline",
  ],
  "renderer/page": ["shared", "renderer/base", "renderer/slides", "renderer/transfer"],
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
  "renderer/entry.site.tsx": ["renderer/base", "renderer/site", "renderer/shell"],
  "renderer/entry.web.tsx": ["renderer/base", "renderer/shell", "renderer/transfer"],
  "renderer/entry.electron.tsx": ["renderer/base", "renderer/shell", "renderer/transfer"],
};

/** Packages that only one folder may name. */
const onlyIn: Record<string, RegExp> = {
  electron: /^main\/electron\//,
  "better-sqlite3": /^main\/(storage|sessions|lab)\//,
  react: /^renderer\//,
};

/**
 * The only places outside the store that may import it. All other code knows a node by `shared/node`, so it works for
 * every kind of node.
 */
const storeImporters = [
  "shared/kinds/cores.ts",
  "shared/kinds/store/trace",
  "shared/kinds/store/scenario",
  "shared/kinds/store/slides",
  "shared/kinds/store/lab",
  "shared/kinds/store/simulation",
  "main/kinds/store/storage",
  "main/kinds/store/worker",
  "main/kinds/store/lab",
  "main/kinds/store/cli",
  "main/library/log.ts",
  "main/kinds/store/library",
  "main/plug-ins/modules.ts",
  "renderer/kinds/store/ring",
  "renderer/kinds/store/new-cluster",
];

const storeViews = ["key", "merkle", "raft", "ring", "snapshots"].map((name) => `renderer/${name}`);

/**
 * The only places in the session model, the story and the window that may import what a `store` folder knows about the
 * store's events. All other code asks `shared/trace/kinds` or the extensions that `renderer/kinds/index.ts` registers,
 * and gets an answer for every kind of node.
 */
const storeEventReaders = [
  "shared/trace/kinds",
  "shared/pictures/story/story.ts",
  "renderer/kinds/index.ts",
  ...storeViews,
];

const isIn = (path: string, place: string) => path === place || path.startsWith(`${place}/`);
const isView = (path: string) => storeViews.some((view) => isIn(path, view));

const folderOf = (file: string): string | undefined =>
  Object.keys(allowed)
    .filter((folder) => isIn(file, folder))
    .sort((a, b) => b.length - a.length)[0];

const importPattern = /(?:\bfrom\s*|\bimport\s*\(?\s*)["']([^"']+)["']/g;

const files = globSync(["shared/**/*.ts", "main/**/*.{ts,mjs}", "renderer/**/*.{ts,tsx}"], { cwd: root }).map(
  (file) => file.replaceAll("\\", "/"),
);

/** `target` is a path from the root, or the name of a package. */
const imports = files.flatMap((file) =>
  [...readFileSync(join(root, file), "utf8").matchAll(importPattern)].map(([, name]) => {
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
      return ![folder, ...basics, ...allowed[folder]!].some((other) => isIn(target, other));
    });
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

  it("only a few places of the window read the store's events", () => {
    const wrong = imports.filter(
      ({ file, target }) =>
        ["shared/trace", "shared/pictures/story", "renderer"].some((area) => isIn(file, area)) &&
        target.includes("/store/") &&
        !file.includes("/store/") &&
        !storeEventReaders.some((place) => isIn(file, place)),
    );
    expect(listed(wrong)).toEqual([]);
  });

  it("the window reaches the store's views in one place", () => {
    const reaching = imports.filter(({ file, target }) => isView(target) && !isView(file));
    expect([...new Set(reaching.map(({ file }) => file))]).toEqual(["renderer/kinds/index.ts"]);
  });

  it("the code for Node.js reaches the store's parts only in the places that choose them", () => {
    const places = [
      "worker/kinds.ts",
      "lab/backends.ts",
      "cli/program.ts",
      "studio/speeds.ts",
      "library/log.ts",
      "plug-ins/modules.ts",
    ];
    const wrong = imports.filter(
      ({ file, target }) =>
        isIn(file, "main") &&
        target.includes("/store/") &&
        !file.includes("/store/") &&
        !places.some((place) => file === `main/${place}`),
    );
    expect(listed(wrong)).toEqual([]);
  });

  it("only a few places import the store", () => {
    const places = ["shared/kinds/store", ...storeImporters];
    const wrong = imports.filter(
      ({ file, target }) => isIn(target, "shared/kinds/store") && !places.some((place) => isIn(file, place)),
    );
    expect(listed(wrong)).toEqual([]);
  });

  it.each([
    ["shared/scenario", "kinds.ts"],
    ["shared/pictures/slides", "figures.ts"],
  ])("%s reaches its folder of the store only in %s", (area, place) => {
    const own = `${area}/store`;
    const reaching = imports.filter(
      ({ file, target }) => isIn(file, area) && !isIn(file, own) && isIn(target, own),
    );
    expect([...new Set(reaching.map(({ file }) => file))]).toEqual([`${area}/${place}`]);
  });
});
