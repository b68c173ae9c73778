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

it("keeps a quick expression whose searches have only waited for a core", () => {
  const onGivenUp = vi.fn<() => void>();
  let stalls = 3;
  const line = (): string => {
    // The time limit ends this wait, which takes no CPU time.
    if (stalls-- > 0) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
    return "elected";
  };
  const lines = Object.defineProperty([""], 0, { get: line });
  expect(new Notes("^elected", onGivenUp).of(lines)).toEqual(["elected"]);
  expect(onGivenUp).not.toHaveBeenCalled();
});
