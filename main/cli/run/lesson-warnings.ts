/** Tells the author of a lesson where its slides break a rule. Warnings do not change the exit code. */
import { existsSync } from "node:fs";
import { basename, join } from "node:path";
import type { Source } from "../../../shared/contract/source.ts";
import { hasSlides } from "../../../shared/scenario/has-slides.ts";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import { messageOf } from "../../../shared/text/phrases.ts";
import type { EventLog } from "../../../shared/trace/event-log.ts";
import { readText } from "../../files/text.ts";
import { shippedScenarios } from "./scenario-path.ts";

/** Tests hold the rules for these. */
function isShipped({ file, text }: Source): boolean {
  const path = join(shippedScenarios, basename(file));
  return existsSync(path) && readText(path, { bytesMax: 2 ** 24 }) === text;
}

/** Empty unless the source is somebody's own lesson, whose run went as it expects. */
export async function lessonWarnings(
  source: Source | null,
  historyOf: () => EventLog | Promise<EventLog>,
): Promise<string[]> {
  if (source?.kind !== "scenario" || !source.holds || !/caption|proof/.test(source.text)) return [];
  try {
    if (isShipped(source) || !hasSlides(parseScenario(source.text, source.file))) return [];
    // The figures are large, and most runs have no slides.
    const [{ playChanges }, { lessonDeck }, { warningsOf }] = await Promise.all([
      import("../../../shared/pictures/slides/changes.ts"),
      import("../../../shared/pictures/slides/lesson-deck.ts"),
      import("../../../shared/pictures/slides/rules/warnings.ts"),
    ]);
    const deck = lessonDeck(source, await historyOf(), playChanges(source))!;
    return [...deck.problems, ...warningsOf(deck)];
  } catch (error) {
    return [`The slides could not be checked. ${messageOf(error)}`];
  }
}
