/** The recordings that earlier releases have stored, opened as a user opens them. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import { recordingOf } from "../../../main/scenario/recorded-lesson.ts";
import { SessionFile } from "../../../main/sessions/file.ts";
import type { RecordedEvent, TraceEvent } from "../../../shared/events/event.ts";
import { temporaryDir } from "../lab/temporary.ts";

function eventsIn(path: string): RecordedEvent[] {
  const file = SessionFile.open(path, true);
  try {
    return [...file.pages()].flat();
  } finally {
    file.close();
  }
}

/** Stores the events in a session file as they are, and opens that file. */
export function reopened(events: readonly TraceEvent[]): RecordedEvent[] {
  const path = join(temporaryDir(), "old.lightcone");
  const file = SessionFile.create(path, { id: "old", name: "Old", createdAt: 0, recordedBy: "0.9.0" });
  file.append(events);
  file.close();
  return eventsIn(path);
}

/** `name` is relative to this folder: a session file, a list of events, or a lesson that has a recording. */
export function oldEvents(name: string): readonly RecordedEvent[] {
  const stored = join(import.meta.dirname, name);
  if (name.endsWith(".yaml")) return recordingOf(stored).runs[0]!.events;
  const bytes = readFileSync(stored);
  if (name.endsWith(".json.gz")) return reopened(JSON.parse(gunzipSync(bytes).toString()) as TraceEvent[]);
  const path = join(temporaryDir(), "old.lightcone");
  writeFileSync(path, name.endsWith(".br") ? brotliDecompressSync(bytes) : bytes);
  return eventsIn(path);
}
