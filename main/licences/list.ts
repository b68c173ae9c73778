/**
 * The list of licences that must travel with every copy of a build. Each text is a file of its package, or one from the
 * folder texts. A package that has neither is refused, because the name of a licence is not its text.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { additions } from "./additions.ts";
import type { Credit } from "./types.ts";

interface Notice {
  /** The lines that say what the text is for. */
  readonly title: string;
  readonly text: string;
}

const licenceName = /^(.*-)?(licen[cs]e|copying)([-_][\w.-]+|\.(md|txt|markdown|rst|mit|bsd|apache2?))?$/i;
const noticeName = /^(copyright)?notice(\.(md|txt))?$/i;

/** The fonts of exported slides are the only work of others in the checkout itself. */
const slideFonts = "shared/pictures/handouts/fonts/";

const read = (...parts: string[]): string =>
  readFileSync(join(...parts), "utf8")
    .replaceAll("\r\n", "\n")
    .trim();

const keptText = (file: string): string => read(import.meta.dirname, "texts", file);

const titleOf = (name: string, { copyright, source }: Credit): string =>
  [name, copyright, source && `Its source is at ${source}`].filter(Boolean).join("\n  ");

function textsIn(folder: string, pattern: RegExp): string[] {
  const files = readdirSync(folder, { withFileTypes: true }).filter((entry) => !entry.isDirectory());
  const names = files
    .map(({ name }) => name)
    .filter((name) => pattern.test(name) && !/\.[cm]?[jt]s$/.test(name));
  return names
    .sort()
    .map((name) => read(folder, name))
    .filter((text) => text !== "");
}

function noticesOf(folder: string): Notice[] {
  const { name, version, license } = JSON.parse(read(folder, "package.json")) as {
    name: string;
    version: string;
    license?: unknown;
  };
  const { file, parts = [], ...credit } = additions[name] ?? {};
  const licences = textsIn(folder, licenceName);
  if (licences.length === 0 && file === undefined)
    throw new Error(
      `The package ${name} ${version} has no licence file. Copy its licence from its repository into main/licences/texts, and name that file in main/licences/additions.ts.`,
    );
  if (file !== undefined) licences.push(keptText(file));
  return [
    {
      title: titleOf(`${name} ${version}${typeof license === "string" ? ` (${license})` : ""}`, credit),
      text: [...textsIn(folder, noticeName), ...licences].join("\n\n"),
    },
    ...parts.map((part) => ({ title: titleOf(`In ${name}: ${part.name}`, part), text: keptText(part.file) })),
  ];
}

/** The bundler writes small helpers of its own into a build. Their ids have no path. */
function helperNotices(root: string, ids: readonly string[]): Notice[] {
  const has = (prefix: string): boolean => ids.some((id) => id.startsWith(`\0${prefix}`));
  return [
    ...(has("rolldown/") ? noticesOf(join(root, "node_modules", "rolldown")) : []),
    // Vite's own file has 100 kB more, for packages that no build contains.
    ...(has("vite/") ? [{ title: "Helpers of Vite (MIT)", text: keptText("vite.txt") }] : []),
  ];
}

function fontNotices(root: string, ids: readonly string[]): Notice[] {
  if (!ids.some((id) => id.includes(slideFonts))) return [];
  return [{ title: "The fonts of exported slides (OFL-1.1)", text: read(root, slideFonts, "OFL.txt") }];
}

/** `files` are the ids of a build's modules and the paths of the files that it copies. `root` is the checkout. */
export function licenceList(root: string, files: readonly string[]): string {
  const ids = files.map((id) => id.replaceAll("\\", "/"));
  const folders = ids.flatMap(
    (id) => /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+(?=\/)/.exec(id.replace(/^\0/, "")) ?? [],
  );
  const notices = [
    ...[...new Set(folders)].flatMap(noticesOf),
    ...helperNotices(root, ids),
    ...fontNotices(root, ids),
  ];
  // Works whose texts are the same to the letter stand above one copy.
  const sections = [...Map.groupBy(notices, ({ text }) => text)].map(([text, same]) => {
    const titles = [...new Set(same.map(({ title }) => title))].sort();
    return `${titles.join("\n")}\n\n${text}\n`;
  });
  return sections.sort().join(`\n${"-".repeat(80)}\n\n`);
}
