/**
 * The desktop host from start to end: one instance for each data directory, with one lab and one window.
 *
 * It knows Electron and the contract, and decides nothing about clusters. It closes the lab however it ends. If this
 * process dies without a chance to do so, the nodes notice the broken connection and end themselves.
 */
import { accessSync, constants, mkdirSync } from "node:fs";
import { release } from "node:os";
import { join } from "node:path";
import { isatty } from "node:tty";
import { app, type BrowserWindow, protocol, session, shell } from "electron";
import { badInput, LabError } from "../../shared/contract/errors.ts";
import type { LabService } from "../../shared/contract/server.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { connect } from "../client/main.ts";
import { problemOfInstallation } from "../files/installation.ts";
import type { Lab } from "../lab/lab.ts";
import { openFiles } from "../sessions/open-files.ts";
import { print } from "../terminal/print.ts";
import type { WebHost } from "../web/host.ts";
import { launchAddress } from "../web/launch.ts";
import { addressShowing, announcedLab } from "../web/running.ts";
import { serveLab } from "../web/serve.ts";
import { appId } from "./app-id.ts";
import { offerMove } from "./applications-folder.ts";
import { closeWithApp } from "./ending.ts";
import { equipWindow } from "./equip.ts";
import { reportFailure } from "./failure.ts";
import { startFirstCluster } from "./first-cluster.ts";
import { terminalFlag } from "./flag-names.ts";
import { type DesktopFlags, readFlags } from "./flags.ts";
import { withManual } from "./help.ts";
import { serveWindow } from "./ipc.ts";
import { keepAwakeWhileWorking } from "./keep-awake.ts";
import { log, logAndTell } from "./log.ts";
import { OpenedFiles, reportUnopened } from "./opened-files.ts";
import { showPage } from "./page.ts";
import { Preferences } from "./preferences.ts";
import { Reloading } from "./reloading.ts";
import { scheme, serveFolder } from "./scheme.ts";
import { confinePages, limitPermissions } from "./security.ts";
import { createWindow, type WindowFiles } from "./window.ts";

type DesktopLab = LabService & Pick<Lab, "begin" | "close">;

export interface Desktop extends WindowFiles {
  readonly version: string;
  readonly rendererDir: string;
  readonly defaultDataDir: string;
  /** Resolves to a text for the log, when the PATH is that of the user's terminal. */
  takeLoginPath(): Promise<string>;
  /** Returns a lab that has no cluster yet. */
  openLab(flags: DesktopFlags): DesktopLab;
}

/** Resolves when the start is over, however it went. */
export async function runDesktop(desktop: Desktop): Promise<void> {
  const args = process.argv.slice(app.isPackaged ? 1 : 2);
  try {
    app.setName("Lightcone");
    const flags = readFlags(args, desktop.defaultDataDir);
    useDataDir(flags.dataDir);
    if (!app.requestSingleInstanceLock()) return app.quit();
    log(
      `Lightcone ${desktop.version} starts on ${process.platform} ${release()} ${process.arch}, from ${process.execPath}.`,
    );
    prepareElectron();
    const opened = new OpenedFiles(args);
    const path = hasUsersPath(flags) ? Promise.resolve() : desktop.takeLoginPath().then(log);
    await app.whenReady();
    const lab = await labOrOffer(desktop, flags, opened);
    if (lab !== null) await showLab(waitingForPath(path, lab, flags), desktop, flags, opened);
  } catch (error) {
    await refuseStart(error, args.includes(terminalFlag));
  }
}

/** Windows gives each program the user's PATH. That of a terminal may have been chosen on purpose, as by a venv. */
const hasUsersPath = (flags: DesktopFlags) =>
  process.platform === "win32" || flags.isFromTerminal || isatty(2);

/** The commands that may look for the user's programs. */
const needsPath = /^(kind|system|scenario|hunt)\.|^cluster\.(new|resume)$/;

/** Only what needs the PATH waits for it. The window, recordings and the usual first cluster do not. */
function waitingForPath(path: Promise<void>, lab: DesktopLab, { kind, resume }: DesktopFlags): DesktopLab {
  let isClosed = false;
  return {
    on: (name, listener) => lab.on(name, listener),
    close() {
      isClosed = true;
      return lab.close();
    },
    async begin() {
      if (kind !== undefined || resume !== undefined) await path;
      if (!isClosed) await lab.begin();
    },
    async dispatch(name, params) {
      if (needsPath.test(name)) await path;
      return lab.dispatch(name, params);
    },
  };
}

function useDataDir(dataDir: string): void {
  const ownDir = join(dataDir, "desktop");
  try {
    // Electron only accepts a path that exists. If it cannot write there, it takes this start for a second one.
    mkdirSync(ownDir, { recursive: true, mode: 0o700 });
    accessSync(ownDir, constants.W_OK);
  } catch (error) {
    throw badInput(
      `The data directory ${dataDir} cannot be written (${messageOf(error)}): check its permissions and the free space on its disk, or choose another with --data-dir.`,
    );
  }
  app.setPath("userData", ownDir);
}

/** Everything that Electron accepts only before it is ready. */
function prepareElectron(): void {
  if (process.platform === "win32") app.setAppUserModelId(appId);
  const privileges = {
    standard: true,
    secure: true,
    supportFetchAPI: true,
    corsEnabled: true,
    codeCache: true,
  };
  protocol.registerSchemesAsPrivileged([{ scheme, privileges }]);
  // An AppImage adds the switch where the system allows no sandbox. enableSandbox would remove it, after Chromium has
  // started its first processes without one, and the page would stay white.
  if (app.commandLine.hasSwitch("no-sandbox")) log("Chromium's sandbox is off (--no-sandbox).");
  else app.enableSandbox();
  confinePages(app);
  // The terminal that started this process is gone, or asks it to quit: on Windows there is no signal for that (see
  // watch-window.ts).
  process.on("disconnect", () => app.quit());
}

/** Null when the data directory has a lab in the browser, which is offered instead. */
async function labOrOffer(
  desktop: Desktop,
  flags: DesktopFlags,
  opened: OpenedFiles,
): Promise<DesktopLab | null> {
  try {
    return desktop.openLab(flags);
  } catch (error) {
    const isInUse = error instanceof LabError && error.code === "wrong_state";
    const address = isInUse ? announcedLab(flags.dataDir) : null;
    if (address === null || flags.isFromTerminal) throw error;
    await offerRunningLab(address, opened.waiting);
    return null;
  }
}

/** The window comes first, and shows how the nodes start. Somebody who opens a recording gets no cluster. */
async function showLab(
  lab: DesktopLab,
  desktop: Desktop,
  flags: DesktopFlags,
  opened: OpenedFiles,
): Promise<void> {
  const hasFiles = opened.waiting.length > 0;
  lab.on("notice", ({ level, text }) => level !== "info" && logAndTell(text));
  keepAwakeWhileWorking(lab);
  const preferences = new Preferences();
  const window = createWindow(desktop, preferences);
  const server = serveToPrograms(lab, desktop, flags);
  const address = async () => (await server)?.url ?? null;
  const ending = closeWithApp(() => Promise.all([server.then((own) => own?.close()), lab.close()]), window);
  limitPermissions(session.defaultSession);
  protocol.handle(
    scheme,
    withManual(
      desktop.rendererDir,
      serveFolder(desktop.rendererDir, reportingLoss(desktop.rendererDir, window)),
    ),
  );
  const reloading = new Reloading(window);
  serveWindow(window, equipWindow(window, { lab, opened, preferences, reloading, version: desktop.version }));
  opened.eachInto(window, lab, ending);
  showPage(window, { ending, reloading, address, isFromTerminal: flags.isFromTerminal });
  if (!hasFiles && !flags.hasOwnDataDir) void offerMove(window, preferences);
  const hasCluster = !hasFiles || flags.namesCluster;
  if (hasCluster && !(await startFirstCluster(lab, { flags, window, ending }))) return;
  const url = await address();
  // Other starts print to the system's journal, where the token must not stand.
  if (flags.isFromTerminal && url !== null) print("The lab is in its window. Programs reach it at", url);
}

/** Resolves to null when that is not possible. The window works without it. */
function serveToPrograms(
  lab: LabService,
  { rendererDir }: Desktop,
  { dataDir }: DesktopFlags,
): Promise<WebHost | null> {
  return serveLab({ lab, host: "desktop", dataDir, rendererDir, port: 0 }).catch((error: unknown) => {
    logAndTell(`Programs cannot reach this lab. ${messageOf(error)}`);
    return null;
  });
}

/** The page loads parts of itself when they are first needed. If the application is gone by then, a dialog says so once. */
function reportingLoss(rendererDir: string, window: BrowserWindow): () => void {
  let isReported = false;
  return () => {
    const text = isReported ? null : problemOfInstallation(rendererDir);
    if (text === null) return;
    isReported = true;
    void reportFailure({ title: "A part of the window cannot be loaded.", text, choices: ["OK"], window });
  };
}

/**
 * Ends a start that has failed, after telling the person why. Somebody who has typed `lightcone lab` reads the
 * reason in the terminal.
 */
async function refuseStart(cause: unknown, isFromTerminal: boolean): Promise<void> {
  const title = "Lightcone cannot start.";
  const advice = cause instanceof LabError ? "" : "\n\nIf this happens again, install Lightcone again.";
  if (isFromTerminal) logAndTell(messageOf(cause));
  else await reportFailure({ title, text: messageOf(cause) + advice, choices: ["Quit"], cause });
  app.exit(1);
}

/** For a start while `lightcone lab` shows the data directory in a browser: the files can be opened there. */
async function offerRunningLab(address: string, files: readonly string[]): Promise<void> {
  const choice = await reportFailure({
    title: "A lab is running already, in the browser.",
    text: "Only one lab can use the data directory. Continue in the browser, or end that lab with Ctrl+C in its terminal and start Lightcone again.",
    choices: ["Open in the browser", "Quit"],
  });
  if (choice === "Open in the browser") {
    const lab = await connect({ address });
    const { sessions, problems } = await openFiles((...call) => lab.call(...call), files);
    lab.close();
    await reportUnopened(problems);
    await shell.openExternal(launchAddress(addressShowing(address, sessions)));
  }
  app.exit(0);
}
