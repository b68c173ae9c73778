/** Finds the session that `lightcone export` reads. A scenario is simulated or played from its recording, and a sketch is imported. */
import { basename, join, resolve } from "node:path";
import { badInput } from "../../../shared/contract/errors.ts";
import { isSketch } from "../../../shared/formats/import/sketch.ts";
import { takesRarePaths } from "../../../shared/scenario/rare-paths.ts";
import { hasScenarioEnding } from "../../../shared/scenario/recognise.ts";
import { scratchDir } from "../../files/scratch.ts";
import { disposable } from "../../files/with-file.ts";
import { SessionFile } from "../../sessions/file.ts";
import type { RedactedSession } from "../../sessions/redacted.ts";
import { redacted } from "../../transfer/part.ts";
import { readScenario } from "../../scenario/read-scenario.ts";
import { hasRecording, leaveReplay } from "../../scenario/recorded-lesson.ts";
import { runFiles } from "../../scenario/run-file-names.ts";
import { namesAlgorithm } from "../run/algorithm-names.ts";
import { leaveRun } from "../../scenario/run-folder.ts";
import { asSessionFiles, readImport } from "../../transfer/import.ts";
import type { CodeFlags } from "../run/allow-code.ts";
import { scenarioFromArgument } from "../run/scenario-argument.ts";
import { scenarioPath } from "../run/scenario-path.ts";
import { simulateWithChanges } from "../run/scenario-run.ts";
import { sessionPath } from "../sessions/session-path.ts";
import type { Work } from "./work.ts";
import { isOnlyReal } from "../../../shared/scenario/only-real.ts";
import { assertKnownName, type Offer } from "../run/shipped-names.ts";

export const usualSeed = 1;

export interface InputWish extends CodeFlags {
  /** For a scenario. The default is {@link usualSeed}. */
  readonly seed: number | undefined;
  readonly version: string;
  readonly work: Work;
}

export const inputOffer: Offer = {
  first: [
    "01-happens-before",
    "12-quorum-not-linearizable",
    "36-paxos",
    "46-redis-sentinel-loses-writes",
    "48-raft-election",
  ],
  takesPublishedBugs: false,
  takesScenario: ({ cluster }, file) => !isOnlyReal(cluster) || hasRecording(file),
};

/** The file that an argument names. Throws LabError when there is none. */
export function inputPath(typed: string): string {
  assertKnownName(typed, inputOffer);
  return namesAlgorithm(typed) ? typed : sessionPath(scenarioPath(typed));
}

/** Calls `use` with the session of a file. One that had to be made is deleted afterwards. */
export async function withSessionOf(
  path: string,
  wish: InputWish,
  use: (session: RedactedSession) => Promise<void>,
): Promise<void> {
  const open = async (file: string) => {
    using session = disposable(SessionFile.open(resolve(file), true, undefined, wish.work.progress.show));
    await use(await redacted(session, wish.work.report));
  };
  const make = makerOf(path);
  if (wish.seed !== undefined && make !== simulated && make !== replayed)
    throw badInput(`${basename(path)} is not a scenario, so it takes no --seed.`);
  if (make === null) await open(path);
  else await wish.work.inFolder(scratchDir(), async (folder) => open(await make(path, folder, wish)));
}

function makerOf(path: string) {
  if (hasScenarioEnding(path)) return hasRecording(path) ? replayed : simulated;
  if (namesAlgorithm(path)) return simulated;
  return isSketch({ name: path, text: "" }) ? imported : null;
}

async function replayed(file: string, folder: string, { seed }: InputWish): Promise<string> {
  await leaveReplay(file, readScenario(file, file, true).text, seed, folder);
  return join(folder, runFiles.session);
}

async function simulated(
  file: string,
  folder: string,
  { seed = usualSeed, version, work, allowCode }: InputWish,
): Promise<string> {
  const named = await scenarioFromArgument(file, { allowCode });
  const { scenario, variant } = named;
  const buggify = takesRarePaths(scenario);
  const run = { scenario, seed, version, buggify };
  const { finished } = await simulateWithChanges(named, run, {
    signal: new AbortController().signal,
    onProgress: (_, events) => work.report({ words: `Simulating: ${events} events`, share: null }),
  });
  leaveRun(folder, finished, variant ? {} : { file });
  return join(folder, runFiles.session);
}

async function imported(
  file: string,
  folder: string,
  { version, work: { report } }: InputWish,
): Promise<string> {
  const [path] = await asSessionFiles(await readImport({ paths: [file], version, report }), folder, report);
  return path!;
}
