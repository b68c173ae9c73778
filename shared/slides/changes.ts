/** Simulates the runs of a lesson in which one thing is changed. A window loads this file only when it needs them. */
import type { Source } from "../contract/source.ts";
import { changed } from "../scenario/change.ts";
import { parseScenario } from "../scenario/parse.ts";
import { simulate } from "../simulation/simulate.ts";
import { History } from "../trace/history.ts";
import type { ChangedRun } from "./lesson-deck.ts";

export function playChanges({ kind, text, file, seed }: Source): ChangedRun[] {
  if (kind !== "scenario") return [];
  return (parseScenario(text, file).changes ?? []).map((_, index) => {
    const scenario = changed(text, file, index);
    const { record, verdict } = simulate({ scenario, seed, version: "", buggify: false, hasher: null });
    const history = new History();
    history.append(record.events);
    return { history, holds: verdict.verdict === "holds" };
  });
}
