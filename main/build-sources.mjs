// The sources of a checkout, and which of them each part of the build depends on.
//
// The bundler reports the modules that a part has read (`listInputs` in vite.config.ts). A new module matters only when
// one of these imports it, which changes that one. So the list of the last build is enough to decide on the next.
import { readdirSync, readFileSync, statSync } from "node:fs";

const sourceNames = [
  "shared",
  "main",
  "renderer",
  "assets/algorithms",
  "assets/sketches",
  "vite.config.ts",
  "tsconfig.json",
  "package.json",
  "LICENSE",
  "docs",
  "README.md",
  "ARCHITECTURE.md",
  "CONTRIBUTING.md",
];

/** The settings of the build, on which every part depends. */
const settings = /^(vite\.config\.ts|package\.json|main\/build.*|main\/browsers\/.*|(.*\/)?tsconfig\.json)$/;

/** The texts of licences, and the code that lists them. Each part has a list of its own. */
const licences = /^(LICENSE|main\/licences\/.*|.*\/OFL\.txt)$/;

/** The window also reads files that are not modules, and finds the shipped algorithms by a pattern. */
const windowFolders = /^(renderer|assets\/algorithms)\//;

/** The manual is rendered from files that are not modules, by a step of the build. */
const manualFiles =
  /^(docs\/|main\/manual\/|[A-Z]+\.md$|shared\/(contract\/manual|text\/escape)\.ts$|renderer\/base\/icon\.svg$)/;

/** All files below `name` in `folder`, sorted by name. Over thousands of files, `join` would take longer than `stat`. */
export function filesIn(folder, name, found = []) {
  const path = `${folder}/${name}`;
  const info = statSync(path);
  if (!info.isDirectory()) found.push({ name, changedAt: info.mtimeMs });
  else for (const child of readdirSync(path).sort()) filesIn(folder, `${name}/${child}`, found);
  return found;
}

/** A fast check whether anything has changed: the number of files, and the time of the last change. */
export function glanceOf(root) {
  const files = sourceNames.flatMap((name) => filesIn(root, name));
  return { count: files.length, changedAt: Math.max(...files.map(({ changedAt }) => changedAt)), files };
}

/**
 * A certain check, which also works for a copy. Returns a function that gives the digest of a part with these inputs.
 * The files are read now, so an edit during a build leads to another one.
 */
export function digestsOf(root, files) {
  const { hash } = process.getBuiltinModule("node:crypto");
  const hashes = files.map(({ name }) => [name, hash("sha256", readFileSync(`${root}/${name}`))]);
  return (part, inputs) => {
    const read = new Set(inputs);
    const matters = ([name]) =>
      read.has(name) ||
      settings.test(name) ||
      licences.test(name) ||
      (part === "renderer" && windowFolders.test(name)) ||
      (part === "manual" && manualFiles.test(name));
    return hash("sha256", hashes.filter(matters).join("\n"));
  };
}
