/**
 * Reads what a list shows of a scenario, in a fraction of the time of `parseScenario`. It skips the parts that only a
 * run needs, and so does not find their mistakes.
 */
import { parseText } from "../text/settings/document.ts";
import { codeFilesOf } from "./code-files.ts";
import { type Scenario, scenarioSchema } from "./schema.ts";

/** A part ends before the next line that is not indented. */
const partsOfRun = /^(?:steps|expect|label|changes|why|picture|calm|planned):.*\r?\n(?:(?:[ #].*)?\r?\n)*/gm;

/** The scenario without those parts. Null when the whole file must be read, to find a mistake, its code or its captions. */
export function parseCover(text: string): Scenario | null {
  try {
    const { data: cover } = scenarioSchema.safeParse(parseText(text.replaceAll(partsOfRun, ""), "").source);
    if (cover === undefined || codeFilesOf(cover).length > 0) return null;
    return cover.proof === undefined && /caption/i.test(text) ? null : cover;
  } catch {
    // `parseScenario` says what is wrong, and at which line.
    return null;
  }
}
