/** Plays a lesson from its recording: judges the recorded runs, and makes the session that its slides are drawn from. */
import { noAnnotations } from "../../contract/annotations.ts";
import { badInput, LabError } from "../../contract/errors.ts";
import { usualSeed } from "../../contract/runs.ts";
import type { Source } from "../../contract/source.ts";
import { explainRun } from "../../report/explained.ts";
import { judge } from "../../scenario/expectations/judge.ts";
import { parseLesson } from "../../scenario/parse.ts";
import type { RunVerdict } from "../../scenario/run.types.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { WholeSession } from "../import/session.ts";
import { type LessonRecording, recordingFileOf, scriptOf } from "./format.ts";

export interface Replayed {
  readonly verdict: RunVerdict;
  readonly session: WholeSession & { readonly events: readonly RecordedEvent[]; readonly source: Source };
}

const limits = { states: 1_000_000, isTimeUp: () => false };

/** `file` is the scenario's name without its folder. Throws LabError, and ScenarioError for a mistake in `text`. */
export function replay(file: string, text: string, recording: LessonRecording, seed = usualSeed): Replayed {
  const { server, recordedBy, script, runs } = recording;
  if (seed !== usualSeed)
    throw new LabError(
      "refused",
      `${file} is played from a recording of ${server}, which has no other seed: run it on real servers with "lightcone run".`,
    );
  const { scenario, twins } = parseLesson(text, file);
  if (script !== scriptOf(text, file) || runs.length !== twins.length + 1)
    throw badInput(
      `${recordingFileOf(file)} was recorded with another cluster or other steps than ${file} has now: record it again, or delete it.`,
    );
  const record = runs[0]!;
  const verdict = judge(scenario, record, limits);
  const changes = twins.map((twin, index) => ({
    holds: judge(twin, runs[index + 1]!, limits).verdict === "holds",
    events: runs[index + 1]!.events,
  }));
  const holds = verdict.verdict === "holds";
  const source: Source = {
    format: 1,
    kind: "scenario",
    file,
    text,
    seed,
    holds,
    recorded: { server, changes },
  };
  const meta = {
    name: `${scenario.name}, recorded`,
    createdAt: Math.floor(record.events[0]!.at),
    recordedBy,
  };
  return {
    verdict,
    session: { meta, events: explainRun(record, verdict).events, annotations: noAnnotations, source },
  };
}
