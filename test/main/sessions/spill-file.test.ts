import { createHash } from "node:crypto";
import { expect, it, onTestFinished } from "vitest";
import { SpillFile } from "../../../main/sessions/spill-file.ts";

it("returns each text, also beyond its cache, and takes a deleted name again", () => {
  const spill = new SpillFile();
  onTestFinished(() => spill.close());
  const texts = Array.from(
    { length: 50 },
    (_, index) => `é${createHash("shake256", { outputLength: 100_000 }).update(`${index}`).digest("base64")}`,
  );
  for (const [index, text] of texts.entries()) spill.put(String(index), text);
  spill.delete("3");
  spill.put("3", "again");
  expect(texts.map((_, index) => spill.get(String(index)))).toEqual(texts.with(3, "again"));
});
