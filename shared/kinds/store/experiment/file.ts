/** A column of an experiment as a scenario file. Simulated with a seed, it gives the column's figures for that seed. */
import { badInput } from "../../../contract/errors.ts";
import type { ExperimentResults } from "../../../contract/experiment.ts";
import { commentOf } from "../../../formats/saved-scenario/file.ts";
import { scenarioToYaml } from "../../../scenario/write.ts";
import { plannedLengthMax } from "../../../text/settings/document.ts";
import { utf8Length } from "../../../text/utf8.ts";
import type { Column } from "./columns.ts";

export type ColumnFile = ExperimentResults["experiment.scenario"];

export function columnFileName({ label }: Column): string {
  const words = label.toLowerCase().match(/[a-z\d]+/g) ?? [];
  return `${words.join("-").slice(0, 80)}.yaml`;
}

/** Throws LabError. */
export function columnFile(column: Column, leftOut: readonly string[]): ColumnFile {
  const text = [
    "# One column of an experiment. Play it with lightcone simulate, or on real processes with lightcone run.",
    ...leftOut.flatMap(commentOf),
    scenarioToYaml(column.scenario),
  ].join("\n");
  if (utf8Length(text) > plannedLengthMax)
    throw badInput("This column is too large for a scenario file: use fewer requests, or shorter values.");
  return { file: columnFileName(column), text };
}
