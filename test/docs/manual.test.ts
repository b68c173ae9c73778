/** The manual as a whole: its index, links, pictures and the paths that it names. */
import { existsSync, globSync, readdirSync } from "node:fs";
import { join, posix, relative, resolve } from "node:path";
import { Marked, type Token } from "marked";
import { describe, expect, it } from "vitest";
import { scenes } from "../look/manual/scenes.ts";
import { textOfFile } from "./guides/guide.ts";

const root = join(import.meta.dirname, "..", "..");
const filesLike = (...patterns: string[]): string[] =>
  globSync(patterns, { cwd: root }).map((path) => path.replaceAll("\\", "/"));
const pages = filesLike("*.md", "docs/**/*.md", "assets/scenarios/README.md", "test/promises/README.md");

const tokens = new Map(
  pages.map((page) => {
    const all: Token[] = [];
    const marked = new Marked();
    void marked.walkTokens(marked.lexer(textOfFile(page)), (token) => void all.push(token));
    return [page, all];
  }),
);

const valuesIn = (page: string, type: Token["type"], field: "href" | "text"): string[] =>
  (tokens.get(page) ?? []).flatMap((token) =>
    token.type === type ? [Reflect.get(token, field) as string] : [],
  );

/** Paths from the root, each with its anchor if it has one. */
const targetsIn = (page: string, type: "link" | "image"): string[] =>
  valuesIn(page, type, "href")
    .filter((href) => !href.startsWith("https://"))
    .map((href) => (href.startsWith("#") ? page + href : posix.join(posix.dirname(page), href)));

/** The anchors that GitHub gives to headings. */
const anchorsOf = (page: string): string[] =>
  valuesIn(page, "heading", "text").map((text) =>
    text
      .toLowerCase()
      .replaceAll(/[^\p{L}\d _-]/gu, "")
      .replaceAll(" ", "-"),
  );

function exists(target: string): boolean {
  const [path = "", anchor] = target.split("#");
  return existsSync(join(root, path)) && (anchor === undefined || anchorsOf(path).includes(anchor));
}

describe.each(pages)("%s", (page) => {
  it("has only links, pictures and paths that lead somewhere", () => {
    const paths = valuesIn(page, "codespan", "text").filter((code) =>
      /^(?:shared|main|renderer|test|assets|docs)\/[\w./-]+$/.test(code),
    );
    const named = [...targetsIn(page, "link"), ...targetsIn(page, "image"), ...paths];
    expect(named.filter((target) => !target.includes("VERSION") && !exists(target))).toEqual([]);
  });
});

const isDiagram = (token: Token): boolean => token.type === "code" && token.lang === "mermaid";

it("no page has a Mermaid diagram, which the Help would show as its source", () => {
  expect(pages.filter((page) => tokens.get(page)!.some(isDiagram))).toEqual([]);
});

it("the index has every page", () => {
  const listed = ["docs/README.md", ...targetsIn("docs/README.md", "link")];
  const unlisted = filesLike("docs/**/*.md").filter((page) => !listed.includes(page));
  expect(unlisted).toEqual([]);
});

it("each picture is on a page, and each screenshot is one that `npm run look` takes", () => {
  const shown = new Set(pages.flatMap((page) => targetsIn(page, "image")));
  expect(filesLike("docs/pictures/*").sort()).toEqual([...shown].sort());
  const taken = scenes.flatMap(({ pictures }) => pictures.map((name) => `docs/pictures/${name}.png`));
  expect(filesLike("docs/pictures/*.png").sort()).toEqual(taken.sort());
});

it("each folder of the source's three parts is described", () => {
  const named = ["ARCHITECTURE.md", "docs/design/lab.md"].flatMap((page) =>
    valuesIn(page, "codespan", "text"),
  );
  const folders = ["shared", "main", "renderer"].flatMap((top) =>
    readdirSync(join(root, top), { withFileTypes: true })
      .filter((entry) => entry.isDirectory())
      .map(({ name }) => `${top}/${name}`),
  );
  expect(folders.filter((folder) => !named.some((path) => `${path}/`.startsWith(`${folder}/`)))).toEqual([]);
});

/** The pages that a text names: as a path, or as the parts that `installedPath` joins. */
const pagesNamedIn = (text: string): string[] => [
  ...(text.match(/\bdocs\/[\w/-]+\.md(?:#[\w-]+)?/g) ?? []),
  ...[...text.matchAll(/installedPath\(\s*("docs"[^)]*\.md")/g)].map(([, parts]) =>
    (JSON.parse(`[${parts}]`) as string[]).join("/"),
  ),
];

it("each page that the source or an asset names exists", () => {
  const named = globSync("{shared,main,renderer,assets}/**/*", { cwd: root, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(root, resolve(root, entry.parentPath, entry.name)))
    .flatMap((file) => pagesNamedIn(textOfFile(file)).map((page) => ({ file, page })));
  // Only `installedPath` names this one.
  expect(named.map(({ page }) => page)).toContain("docs/tutorials/first-application.md");
  expect(named.filter(({ page }) => !exists(page))).toEqual([]);
});
