/** What a kind of node does with the files that a scenario names. */
import type { Scenario } from "../../shared/scenario/schema.ts";

export interface ScenarioText {
  readonly text: string;
  readonly scenario: Scenario;
}
