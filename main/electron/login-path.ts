/**
 * Gives the application the PATH that its user has in a terminal. The Finder and the launchers of Linux start it without
 * the folders that a shell's profile adds, such as those of Homebrew, nvm and pyenv.
 *
 * A profile is somebody's own code. It may print anything, wait for a key, start a daemon that keeps the output open, or
 * never end. So the answer stands between marks, is taken as soon as it is there, and has a time limit.
 */
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { existsSync, globSync } from "node:fs";
import { homedir, userInfo } from "node:os";
import { basename, isAbsolute, join } from "node:path";
import { messageOf } from "../../shared/text/phrases.ts";
import { withoutAppImage } from "../lab/hosting/app-image.ts";
import { pathFolders, usualFolders } from "../lab/hosting/executable.ts";

const answerMsMax = 10_000;
/** Of what a shell prints, only so much of the end is kept. */
const keptLengthMax = 200_000;

/** Where Python and Node are installed for one user, from the home folder. Of nvm's versions the newest comes first. */
const homeFolders = [
  ".local/bin",
  ".pyenv/shims",
  ".asdf/shims",
  ".local/share/mise/shims",
  ".volta/bin",
  ".nvm/versions/node/*/bin",
];

/**
 * Sets the PATH of this process, and so of its later children: the login shell's folders, then its own, then the usual
 * ones. Resolves to a text for the log, and never rejects.
 */
export async function takeLoginPath(limitMs = answerMsMax): Promise<string> {
  let ofShell: string[] = [];
  let outcome = "The login shell reported its PATH.";
  try {
    ofShell = (await pathOfShell(loginShell(), limitMs)).split(":").filter(isAbsolute);
  } catch (error) {
    outcome = `The login shell did not report its PATH (${messageOf(error)}).`;
  }
  const path = [...new Set([...ofShell, ...pathFolders(), ...installedFolders()])].join(":");
  process.env["PATH"] = path;
  return `${outcome} The lab looks for programs in ${path}`;
}

const loginShell = (): string => process.env["SHELL"] || userInfo().shell || "/bin/sh";

function installedFolders(): string[] {
  const home = homedir();
  const own = homeFolders.flatMap((pattern) =>
    globSync(pattern, { cwd: home }).toSorted((a, b) => b.localeCompare(a, "en", { numeric: true })),
  );
  return [...own.map((folder) => join(home, folder)), ...usualFolders, "/usr/bin", "/bin"].filter(existsSync);
}

function pathOfShell(shell: string, limitMs: number): Promise<string> {
  const mark = randomBytes(8).toString("hex");
  // This line means the same to sh, fish and csh. It does not contain the whole marks, because some profiles print it.
  const command = `/bin/sh -c 'printf "<%s>%s</%s>" ${mark} "$PATH" ${mark}'`;
  // Interactive, because nvm and pyenv are set up in .zshrc and .bashrc.
  const child = spawn(shell, ["-i", "-c", command], {
    // The dash makes a login shell. csh refuses -l beside other flags.
    argv0: `-${basename(shell)}`,
    // In a session of its own it has no terminal to ask on, and can be ended with all that it waits for.
    detached: true,
    stdio: ["ignore", "pipe", "ignore"],
    env: withoutAppImage(process.env),
  });
  const kill = () => {
    try {
      // An interactive shell ignores SIGTERM.
      if (child.pid !== undefined) process.kill(-child.pid, "SIGKILL");
    } catch {
      // It has just ended by itself.
    }
  };
  process.once("exit", kill);
  const killing = setTimeout(kill, limitMs);
  for (const name of ["exit", "error"]) {
    child.once(name, () => {
      clearTimeout(killing);
      process.off("exit", kill);
    });
  }

  const { promise, resolve, reject } = Promise.withResolvers<string>();
  const waiting = setTimeout(() => reject(new Error(`${shell} took more than ${limitMs / 1000} s`)), limitMs);
  let printed = "";
  child.stdout.setEncoding("utf8").on("data", (text: string) => {
    printed = (printed + text).slice(-keptLengthMax);
    const answer = new RegExp(`<${mark}>(.*)</${mark}>`, "s").exec(printed);
    if (answer !== null) resolve(answer[1]!);
  });
  child.once("error", reject);
  child.once("close", (code, signal) => reject(new Error(`${shell} ended with ${signal ?? `code ${code}`}`)));
  return promise.finally(() => {
    clearTimeout(waiting);
    child.stdout.destroy();
  });
}
