/**
 * `--log-format`: makes every line of a node process one JSON object.
 *
 * The format is chosen before the flags are parsed, because a mistake in them must be printed in it too.
 */
import { parseArgs } from "node:util";
import { isNodeId } from "../../shared/ids.ts";
import { matchName } from "../../shared/text/names.ts";
import { printAsJson } from "../terminal/print.ts";
import { tellNotice } from "../terminal/notices.ts";
import { valueOfVariable } from "./variables.ts";

/** `args` are the words of the command line. A format that does not exist is refused later, with the other options. */
export function chooseLogFormat(args: readonly string[]): void {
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
