/**
 * The manual and the licences as one web page, made from the Markdown files of the installation. It has no script and
 * loads nothing: links jump inside of it, and its style shows only the chapter that was jumped to.
 */
import { existsSync, readFileSync } from "node:fs";
import { dirname, extname, join, posix } from "node:path";
import { app } from "electron";
import { Marked } from "marked";

interface Chapter {
  readonly id: string;
  readonly title: string;
  readonly html: string;
}

const style = `
:root { color-scheme: light dark; font: 15px/1.55 system-ui, sans-serif; --line: #8884; }
body { margin: 0 0 0 17rem; }
nav { position: fixed; inset: 0 auto 0 0; width: 15rem; padding: 1rem; overflow: auto; border-right: 1px solid var(--line); font-size: 0.9rem; }
nav a { display: block; padding: 0.2rem 0.5rem; border-radius: 4px; color: inherit; }
a { color: light-dark(#1a5fd0, #8ab4ff); text-decoration: none; }
a:hover { text-decoration: underline; }
article { display: none; max-width: 50rem; padding: 0.5rem 2rem 3rem; }
article:target, article:has(:target), body:not(:has(:target)) article:first-of-type { display: block; }
img { max-width: 100%; }
table { border-collapse: collapse; }
th, td { padding: 0.35rem 0.7rem; border-bottom: 1px solid var(--line); text-align: left; vertical-align: top; }
code, pre { font: 0.9em ui-monospace, Consolas, monospace; }
pre { padding: 0.8rem; overflow: auto; border-radius: 6px; background: #8881; }
#licences pre { white-space: pre-wrap; }`;

const imageTypes: Readonly<Record<string, string>> = { ".png": "image/png", ".svg": "image/svg+xml" };

const escaped = (text: string) => text.replaceAll(/[&<>"]/g, (sign) => `&#${sign.codePointAt(0)};`);
const read = (path: string) => readFileSync(path, "utf8");
const idOf = (file: string) => file.replace(/\.md$/, "").replaceAll("/", "-");

/** The anchor that GitHub gives a heading, which is what the links of the manual name. */
const anchorOf = (heading: string) =>
  heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\d _-]/gu, "")
    .replaceAll(" ", "-");

/** `onLink` hears of each Markdown file that the chapter links to. Paths are relative to `root`. */
function chapterOf(root: string, file: string, onLink: (file: string) => void): Chapter {
  const id = idOf(file);
  const beside = (path: string) => (path === "" ? file : posix.join(posix.dirname(file), path));
  let title: string | undefined;
  const markdown = new Marked().use({
    renderer: {
      html: ({ text }) => (text.startsWith("<!--") ? "" : escaped(text)),
      heading({ tokens, depth, text }) {
        const html = this.parser.parseInline(tokens);
        title ??= html;
        return `<h${depth} id="${id}.${anchorOf(text)}">${html}</h${depth}>`;
      },
      link({ href, tokens }) {
        const html = this.parser.parseInline(tokens);
        if (href.startsWith("https://")) return `<a href="${escaped(href)}" target="_blank">${html}</a>`;
        const [path = "", anchor] = href.split("#");
        const target = beside(path);
        if (!target.endsWith(".md") || !existsSync(join(root, target))) return html;
        onLink(target);
        return `<a href="#${escaped(idOf(target) + (anchor === undefined ? "" : `.${anchor}`))}">${html}</a>`;
      },
      image({ href, text }) {
        const path = join(root, beside(href));
        const type = imageTypes[extname(path)];
        if (type === undefined || !existsSync(path)) return escaped(text);
        return `<img alt="${escaped(text)}" src="data:${type};base64,${readFileSync(path).toString("base64")}">`;
      },
    },
  });
  const html = markdown.parse(read(join(root, file)), { async: false });
  return { id, title: title ?? escaped(file), html };
}

function licences(root: string): Chapter {
  // Electron's own files lie beside the program, and on macOS among its resources.
  const ofElectron = process.platform === "darwin" ? process.resourcesPath : dirname(process.execPath);
  const parts = [
    ["Lightcone", join(root, "LICENSE")],
    ["Libraries and fonts of the window", join(root, "dist", "renderer", "THIRD-PARTY-LICENSES.txt")],
    ["Libraries of the lab", join(root, "dist", "main", "THIRD-PARTY-LICENSES.txt")],
    ["Electron", join(ofElectron, app.isPackaged ? "LICENSE.electron.txt" : "LICENSE")],
  ] as const;
  const texts = parts
    .filter(([, path]) => existsSync(path))
    .map(([title, path]) => `<h2>${title}</h2><pre>${escaped(read(path))}</pre>`);
  const chromium = `<p>The licences of Chromium and Node.js are in <code>${escaped(join(ofElectron, "LICENSES.chromium.html"))}</code>.</p>`;
  return { id: "licences", title: "Licences", html: `<h1>Licences</h1>${chromium}${texts.join("")}` };
}

/** `root` is the folder with README.md. After it, the chapters come in the order of the index, docs/README.md. */
export function manualPage(root: string): string {
  const files = new Set(["docs/README.md"]);
  const chapters = [chapterOf(root, "README.md", () => undefined)];
  for (const file of files)
    if (file !== "README.md") chapters.push(chapterOf(root, file, (linked) => files.add(linked)));
  chapters.push(licences(root));
  const links = chapters.map(({ id, title }) => `<a href="#${id}">${title}</a>`);
  const articles = chapters.map(({ id, html }) => `<article id="${id}">${html}</article>`);
  return `<!doctype html><html lang="en"><meta charset="utf-8"><title>Manual · Lightcone</title><style>${style}</style><nav aria-label="Chapters">${links.join("")}</nav><main>${articles.join("")}</main></html>`;
}
