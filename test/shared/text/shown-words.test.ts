import { expect, it } from "vitest";
import { shownMessageWord } from "../../../shared/text/shown-words.ts";

it("shows the recorded word of a message by its type, and leaves a user's text alone", () => {
  const types = ["REPLICATE", "WRITE", "BROADCAST", "TELL"];
  expect(types.map((type) => shownMessageWord(type, "copy"))).toEqual([
    "write",
    "write",
    "broadcast",
    "copy",
  ]);
});
