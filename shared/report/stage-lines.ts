/** The stages of an explanation as text. */
import type { Stage } from "../explain/explanation.ts";
import { escapeLine } from "../text/escape.ts";
import { comparedLines, comparedRemarks } from "./compared-lines.ts";

export const stageHeading = ({ title }: Stage, index: number): string => `${index + 1}. ${title}`;

/** For a font of fixed width. */
export const stageLines = (stages: readonly Stage[]): string[] =>
  stages.flatMap((stage, index) => [
    stageHeading(stage, index),
    ...[escapeLine(stage.text), ...(stage.table ? comparedLines(stage.table) : [])].map(
      (line) => `   ${line}`,
    ),
  ]);

/** For a format that aligns nothing. */
export const stageRemarks = (stages: readonly Stage[]): string[] =>
  stages.flatMap((stage, index) => [
    `${stageHeading(stage, index)}. ${stage.text}`,
    ...(stage.table ? comparedRemarks(stage.table) : []),
  ]);
