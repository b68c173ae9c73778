/** The guides name files that there are, and show code as it is. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { codeBlocks, guideText, namedFiles, quotations, textOfFile } from "./guide.ts";

const root = join(import.meta.dirname, "../../..");

describe.each(["recovery.md", "design/kinds.md"])("%s", (name) => {
  const guide = guideText(name);

  it("names files that there are", () => {
    const named = namedFiles(guide);
    expect(named.length).toBeGreaterThan(0);
    expect(named.filter((path) => !existsSync(join(root, path)))).toEqual([]);
  });

  it("shows files as they are", () => {
    for (const { file, text } of codeBlocks(guide)) {
      if (file !== null) expect(text, file).toBe(textOfFile(file));
    }
  });
});

it("modules.md shows the store that the tests run", () => {
  const { file, text } = codeBlocks(guideText("modules.md")).find((block) => block.file !== null)!;
  expect(text).toBe(textOfFile(file!));
});

describe("recovery.md", () => {
  it("quotes what a start says, word for word", () => {
    const said = textOfFile("test/main/storage/recovery/modes.txt")
      .split("\n")
      .map((line) => line.replace(/^RecoveryError: /, ""));
    const quoted = quotations(guideText("recovery.md"));
    expect(quoted.length).toBeGreaterThan(0);
    expect(quoted.filter((sentence) => !said.includes(sentence))).toEqual([]);
  });
});
