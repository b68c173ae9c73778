/** What a kind of node does with the files that a scenario names. */
import type { Scenario } from "../../shared/scenario/schema.ts";
import type { Source } from "../../shared/guard/types.ts";

export interface ScenarioText {
  readonly text: string;
  readonly scenario: Scenario;
}

export interface ScenarioPlace {
  /** Relative paths count from here. */
  readonly folder: string;
  /** The scenario's name in messages. */
  readonly name: string;
  /** True when it is read for its recording, so that files which only a run needs may be missing. */
  readonly isRecorded: boolean;
}

export interface KindFiles {
  /** Finds what else the nodes need, and checks the scenario against it. Nothing runs. Throws ScenarioError. */
  locate?(read: ScenarioText, place: ScenarioPlace): ScenarioText;
  /** The full paths that `locate` has written into a scenario. */
  pathsOf?(this: void, scenario: Scenario): string[];
  /** The full paths of the user's files that its nodes run, if they are not those of `pathsOf`. Some may be no files. */
  codeOf?(this: void, scenario: Scenario): string[];
  /** The text, with another path in the place of each of those. */
  withPaths?(read: ScenarioText, pathOf: (path: string) => string): string;
  /** Reads a user's file of code that is the kind itself, and travels with the scenario. Throws TextError. */
  readSource?(path: string): Source;
}
