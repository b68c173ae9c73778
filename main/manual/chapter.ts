/** Renders one Markdown file as a chapter of the manual. All chapters share a page, so each id begins with its file. */
import { existsSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { Marked, type Token, type Tokens } from "marked";
import { markupOf } from "../../shared/text/escape.ts";

interface Section {
  readonly id: string;
  readonly depth: number;
  readonly heading: string;
  /** Its words without markup and code blocks. */
  text: string;
}

/** A link to another page. */
interface Link {
  readonly file: string;
  /** The heading under which it stands. */
  readonly under: string;
  /** The text of the list item in which it stands. Empty outside of lists. */
  readonly item: string;
}

export interface Chapter {
  readonly id: string;
  readonly title: string;
  readonly html: string;
  readonly sections: readonly Section[];
  readonly links: readonly Link[];
  /** The files that must lie beside the page, under their paths in the checkout. */
  readonly pictures: readonly string[];
}

/** Other Markdown files, such as those of the tests, are not in the packages. */
const isPage = (file: string): boolean => /^(docs\/.+|[A-Z]+)\.md$/.test(file);

const idOf = (file: string): string => file.replace(/\.md$/, "").replaceAll("/", "-");

/** The anchor that GitHub gives a heading, which is what the links of the manual name. */
const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\d _-]/gu, "")
    .replaceAll(" ", "-");

function textOf(token: Token): string {
  const all = (tokens: readonly Token[], between = "") => tokens.map(textOf).join(between);
  if (token.type === "code" || token.type === "html") return "";
  if (token.type === "list") return all((token as Tokens.List).items, " ");
  if (token.type === "table")
    return (token as Tokens.Table).rows.flatMap((row) => row.map(({ tokens }) => all(tokens))).join(" ");
  if ("tokens" in token && token.tokens !== undefined) return all(token.tokens);
  return "text" in token ? (token.text as string) : " ";
}

/** With its size, a picture that loads late does not move the heading that a link has led to. */
function pngAttributes(file: string, bytes: Buffer): string {
  return `src="${markupOf(file)}" width="${bytes.readUInt32BE(16)}" height="${bytes.readUInt32BE(20)}" loading="lazy"`;
}

/** `file` is a path from `root`, with forward slashes. */
export function chapterOf(root: string, file: string): Chapter {
  const id = idOf(file);
  const sections: Section[] = [];
  const links: Link[] = [];
  const pictures: string[] = [];
  let item = "";
  const beside = (path: string) => (path === "" ? file : posix.join(posix.dirname(file), path));
  const markdown = new Marked().use({
    renderer: {
      html: ({ text }) => (text.startsWith("<!--") ? "" : markupOf(text)),
      heading(token) {
        const heading = textOf(token);
        const plain = `${id}.${anchorOf(heading)}`;
        let own = plain;
        for (let count = 1; sections.some((section) => section.id === own); count++)
          own = `${plain}-${count}`;
        const { depth, tokens } = token;
        sections.push({ id: own, depth, heading, text: "" });
        return `<h${depth} id="${own}" tabindex="-1">${this.parser.parseInline(tokens)}</h${depth}>`;
      },
      listitem(token) {
        item = textOf(token);
        // The library renders it.
        return false;
      },
      link({ href, tokens }) {
        const html = this.parser.parseInline(tokens);
        if (href.startsWith("https://"))
          return `<a href="${markupOf(href)}" target="_blank" rel="noreferrer">${html}</a>`;
        // The desktop host opens no other scheme.
        if (URL.canParse(href)) return html;
        const [path = "", anchor] = href.split("#");
        const target = beside(path);
        // No host serves the other files of the installation, so the reader gets the path.
        if (!isPage(target) || !existsSync(join(root, target)))
          return html.includes(target) ? html : `${html} (<code>${markupOf(target)}</code>)`;
        links.push({ file: target, under: sections.at(-1)?.heading ?? "", item });
        return `<a href="#${markupOf(idOf(target) + (anchor === undefined ? "" : `.${anchor}`))}">${html}</a>`;
      },
      image({ href, text }) {
        const picture = beside(href);
        if (!/\.(png|svg)$/.test(picture) || !existsSync(join(root, picture))) return markupOf(text);
        const bytes = readFileSync(join(root, picture));
        // As a file, an SVG would be served with the hosts' policy, which forbids the style inside of it.
        if (picture.endsWith(".svg"))
          return `<img alt="${markupOf(text)}" src="data:image/svg+xml;base64,${bytes.toString("base64")}">`;
        pictures.push(picture);
        return `<img alt="${markupOf(text)}" ${pngAttributes(picture, bytes)}>`;
      },
    },
  });
  let html = "";
  for (const block of markdown.lexer(readFileSync(join(root, file), "utf8"))) {
    item = "";
    html += markdown.parser([block]);
    const section = sections.at(-1);
    if (section !== undefined && block.type !== "heading") section.text += ` ${textOf(block)}`;
  }
  // What scrolls sideways must be reachable by keyboard.
  html = html.replaceAll(/<(pre|table)>/g, '<$1 tabindex="0">');
  return { id, title: sections[0]?.heading ?? file, html, sections, links, pictures };
}
