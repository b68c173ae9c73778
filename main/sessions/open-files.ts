/** Opens the session files that a person has named: by a double click, or after `lightcone lab`. */
import type { CommandParams } from "../../shared/contract/contract.ts";
import type { LabError } from "../../shared/contract/errors.ts";
import type { SessionInfo } from "../../shared/contract/state.ts";
import { isSystemFile } from "../../shared/text/code-file.ts";

/** The lab's `dispatch`, or `call` of a connection to it. */
export type CallLab = (name: "session.import", params: CommandParams<"session.import">) => Promise<unknown>;

export interface FilesOpened {
  /** In the order of the files, each once. */
  readonly sessions: readonly SessionInfo[];
  /** The files that were opened. */
  readonly paths: readonly string[];
  /** One sentence for each file that was not opened. */
  readonly problems: readonly string[];
}

const otherKinds = "To open a trace, a log or a scenario, drop it on the window of a lab.";
const systemFiles = "To start a system file, use lightcone lab --system.";

/** A file that the lab has already is not copied again. Never rejects. */
export async function openFiles(call: CallLab, paths: readonly string[]): Promise<FilesOpened> {
  const sessions = new Map<string, SessionInfo>();
  const opened: string[] = [];
  const problems: string[] = [];
  for (const path of paths) {
    try {
      const session = (await call("session.import", { path, reuse: true, checkLater: true })) as SessionInfo;
      sessions.set(session.id, session);
      opened.push(path);
    } catch (error) {
      const { code, message, reason } = error as LabError;
      const isOtherKind =
        code === "bad_session_file" && !/\.lightcone$/i.test(path) && reason !== "history_file";
      const advice = isSystemFile(path) ? `${otherKinds} ${systemFiles}` : otherKinds;
      problems.push(isOtherKind ? `${message} ${advice}` : message);
    }
  }
  return { sessions: [...sessions.values()], paths: opened, problems };
}
