/** The page beside this file says which scenarios stand behind which promise: it must speak of what is there. */
import { existsSync, globSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { expect, it } from "vitest";
import { textOfFile } from "../docs/guides/guide.ts";
import { pagesOfManual } from "../docs/shell-blocks.ts";

const folder = import.meta.dirname;
const root = join(folder, "../..");
const page = readFileSync(join(folder, "README.md"), "utf8");

const promises = page
  .split(/^## /m)
  .slice(1)
  .flatMap((chapter) => {
    const [, document] = /^\[.+?\]\(\.\.\/\.\.\/(.+?)\)/.exec(chapter)!;
    return [...chapter.matchAll(/^\| ([a-z-]+) \| .+? \| (`.+`) \|$/gm)].map(([, id, files]) => ({
      id: id!,
      document: document!,
      files: [...files!.matchAll(/`(.+?)`/g)].map(([, file]) => file!),
    }));
  });

const markedIds = (document: string): string[] =>
  [...textOfFile(document).matchAll(/<!-- promises: (.+?) -->/g)].flatMap(([, ids]) => ids!.split(" "));

const scenarios = globSync("scenarios/*/*.yaml", { cwd: folder }).map((path) => basename(path));
const exists = (file: string) =>
  file.includes("/") ? existsSync(join(root, file)) : scenarios.includes(file);

it("the manual marks each promise once, and no other", () => {
  const marked = pagesOfManual().flatMap((document) => markedIds(document).map((id) => `${document}: ${id}`));
  expect(marked.toSorted()).toEqual(promises.map(({ document, id }) => `${document}: ${id}`).toSorted());
  expect(new Set(promises.map(({ id }) => id)).size).toBe(promises.length);
});

it.each(promises)("the tests of $id exist", ({ files }) => {
  expect(files.filter((file) => !exists(file))).toEqual([]);
});

it("each scenario stands behind a promise", () => {
  const named = new Set(promises.flatMap(({ files }) => files));
  expect(scenarios.filter((file) => !named.has(file))).toEqual([]);
  expect(new Set(scenarios).size, "two folders have a scenario of the same name").toBe(scenarios.length);
});
