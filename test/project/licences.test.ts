/** Each part of the build carries the licence texts of what it contains. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { additions } from "../../main/licences/additions.ts";
import {
  bundledFiles,
  listIn,
  ownTextsOf,
  packagesOf,
  read,
  root,
  unnamedHolders,
  withoutText,
  wordsOf,
} from "../main/licences/contents.ts";

const built = (part: string): string => join(root, "dist", part);
const texts = join(root, "main", "licences", "texts");

/** The packages whose files are copied, or whose helpers the bundler writes. No comment or source map names them. */
const notBundled = {
  main: ["better-sqlite3", "@resvg/resvg-wasm", "rolldown"],
  renderer: ["@fontsource-variable/inter", "@fontsource-variable/jetbrains-mono", "rolldown"],
  manual: ["@fontsource-variable/inter", "@fontsource-variable/jetbrains-mono"],
  client: ["rolldown"],
};

it.each(Object.entries(notBundled))("dist/%s has the texts of its packages", (part, others) => {
  const [files, list] = [bundledFiles(built(part)), listIn(built(part))];
  expect(packagesOf(files)).toContain("zod");
  expect(withoutText(list, [...packagesOf(files), ...others])).toEqual([]);
  expect(unnamedHolders(list, files)).toEqual([]);
});

it("dist/preload contains no package", () => {
  expect(bundledFiles(built("preload"))).toEqual([]);
});

it.each(["main", "renderer"])("dist/%s has the licence of the fonts of slides", (part) => {
  expect(listIn(built(part))).toContain(read(root, "shared/pictures/handouts/fonts/OFL.txt").trim());
});

it("the list names the source of this version of resvg, and each crate that its binary names", () => {
  const list = listIn(built("main"));
  const [, version] = /^@resvg\/resvg-wasm (\S+)/m.exec(list)!;
  const binary = readFileSync(join(built("main"), "resvg.wasm"), "latin1");
  const [, commit] = /checkouts\/resvg-\w+\/(\w+)/.exec(binary)!;
  expect(list).toContain(`/resvg-js/tree/v${version}\n`);
  expect(list).toContain(`/resvg/tree/${commit}`);
  const crates = new Set(
    [...binary.matchAll(/registry\/src\/[^/]+\/([\w-]+?)-\d+\./g)].map(([, name]) => name),
  );
  expect(crates).toContain("tiny-skia");
  expect([...crates].filter((name) => !list.includes(`the crate ${name}\n`))).toEqual([]);
});

describe("the check of a list", () => {
  it.each([
    ["a shortened text", "zod", "Colin McDonnell"],
    ["a text without its package", "zod", "\nzod "],
    ["the name of a licence without its text", "@resvg/resvg-wasm", "Covered Software"],
    ["one of two licences", "@bufbuild/protobuf", "In @bufbuild/protobuf"],
  ])("finds %s", (_, name, removed) => {
    expect(withoutText(listIn(built("main")).replaceAll(removed, "\n"), [name])).toEqual([name]);
  });

  it("finds a file that a package has taken from elsewhere", () => {
    const list = listIn(built("main")).replaceAll("Google", "");
    expect(unnamedHolders(list, ["brotli/dec/decode.js"])).toEqual(["Google Inc. All Rights Reserved"]);
  });
});

function isInPackage(name: string, line: string): boolean {
  const cwd = join(root, "node_modules", name);
  return globSync(["README.md", "**/*.js"], { cwd }).some((file) => read(cwd, file).includes(line));
}

describe("what the repository adds", () => {
  const entries = Object.entries(additions);

  it("is for packages that a build contains", () => {
    const lists = ["main", "renderer"].map((part) => `\n${listIn(built(part))}`).join("");
    expect(Object.keys(additions).filter((name) => !lists.includes(`\n${name} `))).toEqual([]);
  });

  it("has no licence for a package that ships its own", () => {
    const needless = entries.filter(([name, { file }]) => file !== undefined && ownTextsOf(name).length > 0);
    expect(needless).toEqual([]);
  });

  it("has only copyright lines that the packages have", () => {
    const invented = entries.flatMap(([name, addition]) =>
      [addition, ...(addition.parts ?? [])].filter(
        ({ copyright }) => copyright && !isInPackage(name, copyright),
      ),
    );
    expect(invented).toEqual([]);
  });

  it("has only texts that a build carries, and says where each came from", () => {
    const files = globSync("**/*.txt", { cwd: texts }).map((file) => file.replaceAll("\\", "/"));
    const sections = ["main", "renderer"].flatMap((part) => listIn(built(part)).split(/^-{80}$/m));
    const carried = new Set(sections.map((section) => wordsOf(section.trim().replace(/^[^]*?\n\n/, ""))));
    expect(files.filter((file) => !carried.has(wordsOf(read(texts, file))))).toEqual([]);
    const rows = read(texts, "README.md").match(/^\| `[^|]+/gm)!;
    const recorded = rows.flatMap((row) => row.match(/[\w./-]+\.txt/g) ?? []);
    expect(recorded.sort()).toEqual(files.sort());
  });
});
