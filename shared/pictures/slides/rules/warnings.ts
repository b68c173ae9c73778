/**
 * The rules that let a lesson survive a student who checks its sentences against its pictures. A lesson that breaks
 * one still plays: its author gets a warning. A window loads this file only when it needs it.
 */
import { ScenarioError } from "../../../text/settings/problem.ts";
import type { Deck } from "../types.ts";
import { causesAreDrawn } from "./causes.ts";
import { decidingEventHasStep } from "./deciding-event.ts";
import { nameKeepsAnswer } from "./name.ts";
import { nodesAreDrawn } from "./nodes.ts";
import { oneThingChanges } from "./one-thing.ts";

const rules = [nameKeepsAnswer, causesAreDrawn, nodesAreDrawn, decidingEventHasStep, oneThingChanges];

/** Sentences with file, line and slide. What is wrong on several slides is told at the first. */
export function warningsOf({ lesson, slides }: Deck): string[] {
  if (lesson === undefined) return [];
  const findings = rules.flatMap((rule) => rule(lesson, slides)).sort((a, b) => a.slide - b.slide);
  return [...Map.groupBy(findings, ({ message }) => message).values()].map(([first]) => {
    const { slide, path = slides[slide]!.path ?? [], message } = first!;
    return new ScenarioError(lesson.file, lesson.lineOf(path), `on slide ${slide + 1}, ${message}`).message;
  });
}
