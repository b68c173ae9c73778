/** Notices: the lines with a time that a running node prints on standard error. A reason to end has no time. */
import { isPrintingJson, type LineFields, tell } from "./print.ts";

/** Receives a sentence for people who watch a node. Only a log of JSON has the fields. The level is "warn" unless given. */
export type Notice = (message: string, fields?: LineFields) => void;

export const tellNotice: Notice = (message, fields) =>
  isPrintingJson()
    ? tell(message, { level: "warn", ...fields })
    : tell(`${new Date().toISOString()} ${message}`);

/** The output of a node without its notices, including their indented lines. */
export const withoutNotices = (output: string): string =>
  output.replaceAll(/^\d{4}-\d\d-\d\dT[\d:.]+Z .*\n(?:  .*\n)*/gm, "");
