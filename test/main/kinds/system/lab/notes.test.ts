import { expect, it, vi } from "vitest";
import { Notes } from "../../../../../main/kinds/system/lab/notes.ts";

it("gives up a regular expression that would never end", () => {
  const onGivenUp = vi.fn<() => void>();
  const notes = new Notes("(a+)+b", onGivenUp);
  expect(notes.of(["x aab x", "x"])).toEqual(["aab", undefined]);
  expect(notes.of(["a".repeat(100)])).toEqual([]);
  expect(notes.of(["aab"])).toEqual([]);
  expect(onGivenUp).toHaveBeenCalledOnce();
});
