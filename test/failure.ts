/** A failure and the command that repeats it, as the two lines that `.ci/run` collects for its summary. */
import { shellWord } from "../main/files/path.ts";

export const failureLines = (what: string, script: string, words: readonly string[]): string =>
  `FAILED  ${what.replaceAll(/[\r\n]+/g, " ")}\n  repeat: npm run ${script} -- ${words.map(shellWord).join(" ")}`;
