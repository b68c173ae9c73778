/**
 * The step of the build that renders the manual into renderer/manual/index.html, and writes its pictures and the list
 * that the window searches.
 *
 * It is one page, whose style shows only the chapter that the address names. So its links never load another document,
 * which the desktop host would refuse, and Back is the browser's own.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Plugin } from "vite";
import { type ManualSection, sectionsModule } from "../../shared/contract/manual.ts";
import { markupOf } from "../../shared/text/escape.ts";
import { type Chapter, chapterOf } from "./chapter.ts";

const first = "README.md";
const index = "docs/README.md";

/** The README, the index, and all files that their links lead to, in the order of the index. */
function chaptersIn(root: string): Map<string, Chapter> {
  const chapters = new Map<string, Chapter>();
  const files = new Set([index, first]);
  for (const file of files) {
    const chapter = chapterOf(root, file);
    chapters.set(file, chapter);
    for (const link of chapter.links) files.add(link.file);
  }
  return new Map([[first, chapters.get(first)!], ...chapters]);
}

const linkTo = (id: string, text: string): string => `<a href="#${id}">${markupOf(text)}</a>`;

function entryOf({ id, title, sections }: Chapter): string {
  const inner = sections
    .filter(({ depth }) => depth === 2)
    .map((section) => `<li>${linkTo(section.id, section.heading)}</li>`);
  return `<li>${linkTo(id, title)}${inner.length === 0 ? "" : `<ul>${inner.join("")}</ul>`}</li>`;
}

/** The table of contents has the groups of the index. */
function contentsOf(chapters: ReadonlyMap<string, Chapter>): string {
  const { links } = chapters.get(index)!;
  const groupOf = (file: string) => links.find((link) => link.file === file)?.under ?? "";
  return [...Map.groupBy(chapters, ([file]) => groupOf(file))]
    .map(([group, members]) => {
      const entries = members.map(([, chapter]) => entryOf(chapter));
      return `${group === "" ? "" : `<p>${markupOf(group)}</p>`}<ul>${entries.join("")}</ul>`;
    })
    .join("");
}

/** The index would match every search a second time, so its lines are searched as parts of the chapters they describe. */
function sectionsOf(chapters: ReadonlyMap<string, Chapter>): ManualSection[] {
  const { links } = chapters.get(index)!;
  return [...chapters]
    .filter(([file]) => file !== index)
    .flatMap(([file, { title, sections }]) =>
      sections.map(({ id, depth, heading, text }) => ({
        id,
        heading,
        chapter: depth === 1 ? "" : title,
        summary: (depth === 1 ? links.find((link) => link.file === file)?.item : undefined) ?? "",
        text: text.replaceAll(/\s+/g, " ").trim(),
      })),
    );
}

/** `root` is the folder of the checkout. */
export function manual(root: string): Plugin {
  let chapters: ReadonlyMap<string, Chapter>;
  return {
    name: "manual",
    buildStart() {
      chapters = chaptersIn(root);
      for (const fileName of new Set(chapters.values().flatMap(({ pictures }) => pictures)))
        this.emitFile({ type: "asset", fileName, source: readFileSync(join(root, fileName)) });
      const source = `export default ${JSON.stringify(sectionsOf(chapters))};\n`;
      this.emitFile({ type: "asset", fileName: sectionsModule, source });
    },
    transformIndexHtml(page) {
      const articles = [...chapters.values()].map(
        ({ id, html }) => `<article id="${id}" tabindex="-1">${html}</article>`,
      );
      return page
        .replace("<!-- contents -->", () => contentsOf(chapters))
        .replace("<!-- chapters -->", () => articles.join("\n"));
    },
  };
}
