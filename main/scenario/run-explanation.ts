/** Reads the explanation of a failure from the folder of its run, for the commands that did not play the run themselves. */
import { join } from "node:path";
import type { Explanation } from "../../shared/explain/explanation.ts";
import { failuresIn } from "../../shared/explain/failure.ts";
import { storedExplanation } from "../../shared/explain/stored.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { EventLog } from "../../shared/trace/event-log.ts";
import { disposable } from "../files/with-file.ts";
import { SessionFile } from "../sessions/file.ts";
import { runFiles } from "./run-file-names.ts";

/** Number of events at the end of a recording that are searched for verdicts before all are read. */
const closingCount = 100;

export const closingEvents = (session: SessionFile): RecordedEvent[] =>
  session.page(Math.max(0, session.last - closingCount), closingCount);

/** That of the run's first failure. Undefined when it has none, or somebody has deleted or damaged its recording. */
export function readExplanation(folder: string): Explanation | undefined {
  try {
    using session = disposable(SessionFile.open(join(folder, runFiles.session), false));
    const [stored] = closingEvents(session).flatMap((event) => storedExplanation(event) ?? []);
    return stored ?? failuresIn(EventLog.of([...session.pages()].flat()))[0]?.explanation;
  } catch {
    return undefined;
  }
}
