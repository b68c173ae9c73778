import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { homedir, tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { Library } from "../../../main/studio/library.ts";
import { codeFilesOf } from "../../../shared/scenario/code-files.ts";
import { temporaryDir } from "../lab/temporary.ts";

it("parses a file once, and again when it has changed", () => {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-library-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [library, path] = [new Library([folder]), join(folder, "mine.yaml")];
  writeFileSync(path, "name: first\ncluster: { nodes: 1 }\n");
  expect(library.list()[0]).toBe(library.list()[0]);
  writeFileSync(path, "name: the second\ncluster: { nodes: 1 }\n");
  expect(library.list()).toMatchObject([{ name: "the second", error: null }]);
  writeFileSync(path, "name: broken\n");
  expect(library.list()[0]!.error).toContain("cluster");
});

it("looks for the code of an opened scenario beside its path, or else in the last folder", () => {
  const bytes = Buffer.from("name: a\ncluster: { nodes: 1, storage: { clocks: s.js } }");
  const library = new Library(["/shipped", "/own"]);
  const filesAt = (path?: string) => codeFilesOf(library.load(library.open("a.yaml", bytes, path)!).scenario);
  expect(filesAt("~/course/a.yaml")).toEqual([resolve(homedir(), "course", "s.js")]);
  expect(filesAt()).toEqual([resolve("/own", "s.js")]);
});

it("does not list the system file that lies beside a scenario", () => {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-library-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "system.yaml"), "name: a\nnodes: [A]\nprocesses: { server: { run: [a] } }\n");
  writeFileSync(join(folder, "mine.yaml"), "name: mine\ncluster: { kind: ./system.yaml }\n");
  expect(new Library([folder]).list()).toMatchObject([{ id: "mine", error: null }]);
});

it("says why the system file of a scenario from a browser is not found", () => {
  const bytes = Buffer.from("name: a\ncluster: { kind: ./system.yaml }");
  const library = new Library(["/own"]);
  expect(() => library.open("a.yaml", bytes)).toThrow(
    /no such file\. Correct "kind".*\. A browser does not reveal .* full path/,
  );
  expect(() => library.open("a.yaml", bytes, "/course/a.yaml")).toThrow(
    /no such file\. Correct "kind", whose path is relative to the scenario's folder\.$/,
  );
});

it("lists the shipped scenarios by their covers as by their whole files", () => {
  const shipped = join(import.meta.dirname, "../../../assets/scenarios");
  expect(new Library([], shipped).list()).toEqual(new Library([shipped]).list());
});

it.each([
  ["a mistake", "cluster: { nodes: many }\n"],
  ["code", "cluster: { nodes: 1, storage: { clocks: s.js } }\n"],
  ["captions and no proof", "cluster: { nodes: 1 }\nsteps:\n  - { do: { note: a }, caption: A note. }\n"],
  ["an alias into its steps", "cluster: { nodes: 1 }\nsteps:\n  - do: { note: &a b }\nabout: *a\n"],
])("reads all of a shipped file with %s", (_, text) => {
  const folder = temporaryDir();
  writeFileSync(join(folder, "a.yaml"), `name: a\n${text}`);
  expect(new Library([], folder).list()).toEqual(new Library([folder]).list());
});

it("reads the steps of a shipped file only to play it, and those of the user's at once", () => {
  const [shipped, own] = [temporaryDir(), temporaryDir()];
  for (const path of [join(shipped, "a.yaml"), join(own, "b.yaml")])
    writeFileSync(path, "name: a\nsteps:\n  - do: { kil: A }\ncluster: { nodes: [A] }\n");
  const library = new Library([own], shipped);
  expect(library.list()).toMatchObject([{ error: null }, { error: expect.stringContaining("b.yaml:3") }]);
  expect(() => library.load("a")).toThrow("a.yaml:3");
});
