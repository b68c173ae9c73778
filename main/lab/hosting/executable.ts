/**
 * Says why a file cannot run on this machine, from its rights and its first bytes. The system itself only says "no such
 * file" for a missing interpreter, and passes a file of an unknown format to the shell.
 */
import { accessSync, constants, existsSync, readdirSync, statSync } from "node:fs";
import { basename, delimiter, extname, isAbsolute, join } from "node:path";
import { listed } from "../../../shared/text/listed.ts";
import { readAtMost } from "../../files/text.ts";
import { withoutAppImage } from "./app-image.ts";

const interpreters: Readonly<Record<string, string>> = {
  ".py": "python3",
  ".js": "node",
  ".mjs": "node",
  ".cjs": "node",
  ".ts": "node",
  ".rb": "ruby",
  ".pl": "perl",
  ".php": "php",
  ".lua": "lua",
  ".exs": "elixir",
  ".clj": "bb",
  ".sh": "sh",
  ".jar": "java -jar",
  ".bat": "cmd /c",
  ".cmd": "cmd /c",
};
const sourceEndings = new Set([".go", ".rs", ".c", ".cc", ".cpp", ".java", ".kt", ".cs", ".hs", ".zig"]);

/** The field `e_machine` of an ELF file, with Node's names of the processors that run it. */
const processors: Readonly<Record<number, readonly string[]>> = {
  0x03: ["ia32", "x64"],
  0x28: ["arm", "arm64"],
  0x3e: ["x64"],
  0xb7: ["arm64"],
  0xf3: ["riscv64"],
};
const systemNames: Readonly<Record<string, string>> = { linux: "Linux", darwin: "macOS", win32: "Windows" };
const headBytes = 256;

interface Machine {
  readonly platform: string;
  readonly arch: string;
  /** Linux can be set up to run the programs of other systems and processors. */
  readonly hasEmulator: boolean;
}

export const isScriptName = (name: string): boolean => Object.hasOwn(interpreters, extname(name));

export function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch (error) {
    // Windows refuses `stat` on the aliases of programs from its Store, such as python.exe, but starts them.
    const mayBeAlias = process.platform === "win32" && (error as NodeJS.ErrnoException).code === "EACCES";
    return mayBeAlias && hasAccess(path, constants.F_OK);
  }
}

function hasAccess(path: string, mode: number): boolean {
  try {
    accessSync(path, mode);
    return true;
  } catch {
    return false;
  }
}

/** The PATH of an ordinary user on Debian lacks some of these, and that of a desktop app on macOS the others. */
export const usualFolders: readonly string[] = [
  "/usr/local/bin",
  "/usr/local/sbin",
  "/usr/sbin",
  "/opt/homebrew/bin",
  "/opt/homebrew/sbin",
];

/** Relative folders of the PATH do not count, because a program starts in another folder. */
export const pathFolders = (): string[] =>
  (withoutAppImage(process.env)["PATH"] ?? "").split(delimiter).filter(isAbsolute);

/** The last sentence about a program that was not found. */
export const whereLooked = (folders: readonly string[] = pathFolders()): string =>
  folders.length === 0 ? "The PATH is empty." : `The lab has looked in ${listed([...new Set(folders)])}.`;

/** The files of this name in these folders, whether they may run or not. */
export function filesNamed(name: string, folders: readonly string[]): string[] {
  if (name === "" || /[/\\]/.test(name)) return [];
  const names = process.platform === "win32" ? [name, `${name}.exe`, `${name}.com`] : [name];
  return folders.flatMap((folder) => names.map((each) => join(folder, each))).filter(isFile);
}

export const isOnPath = (name: string): boolean => filesNamed(name, pathFolders()).some(mayRun);

/** A sentence that says what to do; null when nothing is known to be wrong. A test may pass another machine. */
export function problemOfProgram(path: string, machine: Machine = thisMachine()): string | null {
  if (!isFile(path)) {
    return statSync(path).isDirectory()
      ? `${path} is a folder: name the program in it, after building it if its language needs that.`
      : `${path} is not a regular file: name the file of the program.`;
  }
  let head: Buffer;
  try {
    head = readAtMost(path, headBytes);
  } catch {
    return mayRun(path) ? null : `${path} cannot be read: check its permissions.`;
  }
  if (head.length === 0) return `${path} is empty: write or build the program first.`;
  const system = systemOf(head);
  const problem =
    system === null
      ? problemOfScript(path, head, machine.platform)
      : problemOfBinary(path, head, system, machine);
  if (problem !== null || mayRun(path)) return problem;
  const other = system === null ? `, or give a command such as ${exampleFor(path, machine.platform)}` : "";
  return `${path} is not executable: run chmod +x on it${other}.`;
}

function systemOf(head: Buffer): string | null {
  const magic = head.toString("hex", 0, 4);
  if (magic === "7f454c46" && head.length >= 20) return "linux";
  if (["cffaedfe", "cefaedfe", "cafebabe"].includes(magic)) return "darwin";
  // A portable executable begins with "MZq", and runs on all systems.
  return magic.startsWith("4d5a") && !magic.startsWith("4d5a71") ? "win32" : null;
}

function problemOfBinary(
  path: string,
  head: Buffer,
  system: string,
  { platform, arch, hasEmulator }: Machine,
): string | null {
  if (extname(path) === ".class")
    return `${path} is a Java class: give a command such as java -cp FOLDER CLASS.`;
  if (!Object.hasOwn(systemNames, platform) || hasEmulator) return null;
  if (system !== platform)
    return `${path} is a program for ${systemNames[system]}, and this is ${systemNames[platform]}: build it again on this machine.`;
  const fitting = system === "linux" ? processors[head.readUInt16LE(18)] : undefined;
  if (fitting === undefined || fitting.includes(arch)) return null;
  return `${path} is built for ${fitting[0]} processors, and this one is ${arch}: build it again on this machine.`;
}

function problemOfScript(path: string, head: Buffer, platform: string): string | null {
  const [first = ""] = head.toString("utf8").split("\n");
  const ending = extname(path);
  const command = `give a command such as ${exampleFor(path, platform)}`;
  if (first.startsWith("MZq")) return null;
  if (platform === "win32") return `Windows cannot start ${path} by itself: ${command}.`;
  if (first.startsWith("\uFEFF#!"))
    return `${path} has a byte order mark before its #! line: save it as UTF-8 without one, or ${command}.`;
  if (!first.startsWith("#!")) {
    if (sourceEndings.has(ending))
      return `${path} is source code: build it, and name the program that results.`;
    if (head.includes(0)) return `${path} is not a program that this system can start: ${command}.`;
    // The system passes such a file to the shell, which is right only for a shell script.
    if (ending === ".sh") return null;
    return `${path} does not begin with a #! line that names its interpreter: add one, or ${command}.`;
  }
  if (first.endsWith("\r"))
    return `${path} has Windows line endings, which break its #! line: save it with LF line endings, or ${command}.`;
  const missing = missingInterpreter(first);
  if (missing === null) return null;
  const begins = `${path} begins with "${first}", but`;
  const advice = `install it, change that line, or ${command}.`;
  return missing.isName
    ? `${begins} there is no ${missing.program} on the PATH: ${advice} ${whereLooked()}`
    : `${begins} this machine has no ${missing.program}: ${advice}`;
}

/** `isName` says that it was looked up on the PATH. */
function missingInterpreter(shebang: string): { program: string; isName: boolean } | null {
  const [interpreter = "", ...words] = shebang.slice(2).trim().split(/\s+/);
  if (!mayRun(interpreter)) return { program: interpreter || "such interpreter", isName: false };
  const name = words[0] === "-S" ? words[1] : words[0];
  if (basename(interpreter) !== "env" || name === undefined || /^-|=/.test(name)) return null;
  return isOnPath(name) || mayRun(name) ? null : { program: name, isName: !name.includes("/") };
}

function exampleFor(path: string, platform: string): string {
  const name = isScriptName(path) ? basename(path) : "node.py";
  const usual = interpreters[extname(name)]!;
  // On Windows, python3 often only leads to the Store.
  const interpreter = usual === "python3" && platform === "win32" ? "python" : usual;
  return `"${interpreter} ${name.includes(" ") ? `'${name}'` : name}"`;
}

export const mayRun = (path: string): boolean => hasAccess(path, constants.X_OK) && isFile(path);

function thisMachine(): Machine {
  const folder = "/proc/sys/fs/binfmt_misc";
  const formats = existsSync(folder) ? readdirSync(folder) : [];
  const hasEmulator = formats.some((name) => /qemu|rosetta|wsl|wine/i.test(name));
  return { platform: process.platform, arch: process.arch, hasEmulator };
}
