/** The page beside this file says which scenarios stand behind which promise: it must speak of what is there. */
import { existsSync, globSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { describe, expect, it } from "vitest";

const folder = import.meta.dirname;
const root = join(folder, "../..");
const page = readFileSync(join(folder, "README.md"), "utf8");

/** Without marks and line ends, so that a sentence is found however it is set. */
const plain = (markdown: string) => markdown.replaceAll(/[*`]/g, "").replaceAll(/\s+/g, " ");

const chapters = page
  .split(/^## /m)
  .slice(1)
  .map((text) => {
    const [, name, link] = /^\[(.+?)\]\((.+?)\)/.exec(text)!;
    const rows = [...text.matchAll(/^\| (.+?) \| (`.+`) \|$/gm)].map(([, promise, files]) => ({
      promise: promise!,
      files: [...files!.matchAll(/`(.+?)`/g)].map(([, file]) => file!),
    }));
    return { name: name!, document: plain(readFileSync(join(folder, link!), "utf8")), rows };
  });

const scenarios = globSync("scenarios/*/*.yaml", { cwd: folder }).map((path) => basename(path));
const exists = (file: string) =>
  file.includes("/") ? existsSync(join(root, file)) : scenarios.includes(file);

describe.each(chapters)("$name", ({ document, rows }) => {
  it.each(rows)("promises: $promise", ({ promise, files }) => {
    expect(document).toContain(plain(promise));
    expect(files.filter((file) => !exists(file))).toEqual([]);
  });
});

it("each scenario stands behind a promise", () => {
  const named = new Set(chapters.flatMap(({ rows }) => rows.flatMap(({ files }) => files)));
  expect(scenarios.filter((file) => !named.has(file))).toEqual([]);
  expect(new Set(scenarios).size, "two folders have a scenario of the same name").toBe(scenarios.length);
});
