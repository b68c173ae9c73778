/** The scenarios that come with the program, as files, as text and as objects that a test may change. */
import { globSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parse } from "yaml";
import type { RunVerdict } from "../../shared/scenario/run.types.ts";
import type { ScenarioSource } from "../../shared/scenario/schema.ts";
import { isShippedSystem } from "../../shared/kinds/system/kind.ts";

const folder = resolve(import.meta.dirname, "../../assets/scenarios");
export const everyFile = globSync("*.yaml", { cwd: folder }).sort();

/** Lessons as version 0.2.0 had them, without slides. Their runs are longer, so tests of explanations use them too. */
export const oldFiles = globSync("old/*.yaml", { cwd: import.meta.dirname }).sort();

export const pathOf = (file: string) => join(file.startsWith("old/") ? import.meta.dirname : folder, file);
export const textOf = (file: string) => readFileSync(pathOf(file), "utf8");

/** Those of real servers. A look at the text spares each test the time to parse all files. */
export const ofSystems = everyFile.filter((file) =>
  isShippedSystem(/^cluster:\s+(?:\{ )?kind: ([\w-]+)/m.exec(textOf(file))?.[1] ?? ""),
);
export const recordedLessons = ofSystems.filter((file) => /^proof:/m.test(textOf(file)));
/** Those that can be simulated. */
export const files = everyFile.filter((file) => !ofSystems.includes(file));
/** Those of the list of demonstrations; the others are storms and incidents. */
export const demonstrations = files.filter((file) => /^\d/.test(file));
export const storms = files.filter((file) => file.startsWith("storm-"));
/** Faults under a load. Each has a test file of its own. */
export const incidents = ["retry-storm.yaml", "zone-outage.yaml"];
/** Some of its seeds fail. The window offers it as the first hunt. */
export const firstHunt = "register-without-write-back.yaml";

/** As written, before durations and short forms are read: a fresh copy each time. */
export const sourceOf = (file: string) => parse(textOf(file)) as ScenarioSource;

/** Readable when a test fails: why it ended early, what did not hold, and what was found instead. */
export const complaints = ({ results, broken }: RunVerdict) => [
  ...(broken === null ? [] : [broken]),
  ...results
    .filter((one) => one.verdict !== "holds")
    .map((one) => `${one.verdict}: ${one.words}. ${one.found}`),
];
