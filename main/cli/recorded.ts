/** Reads a recorded session for the commands that go through all of its events. */
import { existsSync } from "node:fs";
import { basename, resolve } from "node:path";
import { LabError } from "../../shared/contract/errors.ts";
import { History } from "../../shared/trace/history.ts";
import { SessionFile } from "../sessions/file.ts";
import { tell } from "../terminal/print.ts";

const pageLimit = 10_000;

/** Calls `use` with all events of the session, and then says what may be wrong with the file. */
export function withRecorded(file: string, use: (history: History, name: string) => void): void {
  if (!existsSync(file)) throw new LabError("bad_input", `There is no file ${file}.`);
  const session = SessionFile.open(resolve(file), true);
  try {
    const history = new History();
    for (let after = 0; after < session.last;) {
      const page = session.page(after, pageLimit);
      history.append(page);
      after = page.at(-1)?.id ?? session.last;
    }
    use(history, session.meta.name);
    if (session.note !== null) tell(`${basename(file)}: ${session.note}`);
  } finally {
    session.close();
  }
}
