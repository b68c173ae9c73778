import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { Library } from "../../../main/studio/library.ts";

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
