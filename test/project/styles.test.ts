/** A class that its style sheet does not have styles nothing, and nobody notices: the name is only a text. */
import { globSync, readFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { expect, it } from "vitest";

const root = join(import.meta.dirname, "..", "..");
const parts = globSync("renderer/**/*.tsx", { cwd: root });

it.each(parts)("%s names classes that its style sheets have", (part) => {
  const source = readFileSync(join(root, part), "utf8");
  const missing: string[] = [];
  for (const [, name, sheet] of source.matchAll(/import (\w+) from "([^"]+\.module\.css)"/g)) {
    const css = readFileSync(resolve(root, dirname(part), sheet!), "utf8");
    const classes = new Set([...css.matchAll(/\.([A-Za-z][\w-]*)/g)].map(([, found]) => found!));
    for (const [, used] of source.matchAll(new RegExp(`\\b${name}\\["([^"]+)"\\]`, "g")))
      if (!classes.has(used!)) missing.push(`${name}["${used}"] of ${sheet}`);
  }
  expect(missing).toEqual([]);
});

// Chromium keeps one list of what all `:has()` rules may affect. With `*` in it, each new element restyles the page.
it("has no rule for all elements below a :has()", () => {
  const sheets = globSync("renderer/**/*.css", { cwd: root });
  const isSlow = (sheet: string) => /:has\(.*\)[^,{]* \*/.test(readFileSync(join(root, sheet), "utf8"));
  expect(sheets.filter(isSlow)).toEqual([]);
});
