/**
 * Finds out whether the desktop window can be used on this machine, and starts it. This module runs under plain Node
 * and imports nothing of Electron.
 *
 * Electron's package contains no binary; it is downloaded when it is first needed. Known obstacles are found before
 * the window is opened, and reported in one sentence: the same lab opens in the browser, and nobody should have to read
 * a stack trace to get there. ./watch-window.ts notices all other failures.
 */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { existsSync, readFileSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { promisify } from "node:util";

/** The folder with package.json: two levels up, both from the sources and from the build. */
const root = join(import.meta.dirname, "..", "..");
const packageDir = join(root, "node_modules", "electron");
/** In an installed application, the application's own binary runs the command `lightcone`, as Node. */
const isInstalled = basename(root) === "app.asar.unpacked";

/** A server that sends nothing for this long counts as unreachable. */
const silenceMsMax = 5_000;
const trialMsMax = 20_000;

/** The server was silent for too long. It may still work: a proxy that scans a file sends nothing until it has all. */
class StalledDownload extends Error {}

/** The facts on which the answer depends; tests pass their own. */
export interface Machine {
  readonly platform: string;
  readonly isRoot: boolean;
  readonly hasDisplay: boolean;
  /** Whether electron's npm package is here; its binary may be missing. */
  readonly hasPackage: boolean;
  /** Whether the system stops ordinary programs from building a sandbox, as some distributions do. */
  readonly forbidsSandbox: boolean;
}

/** One sentence that says why no desktop window can open here, even after a download; null when one can. */
export function desktopObstacle(machine: Machine = thisMachine()): string | null {
  if (!machine.hasPackage)
    return "The desktop window is not part of this installation: it comes with the desktop packages and with a checkout (docs/install.md).";
  if (machine.platform !== "linux") return null;
  if (!machine.hasDisplay) {
    return "There is no display for a desktop window (neither DISPLAY nor WAYLAND_DISPLAY is set).";
  }
  if (machine.isRoot) return "A desktop window would have to give up its sandbox to run as root.";
  if (machine.forbidsSandbox) {
    return 'This system does not let a desktop window build its sandbox (unprivileged user namespaces are off): to allow it, see "If the window does not open" in docs/install.md.';
  }
  return null;
}

function thisMachine(): Machine {
  const { DISPLAY, WAYLAND_DISPLAY } = process.env;
  return {
    platform: process.platform,
    isRoot: process.getuid?.() === 0,
    hasDisplay: Boolean(DISPLAY) || Boolean(WAYLAND_DISPLAY),
    hasPackage: isInstalled || existsSync(join(packageDir, "package.json")),
    forbidsSandbox: forbidsNamespaces() && !hasSandboxHelper(),
  };
}

function forbidsNamespaces(): boolean {
  // The Debian package installs a profile that allows them; an AppImage cannot.
  const hasProfile = isInstalled && process.env["APPIMAGE"] === undefined;
  return (
    (kernelSwitch("kernel/apparmor_restrict_unprivileged_userns") === "1" && !hasProfile) ||
    kernelSwitch("kernel/unprivileged_userns_clone") === "0" ||
    kernelSwitch("user/max_user_namespaces") === "0"
  );
}

/** Whether the helper program beside the binary may build the sandbox as root, because an administrator allows it. */
function hasSandboxHelper(): boolean {
  const binary = electronBinary();
  const helper = binary === null ? undefined : statOf(join(dirname(binary), "chrome-sandbox"));
  return helper?.uid === 0 && (helper.mode & 0o4001) === 0o4001;
}

const statOf = (path: string) => statSync(path, { throwIfNoEntry: false });

function kernelSwitch(name: string): string | null {
  return textOf(`/proc/sys/${name}`);
}

/**
 * The path of the binary; null while the one for this version was not downloaded. It is checked like in electron's own
 * installer, because an update of the package leaves the binary of the version before.
 */
export function electronBinary(folder = packageDir): string | null {
  if (isInstalled) return process.execPath;
  const [path, fetched] = ["path.txt", join("dist", "version")].map((name) => textOf(join(folder, name)));
  if (path === null || fetched?.replace(/^v/, "") !== versionIn(folder)) return null;
  const binary = join(folder, "dist", path!);
  return existsSync(binary) ? binary : null;
}

const textOf = (file: string) => (existsSync(file) ? readFileSync(file, "utf8").trim() : null);

const versionIn = (folder: string) => readJson(folder, "package.json")["version"] as string;

/**
 * Makes sure that the binary is here and starts. `onProgress` gets the downloaded share, from 0 to 1, and is not called
 * when nothing has to be downloaded. Resolves with null, or with a message that says why the binary cannot be used.
 */
export async function fetchElectron(onProgress: (share: number) => void): Promise<string | null> {
  if (electronBinary() === null) {
    try {
      await download(onProgress);
      // The installer finds the download in the cache, checks it again and unpacks it.
      await promisify(execFile)(process.execPath, [join(packageDir, "install.js")]);
    } catch (error) {
      const advice =
        error instanceof StalledDownload ? ' Run "npx install-electron", which waits longer.' : "";
      return `Electron's binary could not be fetched (${reasonOf(error)}).${advice}`;
    }
  }
  const binary = electronBinary();
  return binary === null ? "Electron's binary could not be unpacked." : await tryOut(binary);
}

/** Downloads the file that the installer needs, into the cache where it looks. */
async function download(onProgress: (share: number) => void): Promise<void> {
  const { downloadArtifact } = await import("@electron/get");
  const silence = new AbortController();
  const watch = () =>
    setTimeout(
      () => silence.abort(new StalledDownload(`nothing came for ${silenceMsMax / 1000} s`)),
      silenceMsMax,
    );
  let timer = watch();
  const getProgressCallback = async ({ percent }: { percent: number }) => {
    clearTimeout(timer);
    if (percent < 1) timer = watch();
    onProgress(percent);
  };
  try {
    const cacheRoot = process.env["electron_config_cache"];
    await downloadArtifact({
      version: versionIn(packageDir),
      artifactName: "electron",
      platform: process.platform,
      arch: await archOfMachine(),
      checksums: readJson(packageDir, "checksums.json") as Record<string, string>,
      ...(cacheRoot !== undefined && { cacheRoot }),
      downloadOptions: { signal: silence.signal, getProgressCallback, quiet: true },
    });
  } finally {
    clearTimeout(timer);
  }
}

/** The machine's own architecture: a Node for Intel also runs on Apple Silicon, but the window should be native. */
async function archOfMachine(): Promise<string> {
  if (process.platform !== "darwin" || process.arch !== "x64") return process.arch;
  const asked = promisify(execFile)("sysctl", ["-in", "sysctl.proc_translated"]);
  return asked.then(({ stdout }) => (stdout.trim() === "1" ? "arm64" : "x64")).catch(() => "x64");
}

const readJson = (folder: string, name: string) =>
  JSON.parse(readFileSync(join(folder, name), "utf8")) as Record<string, unknown>;

/**
 * Why a download or a child process failed, in one line. The error of fetch only says "fetch failed", and has the
 * reason in its cause. That of a child only says "Command failed", and has the reason in what the child printed.
 */
export function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const { cause, stderr = "" } = error as Error & { stderr?: string };
  const printed = stderr.trim().split(/\r?\n/);
  // Node may print warnings and a line of source before an error, and prints the stack after it.
  const reason = printed.find((line) => /^\w*Error\b/.test(line)) ?? printed.at(-1)!;
  if (reason !== "") return reason.replace(/^Error: /, "");
  const inner = cause instanceof AggregateError ? (cause.errors[0] as unknown) : cause;
  return (inner instanceof Error ? inner.message : error.message).split("\n")[0]!;
}

/** Starts the binary as plain Node: if one of its libraries is missing, it says which, and ends. */
async function tryOut(binary: string): Promise<string | null> {
  const env = { ...process.env, ELECTRON_RUN_AS_NODE: "1" };
  try {
    await promisify(execFile)(binary, ["-e", "0"], { env, timeout: trialMsMax });
    return null;
  } catch (error) {
    return `Electron does not start here (${reasonOf(error)}).`;
  }
}

/**
 * Starts the desktop host with these flags, and passes on its output. Call it only after `fetchElectron` has resolved
 * with null. The host quits when its channel is closed, at the latest when this process ends.
 */
export function launchElectron(args: readonly string[]): ChildProcess {
  const binary = electronBinary();
  if (binary === null) throw new Error("launchElectron before fetchElectron");
  const env = { ...process.env };
  // It is set when an Electron application started this process. With it, Electron would run as plain Node.
  delete env["ELECTRON_RUN_AS_NODE"];
  return spawn(binary, isInstalled ? args : [root, ...args], {
    // Chromium on Linux uses descriptor 3 itself (electron/electron#17044).
    stdio: ["inherit", "inherit", "inherit", "ignore", "ipc"],
    env,
  });
}
