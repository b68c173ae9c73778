/**
 * The command of a program, from what a user has typed or written. A program runs in a temporary folder, so the paths
 * in its command are made absolute here. Nothing is started.
 */
import { statSync } from "node:fs";
import { extname, isAbsolute, resolve } from "node:path";
import { badInput } from "../../../../shared/contract/errors.ts";
import { escapeLine } from "../../../../shared/text/escape.ts";
import { userPath } from "../../../files/path.ts";
import {
  isFile,
  isOnPath,
  isScriptName,
  problemOfProgram,
  whereLooked,
} from "../../../lab/hosting/executable.ts";

/**
 * `bin` is a path, which may have spaces, or a command such as `python3 node.py`. Relative paths begin at `folder`.
 * Throws LabError when the program cannot run.
 */
export function commandOf(bin: string, args: readonly string[] = [], folder = process.cwd()): string[] {
  const typed = bin.trim();
  const words = wordsOf(typed);
  const [first = ""] = words;
  const isProgram = (word: string) => isFile(pathOf(word, folder)) || isOnPath(word);
  const isMissingPath = words.length > 1 && hasFolder(first) && !isProgram(first);
  const isOnePath = isMissingPath || exists(pathOf(typed, folder));
  return resolveCommand([...(isOnePath ? [typed] : words), ...args], folder);
}

/** The same for a command that is a list already, as in a scenario. Its own result passes unchanged. */
export function resolveCommand(command: readonly string[], folder: string): string[] {
  const [name = "", ...args] = command;
  if (name === "")
    throw refusal("The program has no name: give its file, or a command such as node echo.js.");
  if (command.some((word) => word.includes("\0")))
    throw refusal("The command has a NUL character: remove it.");
  const path = pathOf(name, folder);
  const resolved = args.map((arg) => resolveArgument(arg, folder));
  // A file named `node` or `python3` in the folder does not hide the interpreter.
  if (isOnPath(name) && (args.length > 0 || !isFile(path))) {
    const [script = ""] = resolved;
    if (isScriptName(script) && !script.startsWith("-") && !exists(pathOf(script, folder)))
      throw refusal(`There is no file ${pathOf(script, folder)}: check the path after ${name}.`);
    return [name, ...resolved];
  }
  const file = process.platform === "win32" && !exists(path) && isFile(`${path}.exe`) ? `${path}.exe` : path;
  if (!exists(file)) throw refusal(notFound(name, path, folder));
  const problem = problemOfProgram(file);
  if (problem !== null) throw refusal(problem);
  return [file, ...resolved];
}

const refusal = (sentence: string) => badInput(escapeLine(sentence));

const notFound = (name: string, path: string, folder: string): string =>
  hasFolder(name) || extname(name) !== ""
    ? `There is no file ${path}: build the program first, or check its path.`
    : `There is no program "${name}" in ${folder} or on the PATH: install it, or give its whole path. ${whereLooked()}`;

/** A plain word that happens to name a folder stays as it is, like the module in `python3 -m node`. */
function resolveArgument(arg: string, folder: string): string {
  const { flag, value } = partsOf(arg);
  if (value === "" || value.startsWith("-") || isAbsolute(value)) return arg;
  const path = pathOf(value, folder);
  const isPath = isFile(path) || ((hasFolder(value) || value.startsWith(".")) && exists(path));
  return isPath ? flag + path : arg;
}

/** The full path with which a word ends, if it exists. Only such a path is found again when it is written as a relative one. */
export function fullPathIn(word: string): string | undefined {
  const { value } = partsOf(word);
  return isAbsolute(value) && exists(value) ? value : undefined;
}

function partsOf(word: string): { flag: string; value: string } {
  const [, flag = "", value = ""] = /^(--[\w-]+=)?(.*)$/s.exec(word)!;
  return { flag, value };
}

/** Splits at spaces outside of quotes. A backslash is an ordinary character, as in the paths of Windows. */
const wordsOf = (text: string): string[] =>
  (text.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []).map((word) => word.replace(/"([^"]*)"|'([^']*)'/g, "$1$2"));

const hasFolder = (word: string) => /[/\\]/.test(word);

const pathOf = (word: string, folder: string) =>
  resolve(folder, /^~[/\\]/.test(word) ? userPath(word) : word);

function exists(path: string): boolean {
  try {
    return statSync(path, { throwIfNoEntry: false }) !== undefined;
  } catch {
    // The name is too long, leads through a file, or is an alias of Windows.
    return isFile(path);
  }
}
