/** The built manual: its links, its pictures, and what a search finds in it. */
import { existsSync, globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { beforeAll, expect, it } from "vitest";
import { foundIn } from "../../../renderer/shell/search/passages.ts";
import { type ManualSection, sectionsModule } from "../../../shared/contract/manual.ts";

const root = join(import.meta.dirname, "..", "..", "..");
const built = join(root, "dist", "manual");

let html: string;
let sections: readonly ManualSection[];
beforeAll(async () => {
  html = readFileSync(join(built, "index.html"), "utf8");
  const module = (await import(pathToFileURL(join(built, sectionsModule)).href)) as {
    default: ManualSection[];
  };
  sections = module.default;
});

const idOf = (page: string) => page.slice(0, -".md".length).replaceAll("/", "-");

const valuesOf = (attribute: string, text = html): string[] =>
  [...text.matchAll(new RegExp(`<\\w[^<>]* ${attribute}="([^"]*)"`, "g"))].map(([, value]) => value!);

it("has a target for each link and each section, and each id once", () => {
  const ids = valuesOf("id");
  expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([]);
  const anchors = valuesOf("href").flatMap((href) => (href.startsWith("#") ? href.slice(1) : []));
  expect(anchors).toContain("docs-containers.install-on-kubernetes");
  expect([...anchors, ...sections.map(({ id }) => id)].filter((id) => !ids.includes(id))).toEqual([]);
});

it("has each file that it names, and opens the web only in another tab", () => {
  const files = [...valuesOf("src"), ...valuesOf("href")].filter((url) => !/^(#|data:|https:)/.test(url));
  expect(files).toContain("docs/pictures/window.png");
  expect(files.filter((file) => !existsSync(join(built, file)))).toEqual([]);
  expect(valuesOf("src").filter((url) => url.startsWith("https:"))).toEqual([]);
  expect(html.match(/<a href="https:[^>]*>/g)!.filter((link) => !link.includes('target="_blank"'))).toEqual(
    [],
  );
});

it("gives the path of a file that is not a page, instead of a dead link", () => {
  expect(html).toContain("(<code>test/promises/README.md</code>)");
});

it("shows each page once, with all its pictures and an entry in the contents", () => {
  const pages = globSync(["*.md", "docs/**/*.md"], { cwd: root }).map((page) => page.replaceAll("\\", "/"));
  const chapters = valuesOf("href", html.split("</nav>")[0]).filter((href) => /^#[^.]+$/.test(href));
  expect(chapters.toSorted()).toEqual(pages.map((page) => `#${idOf(page)}`).toSorted());
  for (const page of pages) {
    const article = html.split(`<article id="${idOf(page)}"`)[1]!.split("</article>")[0]!;
    const pictures = readFileSync(join(root, page), "utf8").match(/^!\[/gm);
    expect(article.match(/<img /g)?.length, page).toBe(pictures?.length);
  }
});

it.each([
  ["corrupt", "docs-recovery"],
  ["linearizable", "docs-histories"],
  ["last write", "docs-window.a-wrong-wall-clock"],
  ["backups", "docs-recovery"],
  ["TLS", "docs-security.tls"],
])("has a section for “%s” among the first three", (typed, id) => {
  const first = foundIn(sections, typed).slice(0, 3);
  expect(first.map((section) => section.id)).toContainEqual(expect.stringContaining(id));
});
