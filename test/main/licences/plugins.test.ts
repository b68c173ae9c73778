/** Builds of a small program that contains one planted package. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { build, type Plugin, type Rolldown } from "vite";
import { expect, it } from "vitest";
import { licenceList } from "../../../main/licences/list.ts";
import { thirdPartyLicences } from "../../../main/licences/plugins.ts";
import { temporaryDir } from "../lab/temporary.ts";
import { root } from "./contents.ts";

type Files = Readonly<Record<string, string>>;

/** Returns the folder of a project that has the package. */
function projectWith(files: Files, name = "@some/planted"): string {
  const project = temporaryDir();
  const manifest = JSON.stringify({ name, version: "1.2.3", license: "MIT", author: "An Author" });
  const all = { "package.json": manifest, "index.js": "export const word = String(Date.now());", ...files };
  for (const [file, text] of Object.entries(all)) {
    const path = join(project, "node_modules", name, file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
  return project;
}

async function listOfBuild(files: Files, use: "imports" | "copies" = "imports"): Promise<string> {
  const project = projectWith(files);
  const entry = join(project, "entry.js");
  writeFileSync(entry, use === "imports" ? 'export * from "@some/planted";' : "export const word = 1;");
  const copy: Plugin = {
    name: "copy",
    generateBundle() {
      const originalFileName = join(project, "node_modules", "@some", "planted", "index.js");
      const source = readFileSync(originalFileName);
      this.emitFile({ type: "asset", fileName: "copied.js", originalFileName, source });
    },
  };
  const { output } = (await build({
    configFile: false,
    root: project,
    logLevel: "silent",
    plugins: [use === "copies" && copy, thirdPartyLicences(root)],
    ssr: { noExternal: true },
    build: { ssr: entry, write: false },
  })) as Rolldown.RolldownOutput;
  const list = output.find(({ fileName }) => fileName === "THIRD-PARTY-LICENSES.txt") as Rolldown.OutputAsset;
  return String(list.source);
}

const refusal =
  "The package @some/planted 1.2.3 has no licence file. Copy its licence from its repository into main/licences/texts, and name that file in main/licences/additions.ts.";

it.each(["imports", "copies"] as const)("a build that %s a package without a licence fails", async (use) => {
  await expect(listOfBuild({}, use)).rejects.toThrow(refusal);
});

it.each(["imports", "copies"] as const)(
  "a build that %s a package adds nothing to its texts",
  async (use) => {
    const files = { "LICENSE.md": "The terms.\r\n\r\nMore terms.\r\n", NOTICE: "A notice." };
    expect(await listOfBuild(files, use)).toBe(
      "@some/planted 1.2.3 (MIT)\n\nA notice.\n\nThe terms.\n\nMore terms.\n",
    );
  },
);

it.each<[string, Files]>([
  ["an empty file", { LICENSE: "\n" }],
  ["a notice", { NOTICE: "A notice." }],
  ["a script", { "license.js": "export {};", "license-checker.js": "export {};" }],
  ["a folder", { "license/index.js": "export {};" }],
])("%s is not a licence", async (_, files) => {
  await expect(listOfBuild(files)).rejects.toThrow(refusal);
});

it("a package whose authors wrote no copyright line gets none", () => {
  const list = licenceList(root, [join(projectWith({}, "dfa"), "node_modules", "dfa", "index.js")]);
  expect(list).toMatch(/^dfa 1\.2\.3 \(MIT\)\n\nPermission is hereby granted/);
  expect(list).not.toContain("An Author");
});

it("finds a package by a path of Windows", () => {
  const path = join(projectWith({ COPYING: "The terms." }), "node_modules", "@some", "planted", "index.js");
  expect(licenceList(root, [path.replaceAll("/", "\\")])).toBe("@some/planted 1.2.3 (MIT)\n\nThe terms.\n");
});
