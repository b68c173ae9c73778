/** A scenario that comes with the program, simulated, and ready to be asked questions. */
import { Inquiry } from "../../../../shared/explain/explanation.ts";
import { scenarioSchema, type ScenarioSource } from "../../../../shared/scenario/schema.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { queryOf, termsOf } from "../../../../shared/trace/search/query.ts";
import { sourceOf } from "../../../assets/scenarios.ts";
import { recorded } from "../../trace/events.ts";

export function played(name: string, seed = 1, change?: (source: ScenarioSource) => void) {
  const source = sourceOf(`${name}.yaml`);
  change?.(source);
  return playedSource(source, seed);
}

export function playedSource(
  source: ScenarioSource,
  seed = 1,
  change = (events: readonly RecordedEvent[]) => events,
) {
  const scenario = scenarioSchema.parse(source);
  const { record, verdict } = simulate({
    scenario,
    seed,
    version: "test",
    buggify: false,
    hasher: null,
  });
  const { eventLog, causality } = recorded(change(record.events));
  const find = (query: string): RecordedEvent[] => eventLog.all.filter(queryOf(termsOf(query)).isMatch);
  return { eventLog, inquiry: new Inquiry(eventLog, causality), record, verdict, find };
}
