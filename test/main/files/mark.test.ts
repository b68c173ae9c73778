import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, expect, it } from "vitest";
import { folderKinds, kindOfFolder, markFolder, markName } from "../../../main/files/mark.ts";

const dir = mkdtempSync(join(tmpdir(), "lightcone-mark-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

afterEach(() => rmSync(join(dir, markName), { force: true }));

it("is told by the mark alone", () => {
  expect(kindOfFolder(dir)).toBeNull();
  for (const kind of folderKinds) {
    markFolder(dir, kind);
    expect(kindOfFolder(dir)).toBe(kind);
  }
});

it.each(["", "{", "{}", '{"kind":"run","format":2}', '{"kind":"holiday","format":1}'])(
  "is not believed when it says %j",
  (text) => {
    writeFileSync(join(dir, markName), text);
    expect(kindOfFolder(dir)).toBeNull();
  },
);
