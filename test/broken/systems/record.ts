/**
 * `npm run record:systems` records the cases of the table that lack a recording, and deletes the recordings of no case.
 * With `-- --all` it records all anew, which is needed when a run records other facts.
 */
import { existsSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { runScenario } from "../../../main/scenario/real-run.ts";
import { workerEntry } from "../../entries.ts";
import { scrub } from "../../record/scrub.ts";
import build from "../../setup.ts";
import { type Case, complaintAbout, placesOf } from "./case.ts";
import { fileOf, judgeRecording, recordings, scenarioOf, writeRecording } from "./recording.ts";
import { cases } from "./table.ts";

const { values: flags } = parseArgs({ options: { all: { type: "boolean", default: false } } });
const recorded = cases.filter(({ isRecorded }) => isRecorded);

/** A run that does not get the verdict of its row is not kept. */
async function record(wanted: Case): Promise<void> {
  const run = await runScenario({ scenario: scenarioOf(wanted), seed: 1, workerEntry, version: "test" });
  await writeRecording(wanted, scrub(run.record));
  const outcome = judgeRecording(wanted);
  const complaint = complaintAbout(wanted, outcome);
  if (complaint === undefined) return console.log(fileOf(wanted));
  rmSync(join(recordings, fileOf(wanted)));
  console.error(`${wanted.title}: ${complaint}\n${outcome.output}`);
  process.exitCode = 1;
}

build();
for (const file of new Set(readdirSync(recordings)).difference(new Set(recorded.map(fileOf))))
  rmSync(join(recordings, file));
const lacking = recorded.filter((wanted) => flags.all || !existsSync(join(recordings, fileOf(wanted))));
await Promise.all(lacking.map((wanted) => placesOf.program(() => record(wanted))));
