/** Reads a recorded session for the commands that go through all of its events. */
import { basename, resolve } from "node:path";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { SessionFile } from "../../sessions/file.ts";
import { tell } from "../../terminal/print.ts";
import { ProgressLine } from "../../terminal/progress.ts";

/** Calls `use` with the events and the name of the session, and then says what may be wrong with the file. */
export function withRecorded(file: string, use: (eventLog: EventLog, name: string) => void): void {
  using progress = new ProgressLine();
  const session = SessionFile.open(resolve(file), true, undefined, progress.show);
  try {
    const eventLog = new EventLog();
    for (const page of session.pages()) {
      eventLog.append(page);
      progress.show({ words: "Reading the recording", share: eventLog.size / session.last });
    }
    use(eventLog, session.meta.name);
  } finally {
    // The note may explain a refusal too.
    if (session.note !== null) tell(`${basename(file)}: ${session.note}`);
    session.close();
  }
}
