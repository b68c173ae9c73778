/** Transcripts a person can read: "> command", a line of dashes, what happened. `UPDATE=1` rewrites what happened. */
import { readFileSync, writeFileSync } from "node:fs";
import { expect } from "vitest";

/** Performs every command of the file, and compares the lines that it returns with those that are written there. */
export function checkCommands(path: string, perform: (words: string[]) => readonly string[]): void {
  const written = readFileSync(path, "utf8");
  const actual = written.split(/^(?=> )/m).map((block) => {
    if (!block.startsWith("> ")) return block;
    const command = block.split("\n")[0]!.slice(2);
    const lines = perform(command.split(" "));
    return `> ${command}\n----\n${lines.map((line) => `${line}\n`).join("")}\n`;
  });
  const text = `${actual.join("").trimEnd()}\n`;
  if (process.env["UPDATE"]) writeFileSync(path, text);
  else expect(text).toBe(written);
}
