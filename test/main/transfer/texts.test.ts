/** An import leaves out the damaged lines of a log, but refuses what is not a text. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { readTexts } from "../../../main/transfer/texts.ts";
import { Problems } from "../../../shared/formats/import/problems.ts";
import { temporaryDir } from "../lab/temporary.ts";

async function read(content: string | Buffer) {
  const path = join(temporaryDir(), "a.log");
  writeFileSync(path, content);
  const problems = new Problems();
  const [file] = await readTexts([path], 1000, problems, async () => {});
  return { text: file!.text, notes: problems.sentences };
}

it.each([
  ["one\ntw\0o\nthree\n", "one\n\nthree\n", "line 2, column 3"],
  [`${"\0".repeat(100)}one\ntwo\n`, "\ntwo\n", "line 1, column 1"],
  ["one\ntwo\n\0\0", "one\ntwo\n", "line 3, column 1"],
])("leaves out a line with a zero byte (%#)", async (content, text, place) => {
  const notes = [`a.log, ${place}: the line holds a zero byte and was left out.`];
  expect(await read(content)).toEqual({ text, notes });
});

it("refuses UTF-16 without its mark", () =>
  expect(read(Buffer.from("one\ntwo\nthree\n", "utf16le"))).rejects.toThrow(/is not UTF-8 text/));
