/**
 * A second opinion on the lists of licences. It finds the packages of a build in the built files, and shares no code with
 * the build.
 */
import { globSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

export const root = join(import.meta.dirname, "..", "..", "..");
export const read = (...parts: string[]): string => readFileSync(join(...parts), "utf8");
export const listIn = (folder: string): string => read(folder, "THIRD-PARTY-LICENSES.txt");

/** Ignores how a text is broken into lines. */
export const wordsOf = (text: string): string => text.replaceAll(/\s+/g, " ").trim();

/**
 * The files of packages in a built folder, as paths from node_modules. The bundler names each in a comment above its code,
 * or in a source map.
 */
export function bundledFiles(folder: string): string[] {
  const files = (pattern: string): string[] =>
    globSync(pattern, { cwd: folder }).map((file) => read(folder, file));
  const paths = [
    ...files("*.{js,cjs}").flatMap((code) => code.match(/^\t*\/\/ \S*node_modules\/\S+$/gm) ?? []),
    ...files("assets/*.map").flatMap((map) => JSON.parse(/"sources":(\[.*?\])/.exec(map)![1]!) as string[]),
  ];
  return [...new Set(paths.flatMap((path) => /node_modules\/(.+)/.exec(path)?.[1] ?? []))];
}

/** The folders of these files' packages, as paths from node_modules. */
export const packagesOf = (files: readonly string[]): string[] => [
  ...new Set(files.map((file) => /^(.*\/node_modules\/)?(@[^/]+\/)?[^/]+/.exec(file)![0])),
];

export function ownTextsOf(name: string): string[] {
  const folder = join(root, "node_modules", name);
  return readdirSync(folder)
    .filter((file) => /licen[cs]e|copying|notice/i.test(file))
    .map((file) => read(folder, file));
}

/** Words from the middle of a licence, for a package that only names it. */
const wordsOfLicence: Readonly<Record<string, string>> = {
  MIT: "The above copyright notice and this permission notice shall be included",
  "Apache-2.0": "You must give any other recipients of the Work or Derivative Works a copy of this License",
  "BSD-3-Clause": "Redistributions in binary form must reproduce the above copyright notice",
  "MPL-2.0": "such Covered Software must also be made available in Source Code Form",
};

/** The packages whose texts the list lacks. A text counts only if it stands under the name of its package. */
export function withoutText(list: string, packages: readonly string[]): string[] {
  const sections = list.split(/^-{80}$/m).map((section) => ({
    titles: section.trim().split("\n\n")[0]!.split("\n"),
    words: wordsOf(section),
  }));
  return packages.filter((folder) => {
    const { name, version, license } = JSON.parse(read(root, "node_modules", folder, "package.json")) as {
      name: string;
      version: string;
      license: string;
    };
    const isOwn = (title: string): boolean =>
      title.startsWith(`${name} ${version} `) || title.startsWith(`In ${name}: `);
    const found = sections.filter(({ titles }) => titles.some(isOwn));
    const own = ownTextsOf(folder).map(wordsOf);
    const named = license.replaceAll(/[()]/g, "").split(" AND ");
    const wanted = own.length > 0 ? own : named.map((id) => wordsOfLicence[id]);
    return !wanted.every((text) => text !== undefined && found.some(({ words }) => words.includes(text)));
  });
}

/** The holders of copyrights that these files name and the list does not. Such a file was often taken from elsewhere. */
export function unnamedHolders(list: string, files: readonly string[]): string[] {
  const words = wordsOf(list);
  const lines = files.flatMap((file) => [
    ...read(root, "node_modules", file).matchAll(/Copyright ?(?:\(c\)|©|(?=\d))[\d\s,–-]*([\w .,]*\w)/gi),
  ]);
  return [...new Set(lines.map(([, holder]) => wordsOf(holder!)))].filter(
    (holder) => !words.includes(holder),
  );
}
