/**
 * `--junit FILE`: verdicts as JUnit XML, which course and CI systems read. A run is a suite, and each expectation is a
 * test case. "violated" is a failure and "unknown" is an error, so that only "holds" passes.
 */
import { readSync, statSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { Option } from "commander";
import { badInput } from "../../../shared/contract/errors.ts";
import type { ExpectationResult, RunVerdict } from "../../../shared/scenario/run.types.ts";
import { markupOf } from "../../../shared/text/escape.ts";
import { messageOf } from "../../../shared/text/phrases.ts";
import { withFile } from "../../files/with-file.ts";
import { makeDirectory } from "../../storage/make-directory.ts";

export interface JunitSuite {
  readonly name: string;
  readonly verdict: Pick<RunVerdict, "results" | "broken" | "reachedEnd">;
  readonly ms: number;
  readonly seed?: number;
  /** The lines that a person would have read on the terminal. */
  readonly output?: readonly string[];
}

type Case = Pick<ExpectationResult, "words" | "verdict" | "found">;

export const junitOption = (): Option => new Option("--junit <file>", "also write the result as JUnit XML");

/** Keeps the file up to date. Without a file it does nothing. */
export class JunitReport {
  readonly #file: string | undefined;
  readonly #name: string;
  readonly #suites: JunitSuite[] = [];

  /** `name` is that of a suite without a verdict. Throws LabError when the file holds something other than XML. */
  constructor(file: string | undefined, name: string) {
    if (file !== undefined && !isReplaceable(file))
      throw badInput(`${file} exists and is not a JUnit report: give --junit another name.`);
    this.#file = file;
    this.#name = name;
  }

  /** A grader may kill the run. It must then find an error, and not the report of an earlier run. */
  begin(): void {
    this.refuse("The run was stopped before it had a verdict.");
  }

  add(suite: JunitSuite): void {
    this.#suites.push(suite);
    this.#write(this.#suites);
  }

  refuse(why: string): void {
    this.#write([...this.#suites, { name: this.#name, verdict: { results: [], broken: why }, ms: 0 }]);
  }

  #write(suites: readonly JunitSuite[]): void {
    if (this.#file === undefined) return;
    try {
      makeDirectory(dirname(this.#file));
      writeFileSync(this.#file, junitXml(suites));
    } catch (error) {
      const why = messageOf(error).split(",")[0]!;
      throw badInput(`${this.#file} cannot be written (${why}): give --junit another name.`);
    }
  }
}

/** Also reports an error that `work` throws, such as a program that does not exist. */
export async function withJunit<Result>(
  file: string | undefined,
  name: string,
  work: (report: JunitReport) => Promise<Result>,
): Promise<Result> {
  const report = new JunitReport(file, name);
  try {
    return await work(report);
  } catch (error) {
    report.refuse(messageOf(error));
    throw error;
  }
}

/** A name that ends in .xml is meant for a report. Any other file may be the user's program, named by mistake. */
function isReplaceable(file: string): boolean {
  const found = statSync(file, { throwIfNoEntry: false });
  if (/\.xml$/i.test(file) || found?.isFile() !== true || found.size === 0) return true;
  const start = Buffer.alloc(5);
  withFile(file, "r", (opened) => readSync(opened, start));
  return start.toString("latin1") === "<?xml";
}

export function junitXml(suites: readonly JunitSuite[]): string {
  const ms = suites.reduce((sum, suite) => sum + suite.ms, 0);
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="lightcone" ${counts(suites.flatMap(casesOf), ms)}>`,
    ...suites.flatMap(suiteLines),
    "</testsuites>\n",
  ].join("\n");
}

/** A run that ended early must not pass, and a run without expectations must not look like one that never happened. */
function casesOf({ verdict: { results, broken, reachedEnd } }: JunitSuite): readonly Case[] {
  if (broken === null && results.length > 0) return results;
  const verdict = broken === null ? "holds" : "unknown";
  const words = reachedEnd ? "the run can be judged" : "the run reaches its end";
  return [...results, { words, verdict, found: broken ?? "" }];
}

function counts(cases: readonly Case[], ms: number): string {
  const count = (wanted: Case["verdict"]) => cases.filter(({ verdict }) => verdict === wanted).length;
  return `tests="${cases.length}" failures="${count("violated")}" errors="${count("unknown")}" time="${seconds(ms)}"`;
}

const seconds = (ms: number): string => (ms / 1_000).toFixed(3);

const textOf = (lines: readonly string[]): string => lines.map(markupOf).join("\n");

function suiteLines(suite: JunitSuite): string[] {
  const cases = casesOf(suite);
  const name = markupOf(suite.name);
  const output = suite.output ?? [];
  const caseLines = ({ words, verdict, found }: Case, index: number): string[] => {
    // GitLab shows only the first of several cases with one name.
    const twins = cases.slice(0, index).filter((other) => other.words === words).length;
    const title = markupOf(twins === 0 ? words : `${words} (${twins + 1})`);
    const start = `    <testcase classname="${name}" name="${title}" time="${seconds(suite.ms / cases.length)}"`;
    if (verdict === "holds") return [`${start}/>`];
    const tag = verdict === "violated" ? "failure" : "error";
    const lines = found.split("\n");
    const problem = `<${tag} type="${verdict}" message="${markupOf(lines[0]!)}">${textOf(lines)}</${tag}>`;
    return [`${start}>`, `      ${problem}`, "    </testcase>"];
  };
  return [
    `  <testsuite name="${name}" ${counts(cases, suite.ms)}>`,
    ...(suite.seed === undefined
      ? []
      : [`    <properties><property name="seed" value="${suite.seed}"/></properties>`]),
    ...cases.flatMap(caseLines),
    ...(output.length === 0 ? [] : [`    <system-out>${textOf(output)}</system-out>`]),
    "  </testsuite>",
  ];
}
