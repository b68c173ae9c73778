/** Files that are given for scenarios: read as far as one goes, and refused in one sentence. */
import { mkdtempSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { readScenario } from "../../../main/scenario/read-scenario.ts";

const dir = mkdtempSync(join(tmpdir(), "lightcone-scenario-file-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const text = "name: café\ncluster: { nodes: 2 }\n";

function file(name: string, bytes: Buffer): string {
  const path = join(dir, name);
  writeFileSync(path, bytes);
  return path;
}

it.each([
  ["UTF-8", Buffer.from(text)],
  ["UTF-8 with its mark", Buffer.from(`\uFEFF${text}`)],
  ["UTF-16 with its mark", Buffer.from(`\uFEFF${text}`, "utf16le")],
  ["line ends of Windows", Buffer.from(text.replaceAll("\n", "\r\n"))],
])("takes %s", (_, bytes) => {
  expect(readScenario(file("good.yaml", bytes)).scenario.name).toBe("café");
});

it("refuses what would be garbled, with the line", () => {
  const path = file("latin1.yaml", Buffer.from(text, "latin1"));
  expect(() => readScenario(path)).toThrow(`${path} is not UTF-8 text`);
});

it("does not read a file of 1 GiB to its end", () => {
  const path = file("huge.yaml", Buffer.from(text));
  truncateSync(path, 2 ** 30);
  expect(() => readScenario(path)).toThrow(`${path} is larger than 4 MiB.`);
});

it("names what cannot be read", () => {
  expect(() => readScenario(dir)).toThrow(`${dir} cannot be read: it is a folder.`);
  expect(() => readScenario(join(dir, "nowhere.yaml"))).toThrow("there is no such file");
});

it("says what to do with a system file", () => {
  const path = file("system.yaml", Buffer.from("name: a\nnodes: [A]\nprocesses:\n  server: { run: [a] }\n"));
  expect(() => readScenario(path)).toThrow(/this is a system file.*lightcone lab --system/);
});
