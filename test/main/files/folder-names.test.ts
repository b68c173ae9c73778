import { expect, it } from "vitest";
import { problemOfFolders } from "../../../main/files/folder-names.ts";

it.each([
  [["A", "a"], "linux", null],
  [["A", "B", "node-1"], "win32", null],
  [["A", "b", "a"], "darwin", /^"A" and "a" are the same name on macOS/],
  [["A", "a"], "win32", /^"A" and "a" are the same name on Windows/],
  [["aux"], "darwin", null],
  [["aux"], "win32", /^"aux" cannot be a folder's name/],
  [["Con.1"], "win32", /cannot be a folder's name/],
  [["console", "com10"], "win32", null],
  [["a."], "win32", /cannot be a folder's name/],
] as const)("%j on %s", (names, platform, expected) => {
  const problem = problemOfFolders(names, platform);
  if (expected === null) expect(problem).toBeNull();
  else expect(problem).toMatch(expected);
});
