/**
 * Recorded runs of programs. Where a mistake is all in the answers, running the program again adds nothing to the test
 * of the judges. ./record.ts makes the files, and ./recorded.long.test.ts runs the same cases live.
 */
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { brotliCompress, brotliDecompressSync, constants } from "node:zlib";
import { exitCodes, terminalLines } from "../../../main/cli/run/report.ts";
import { commandWithFlags, type TestFlags } from "../../../main/kinds/program/cli/flags.ts";
import { scenarioOfFlags } from "../../../main/kinds/program/cli/scenario.ts";
import { realRun, reportOfRun } from "../../../main/scenario/run-folder.ts";
import { type Columns, fromColumns, toColumns } from "../../../shared/formats/html-page/columns.ts";
import { failureOf } from "../../../shared/report/lines.ts";
import { judge } from "../../../shared/scenario/expectations/judge.ts";
import type { RunRecord } from "../../../shared/scenario/run.types.ts";
import type { Scenario } from "../../../shared/scenario/schema.ts";
import { type Case, type Outcome, refutedIn } from "./case.ts";
import { upgraded } from "../../../shared/trace/upgrade.ts";

export const recordings = join(import.meta.dirname, "recordings");

const flagsOf = ({ input }: Case): readonly string[] => ("flags" in input ? input.flags : []);

/** A change of the flags gives another name, so the case needs a new recording. `--bin` has paths of this machine. */
export function fileOf(wanted: Case): string {
  const flags = flagsOf(wanted).toSpliced(flagsOf(wanted).indexOf("--bin"), 2);
  const hash = createHash("sha256")
    .update([wanted.title, ...flags].join(" "))
    .digest("hex");
  const [workload, , mistake] = wanted.title.split(/[:,] /);
  return `${workload}-${mistake!.replaceAll(" ", "-")}-${hash.slice(0, 6)}.json.br`;
}

export function scenarioOf(wanted: Case): Scenario {
  const command = commandWithFlags().exitOverride().parse(flagsOf(wanted), { from: "user" });
  return scenarioOfFlags(command.opts<TestFlags>(), []).scenario;
}

/** It does not block, because other runs go on meanwhile. */
export async function writeRecording(wanted: Case, record: RunRecord): Promise<void> {
  const text = JSON.stringify({ ...record, events: toColumns(record.events), snapshots: undefined });
  const params = { [constants.BROTLI_PARAM_QUALITY]: 9 };
  writeFileSync(join(recordings, fileOf(wanted)), await promisify(brotliCompress)(text, { params }));
}

function readRecording(wanted: Case): RunRecord {
  const text = brotliDecompressSync(readFileSync(join(recordings, fileOf(wanted)))).toString();
  const { events, calls, ...record } = JSON.parse(text) as Omit<RunRecord, "events"> & { events: Columns };
  return {
    ...record,
    events: upgraded(fromColumns(events, 1)),
    // JSON has null for the infinity of a call that is under way.
    calls: calls.map((call) => ({ ...call, returned: call.returned ?? Infinity })),
    snapshots: new Map(),
  };
}

/** Judges and explains the recording, and prints its report as the command does. */
export function judgeRecording(wanted: Case): Outcome {
  const [scenario, record] = [scenarioOf(wanted), readRecording(wanted)];
  const verdict = judge(scenario, record, { states: 1_000_000, isTimeUp: () => false });
  const run = realRun(scenario.name, "", { seed: 1, version: "test", verdict, record, ms: 0 });
  const report = reportOfRun(run, { again: { command: "lightcone maelstrom test" } });
  const files = { folder: "run", reportFile: "run/report.html", page: null, output: null, phases: () => [] };
  const lines = terminalLines({ ...run, ...files, report, events: record.events.length }, {}, Infinity);
  const [output, explanation] = [`${lines.join("\n")}\n`, failureOf(report)?.explanation];
  return { status: exitCodes[verdict.verdict], output, explanation, refuted: refutedIn(verdict) };
}
