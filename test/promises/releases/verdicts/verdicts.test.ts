/** Today's commands give the verdicts and exit codes that each release gave. ./main.ts has recorded those. */
import { execFile } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import { beforeAll, expect, it } from "vitest";
import { parse } from "yaml";
import { textOfFile } from "../../../docs/guides/guide.ts";
import { hasNoHistory, rewrittenFiles } from "../../../project/history.ts";
import { releaseNames } from "../surface.ts";
import { type Outcome, recordedFolder, type RecordedVerdicts } from "./inputs.ts";

/** Verdicts that a release has changed on purpose. Only earlier releases are excused. */
const corrections = [
  {
    command: "check only-writes.jsonl --model register",
    since: "0.1.0-2-139d98c",
    note: "A history of writes alone is unknown",
  },
  {
    command: "check count-answers-200.jsonl --model counter",
    since: "0.5.0",
    note: "a counter's value is impossible",
  },
];

const names = readdirSync(recordedFolder).map((file) => basename(file, ".yaml"));
const order = releaseNames();

/** A refused input may be accepted later, and an open verdict may be decided. */
function promisedOutcomes(name: string, { outcomes }: RecordedVerdicts): Record<string, Outcome> {
  const excused = corrections.filter(({ since }) => order.indexOf(name) < order.indexOf(since));
  const promised: Record<string, Outcome> = {};
  for (const [line, outcome] of Object.entries(outcomes)) {
    if (outcome.verdict === null || excused.some(({ command }) => command === line)) continue;
    if (outcome.verdict !== "unknown") promised[line] = outcome;
    // The rule of this release has become a flag.
    if (name === "0.5.0" && line.startsWith("check")) promised[`${line} --require-evidence`] = outcome;
  }
  return promised;
}

const releases = names.map((name, index) => {
  const recorded = parse(readFileSync(join(recordedFolder, `${name}.yaml`), "utf8")) as RecordedVerdicts;
  return { name, index, files: recorded.files, promised: promisedOutcomes(name, recorded) };
});

let today: Record<string, Outcome>[];
beforeAll(async () => {
  const inputs = releases.map(({ files, promised }) => ({ files, commands: Object.keys(promised) }));
  const running = promisify(execFile)(process.execPath, [join(import.meta.dirname, "main.ts"), "--repeat"]);
  running.child.stdin!.end(JSON.stringify(inputs));
  today = JSON.parse((await running).stdout) as typeof today;
});

it.each(releases)("keeps the verdicts and exit codes of $name", ({ index, promised }) => {
  const verdicts = Object.values(promised).map(({ verdict }) => verdict);
  expect(verdicts).toEqual(expect.arrayContaining(["valid", "invalid", "holds"]));
  expect(today[index], "A true verdict stays: put a stricter rule behind a flag").toEqual(promised);
});

it.each(corrections)("the correction of “$command” has its note", ({ note }) => {
  expect(textOfFile("docs/upgrading.md")).toContain(note);
});

it.skipIf(hasNoHistory())("each release has its verdicts as they were first committed", () => {
  expect(names.toSorted(), "`npm run verdicts` records a release").toEqual(order.toSorted());
  expect(rewrittenFiles(recordedFolder), "A release does not change: restore these files").toEqual([]);
});
