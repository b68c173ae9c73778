/**
 * Rules for the arguments of every command: a path may begin with `~` even if no shell has replaced it; a choice may be
 * in upper or lower case, so that `--preset LAN` means `lan`; `--help` shows defaults as they are typed; and text that
 * is not UTF-8 is refused.
 */
import { type Command, InvalidArgumentError } from "commander";
import { LabError } from "../../shared/contract/errors.ts";
import { matchName, suggestion } from "../../shared/text/names.ts";
import { userPath } from "../files/path.ts";

/** Parses an option's path with {@link userPath}. */
export function typedPath(text: string): string {
  try {
    return userPath(text);
  } catch (error) {
    if (error instanceof LabError) throw new InvalidArgumentError(error.message);
    throw error;
  }
}

/** The same for an option that may be repeated. */
export const typedPaths = (text: string, before: readonly string[] = []): string[] => [
  ...before,
  typedPath(text),
];

/** Placeholders in `--help` that stand for a path: `--data-dir <dir>`, `<history>`. */
const pathPlaceholder = /^<?(algorithm|dir|data-dir|folder|file|path|yaml|history|log|scenario|snapshot)>?$/;

/** Applies these rules to every option and argument of the command that has no parser of its own. */
export function addArgumentParsers(command: Command): void {
  for (const option of command.options) {
    const value = option.flags.split(/[ =]/).at(-1) ?? "";
    if (!pathPlaceholder.test(value)) continue;
    if (Array.isArray(option.defaultValue)) option.argParser(typedPaths);
    else if (option.parseArg === undefined) option.argParser(typedPath);
  }
  for (const argument of command.registeredArguments) {
    if (pathPlaceholder.test(argument.name())) argument.argParser(typedPath);
  }
  for (const each of [...command.options, ...command.registeredArguments]) {
    if (each.argChoices !== undefined) each.argParser(choiceOf(each.argChoices));
    if (each.defaultValue !== undefined) each.defaultValueDescription ??= typed(each.defaultValue);
  }
}

/** Shows a default as a user would type it. */
function typed(value: unknown): string {
  const text = typeof value === "string" ? value : JSON.stringify(value);
  return ["null", "[]", "{}"].includes(text) ? "none" : text;
}

export const choiceOf = (choices: readonly string[]) => (written: string) => {
  const matched = matchName(written, choices);
  if (matched !== undefined) return matched;
  throw new InvalidArgumentError(
    `Allowed choices are ${choices.join(", ")}${suggestion(written, choices) || "."}`,
  );
};

/**
 * Node replaces everything that is not UTF-8 by the same character: two different keys would become one, and no file
 * would be found.
 */
export function refuseUnreadable(command: Command, args: readonly string[]): void {
  const unreadable = args.find((arg) => arg.includes("\uFFFD"));
  if (unreadable === undefined) return;
  command.error(
    `error: "${unreadable}" contains a character that is not UTF-8: set the terminal to UTF-8, and use UTF-8 file names`,
  );
}
