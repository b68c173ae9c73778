import { join } from "node:path";
import { newSessionId } from "../../../main/sessions/sessions.ts";
import { SessionFile } from "../../../main/sessions/file.ts";
import { eventsOf } from "../lab/events.ts";

/** Makes a small session file, as somebody else might send it, and returns its path. The session has the file's name. */
export function sessionFileIn(folder: string, name: string, events = 10): string {
  const path = join(folder, name);
  const file = SessionFile.create(path, { id: newSessionId(), name, createdAt: 0, recordedBy: "0.0.0" });
  file.append(eventsOf("node-1", 7, 1, events));
  file.close();
  return path;
}
