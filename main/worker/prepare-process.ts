/**
 * What holds for a node's process from its first moment, before its flags are parsed: it never fails without a
 * sentence, it prints no secret, and SIGHUP does not end it.
 */
import { parseArgs } from "node:util";
import { isNodeId } from "../../shared/ids.ts";
import { matchName } from "../../shared/text/names.ts";
import { noteSecrets } from "../files/secrets.ts";
import { reportWatchedFiles } from "../files/watch.ts";
import { ownVariables } from "../terminal/environment.ts";
import { tellNotice } from "../terminal/notices.ts";
import { printAsJson, tell } from "../terminal/print.ts";
import { valueOfVariable } from "./variables.ts";

/**
 * `--log-format`: makes every line of a node process one JSON object.
 *
 * The format is chosen before the flags are parsed, because a mistake in them must be printed in it too.
 * `args` are the words of the command line. A format that does not exist is refused later, with the other options.
 */
function chooseLogFormat(args: readonly string[]): void {
  const options = { "log-format": { type: "string" }, "node-id": { type: "string" } } as const;
  const { values } = parseArgs({ args: [...args], options, strict: false });
  const valueOf = (name: keyof typeof options) => values[name] ?? valueOfVariable(`--${name}`, process.env);
  if (matchName(String(valueOf("log-format")), ["json"]) === undefined) return;
  const node = valueOf("node-id");
  printAsJson({ node: typeof node === "string" && isNodeId(node) ? node : null });
  // Node would print its warnings by itself, as text.
  process
    .removeAllListeners("warning")
    .on("warning", ({ name, message }) => tellNotice(`${name}: ${message}`));
}

/** `args` are the words of the command line. */
export async function prepareProcess(args: readonly string[]): Promise<void> {
  await noteSecrets(args, ownVariables(process.env));
  chooseLogFormat(args);
  // Rejections that nobody handles arrive here too.
  process.on("uncaughtException", (error: unknown) => endWith(describeCrash(error)));
  // A node ends by `process.exit`. Its event loop runs empty only if its start waits for a promise that nothing settles.
  process.prependListener("beforeExit", () =>
    endWith("The node failed: its startup is waiting for something that can no longer happen."),
  );
  process.on("SIGHUP", () => {
    if (reportWatchedFiles() > 0) return;
    tellNotice("SIGHUP changes nothing: the node has no TLS files or tokens file that it can read again.", {
      level: "info",
    });
  });
}

export const describeCrash = (error: unknown): string =>
  `The node failed: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`;

function endWith(sentence: string): never {
  tell(sentence);
  process.exit(1);
}
