/** The command of a program as one line, for people to read, to agree to and to edit. */
import { escapeLine } from "./escape.ts";

/** A word with a space or a quote stands in quotes, so the line shows where each argument ends. */
export const commandText = (command: readonly string[]): string => command.map(wordText).join(" ");

function wordText(word: string): string {
  if (/^[^\s"']+$/.test(word)) return escapeLine(word);
  return escapeLine(word.includes("'") ? `"${word.replaceAll('"', `"'"'"`)}"` : `'${word}'`);
}
