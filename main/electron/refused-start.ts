/** Ends a start that has failed, after telling the person why. */
import { app, shell } from "electron";
import { LabError } from "../../shared/contract/errors.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { connect } from "../client/main.ts";
import { openFiles } from "../sessions/open-files.ts";
import { addressShowing } from "../web/running.ts";
import { reportFailure } from "./failure.ts";
import { logAndTell } from "./log.ts";
import { reportUnopened } from "./opened-files.ts";

const title = "Lightcone cannot start.";

/** Somebody who has typed `lightcone lab` reads the reason in the terminal. */
export async function refuseStart(cause: unknown, isFromTerminal: boolean): Promise<void> {
  const advice = cause instanceof LabError ? "" : "\n\nIf this happens again, install Lightcone again.";
  if (isFromTerminal) logAndTell(messageOf(cause));
  else await reportFailure({ title, text: messageOf(cause) + advice, choices: ["Quit"], cause });
  app.exit(1);
}

/** For a start while `lightcone lab` shows the data directory in a browser: the files can be opened there. */
export async function offerRunningLab(address: string, files: readonly string[]): Promise<void> {
  const choice = await reportFailure({
    title: "A lab is running already, in the browser.",
    text: "Only one lab can use the data folder. Go on in the browser, or end that lab with Ctrl+C in its terminal and start Lightcone again.",
    choices: ["Open in the browser", "Quit"],
  });
  if (choice === "Open in the browser") {
    const lab = await connect({ address });
    const { sessions, problems } = await openFiles((...call) => lab.call(...call), files);
    lab.close();
    await reportUnopened(problems);
    await shell.openExternal(addressShowing(address, sessions));
  }
  app.exit(0);
}
