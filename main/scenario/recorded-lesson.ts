/** Plays a lesson from the recording that stands beside its file. */
import { readFileSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { gunzipSync } from "node:zlib";
import {
  damagedRecording,
  type LessonRecording,
  readLessonRecording,
  recordingBytesMax,
  recordingFileOf,
} from "../../shared/formats/recorded-lesson/format.ts";
import { replay, type Replayed } from "../../shared/formats/recorded-lesson/replay.ts";
import { writeRecording } from "../transfer/recording.ts";
import { runFiles } from "./run-file-names.ts";

export const hasRecording = (scenarioFile: string): boolean =>
  statSync(recordingFileOf(scenarioFile), { throwIfNoEntry: false })?.isFile() === true;

/** Throws LabError. */
export function recordingOf(scenarioFile: string): LessonRecording {
  const file = recordingFileOf(scenarioFile);
  return readLessonRecording(unpacked(readFileSync(file), basename(file)), basename(file));
}

/** Leaves the session in `folder`, under the name that it has in the folder of a run. Rejects with LabError. */
export async function leaveReplay(
  scenarioFile: string,
  text: string,
  seed: number | undefined,
  folder: string,
): Promise<Replayed> {
  const replayed = replay(basename(scenarioFile), text, recordingOf(scenarioFile), seed);
  await writeRecording(join(folder, runFiles.session), replayed.session, () => Promise.resolve());
  return replayed;
}

function unpacked(bytes: Buffer, name: string): string {
  try {
    return gunzipSync(bytes, { maxOutputLength: recordingBytesMax }).toString();
  } catch {
    throw damagedRecording(name, "it is not whole gzip, or it is too large");
  }
}
