import { describe, expect, it } from "vitest";
import { fileNameOf, jsonOf, labelOf, escapeLine } from "../../../shared/text/escape.ts";

/** Moves a terminal's cursor, ends a line, turns the direction of text, starts a C1 command, is half a character. */
const nasty = "a\u001B[2J\n99999 lab kill C\r\t\u202Eb\u009B1m\u2028\uD800c";

describe("what users wrote", () => {
  it("is one line on a terminal, with its signs shown", () => {
    expect(escapeLine(nasty)).toBe(String.raw`a\u001b[2J\n99999 lab kill C\r\t\u202eb\u009b1m\u2028\ud800c`);
    expect(escapeLine("käse → 🦄 नमस्ते")).toBe("käse → 🦄 नमस्ते");
  });

  it("is JSON that reads the same as before and steers nothing", () => {
    for (const indent of [undefined, 2]) {
      const json = jsonOf({ [nasty]: [nasty, 1, null] }, indent);
      expect(JSON.parse(json)).toEqual({ [nasty]: [nasty, 1, null] });
      expect(json).not.toMatch(/[^\P{Cc}\n]|[\u2028\u202E]/u);
    }
    expect(jsonOf("a\nb")).toBe(String.raw`"a\nb"`);
  });

  it("is a label's value for Prometheus", () => {
    expect(labelOf('a"b\\c\nd')).toBe(String.raw`a\"b\\c\nd`);
  });

  it.each([
    ["../../etc/passwd", "_.._etc_passwd"],
    ["a/b:c*?", "a_b_c__"],
    ["CON", "_CON"],
    ["nul.txt", "_nul.txt"],
    [" .hidden. ", "hidden"],
    ["naïve – 名前", "naïve _ 名前"],
    ["///", "session"],
    ["", "session"],
    ["x".repeat(300), "x".repeat(100)],
  ])("makes of %j a name for a file", (text, name) => {
    expect(fileNameOf(text, "session")).toBe(name);
  });
});
