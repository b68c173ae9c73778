/**
 * Prints everything that the program writes to a terminal. Control characters are escaped, so that no text can steer
 * the terminal or look like a line that the program did not write. Each argument is one line; a line end inside of it
 * is shown, not printed. Secrets are hidden in all that goes to standard error (../files/secrets).
 */
import { jsonOf, escapeLine } from "../../shared/text/escape.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { withoutSecrets } from "../files/secrets.ts";

const written = (lines: readonly string[]) => lines.map((line) => `${escapeLine(line)}\n`).join("");

type Level = "info" | "warn" | "error";

/** What a line has in a log of JSON, besides its time and its message. */
export interface LineFields {
  readonly level?: Level;
  readonly [name: string]: unknown;
}

/** The fields of every line; null while lines are text. */
let commonFields: LineFields | null = null;

/** From now on, `print` and `tell` write each message as one JSON object, with these fields. */
export function printAsJson(fields: LineFields): void {
  commonFields = fields;
}

export const isPrintingJson = (): boolean => commonFields !== null;

const jsonLine = (level: Level, message: string, fields: LineFields = {}) =>
  `${jsonOf({ time: new Date().toISOString(), level, ...commonFields, message, ...fields })}\n`;

let isStatusShown = false;

/** Removes the status line, so that the next output begins at the left. */
function clearStatus(): void {
  if (isStatusShown) process.stderr.write("\r\x1b[K");
  isStatusShown = false;
}

/** Prints results on standard output. */
export function print(...lines: readonly string[]): void {
  if (lines.length === 0) return;
  clearStatus();
  process.stdout.write(
    isPrintingJson() ? lines.map((line) => jsonLine("info", line)).join("") : written(lines),
  );
}

/** Prints one JSON text and a line end on standard output. */
export function printJson(value: unknown, indent?: number): void {
  clearStatus();
  process.stdout.write(`${jsonOf(value, indent)}\n`);
}

/** Prints a complaint about the command line. The value of an unknown flag is left out, because it may be a secret. */
export const tellMistake = (text: string): void =>
  tell(text.trimEnd().replace(/(unknown option '(?:--?\w[\w-]*(?==)|-\w(?![a-z-]*'))).*'/s, "$1'"));

/** Prints errors and progress on standard error. In a message of several lines, all but the first are indented. */
export function tell(message: string, fields?: LineFields): void {
  const shown = withoutSecrets(message);
  clearStatus();
  if (isPrintingJson()) return void process.stderr.write(jsonLine("error", shown, fields));
  const [first = "", ...others] = shown.split("\n");
  process.stderr.write(written([first, ...others.map((line) => (line === "" ? "" : `  ${line.trim()}`))]));
}

/** Prints lines on standard error, each as it is. */
export function tellLines(lines: readonly string[]): void {
  clearStatus();
  process.stderr.write(written(lines.map(withoutSecrets)));
}

/** Prints the message of any thrown value. */
export const tellError = (error: unknown): void => tell(messageOf(error));

/**
 * A line that the next one replaces. If standard error is not a terminal, the lines are printed one below the other.
 */
export class StatusLine {
  readonly isTerminal: boolean = process.stderr.isTTY;

  show(text: string): void {
    const line = escapeLine(withoutSecrets(text));
    if (!this.isTerminal) {
      process.stderr.write(`${line}\n`);
      return;
    }
    const columns = process.stderr.columns ?? 200;
    process.stderr.write(`\r\x1b[K${line.slice(0, columns - 1)}`);
    isStatusShown = true;
  }

  /** The functions of this module do this before they print. */
  clear(): void {
    clearStatus();
  }
}

export const progressBar = (filled: number, width: number): string =>
  `[${"█".repeat(filled).padEnd(width, "·")}]`;
