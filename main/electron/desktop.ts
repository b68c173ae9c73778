/**
 * The desktop host from start to end: one instance for each data directory, with one lab and one window.
 *
 * It knows Electron and the contract, and decides nothing about clusters. It closes the lab however it ends. If this
 * process dies without a chance to do so, the nodes notice the broken connection and end themselves.
 */
import { mkdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { app, type BrowserWindow, dialog, Menu, protocol, session } from "electron";
import { z } from "zod";
import { LabError } from "../../shared/contract/errors.ts";
import type { LabService } from "../../shared/contract/server.ts";
import { type ClockStoreKind, clockStoreKinds, type Pace, paces } from "../../shared/contract/state.ts";
import {
  storageDefaults,
  type StorageSettings,
  storageSettingsSchema,
} from "../../shared/contract/storage.ts";
import { withoutAbsent } from "../../shared/fields.ts";
import { type Preset, presets } from "../../shared/membership/types.ts";
import { parseMergeFile } from "../../shared/replication/settings.ts";
import { userPath } from "../files/path.ts";
import { startLoadSchema } from "../../shared/lab/load.ts";
import { appId } from "./app-id.ts";
import { channels } from "./channels.ts";
import { serveWindow } from "./ipc.ts";
import { menuTemplate } from "./menu.ts";
import { scheme, serveFolder } from "./scheme.ts";
import { confinePages, limitPermissions } from "./security.ts";
import { tell } from "../terminal/print.ts";
import { createWindow, type WindowFiles } from "./window.ts";
import { type ClusterConsistency, clusterConsistencies } from "../../shared/replication/strong-settings.ts";

interface DesktopFlags {
  readonly nodes: number;
  readonly preset: Preset;
  readonly pace: Pace;
  /** Of the load that starts with a cluster; 0 for none. */
  readonly opsPerSecond: number;
  readonly consistency?: ClusterConsistency;
  readonly dataDir: string;
  /** Paths of the merge functions, by name. */
  readonly merges: Readonly<Record<string, string>>;
  readonly clockStore: ClockStoreKind;
  readonly storage: StorageSettings;
  /** The cluster to resume; true for the last one. */
  readonly resume?: string | true;
}

export interface Desktop extends WindowFiles {
  readonly rendererDir: string;
  readonly defaultDataDir: string;
  startLab(flags: DesktopFlags): Promise<LabService & { close(): Promise<void> }>;
}

export async function runDesktop(desktop: Desktop): Promise<void> {
  const { flags, sessionFile } = readArguments(process.argv.slice(app.isPackaged ? 1 : 2), desktop);
  app.setName("Lightcone");
  if (process.platform === "win32") app.setAppUserModelId(appId);
  const ownDir = join(flags.dataDir, "desktop");
  // Electron only accepts a path that exists.
  mkdirSync(ownDir, { recursive: true, mode: 0o700 });
  app.setPath("userData", ownDir);
  if (!app.requestSingleInstanceLock()) return app.quit();
  const privileges = {
    standard: true,
    secure: true,
    supportFetchAPI: true,
    corsEnabled: true,
    codeCache: true,
  };
  protocol.registerSchemesAsPrivileged([{ scheme, privileges }]);
  app.enableSandbox();
  confinePages(app);
  // The terminal that started this process is gone, or asks it to quit: on Windows there is no signal for that (see
  // locate.ts).
  process.on("disconnect", () => app.quit());
  const opened = new OpenedFiles(sessionFile);
  await app.whenReady();

  limitPermissions(session.defaultSession);
  protocol.handle(scheme, serveFolder(desktop.rendererDir));
  const lab = await desktop.startLab(flags);
  lab.on("notice", ({ level, text }) => level !== "info" && tell(text));
  const window = createWindow(desktop);
  closeWithApp(lab, window);
  serveWindow(window, lab);
  const runInWindow = (commandId: string) => window.webContents.send(channels.menu, commandId);
  Menu.setApplicationMenu(Menu.buildFromTemplate(menuTemplate(runInWindow, app.isPackaged)));
  app.on("second-instance", () => bringForward(window));
  opened.eachInto(window, lab);
}

const flagsSchema = storageSettingsSchema.partial().extend({
  nodes: z.coerce.number().int().min(1).max(32).default(5),
  preset: z.enum(presets).default("lab"),
  consistency: z.enum(clusterConsistencies).optional(),
  pace: z.enum(paces).default("slow"),
  load: startLoadSchema.default(0),
  "data-dir": z.string().min(1).optional(),
  "clock-store": z.enum(clockStoreKinds).default("sqlite"),
  /** Without a value, or with an empty one, the last cluster is resumed. */
  resume: z
    .union([z.string(), z.literal(true)])
    .transform((value) => value || true)
    .optional(),
  merge: z
    .array(
      z
        .string()
        .transform(parseMergeFile)
        .pipe(z.object({ name: z.string(), path: z.string() })),
    )
    .default([]),
});

function readArguments(args: string[], desktop: Desktop) {
  const options = {
    nodes: { type: "string" },
    preset: { type: "string" },
    consistency: { type: "string" },
    pace: { type: "string" },
    load: { type: "string" },
    "data-dir": { type: "string" },
    merge: { type: "string", multiple: true },
    "clock-store": { type: "string" },
    log: { type: "string" },
    snapshots: { type: "string" },
    sync: { type: "string" },
    recovery: { type: "string" },
    resume: { type: "string" },
  } as const;
  // Not strict, because Chromium's own switches are among the arguments.
  const { values, positionals } = parseArgs({ args, options, strict: false, allowPositionals: true });
  const parsed = flagsSchema.safeParse(values);
  if (!parsed.success) {
    const where = parsed.error.issues[0]?.path.join(".") ?? "flag";
    throw new LabError(
      "bad_input",
      `--${where} has a value the lab does not know: see lightcone lab --help.`,
    );
  }
  const {
    nodes,
    preset,
    pace,
    load,
    "data-dir": dataDir,
    "clock-store": clockStore,
    consistency,
    merge,
    resume,
    ...given
  } = parsed.data;
  const merges = Object.fromEntries(merge.map(({ name, path }) => [name, resolve(userPath(path))]));
  return {
    flags: {
      nodes,
      preset,
      pace,
      opsPerSecond: load,
      dataDir: resolve(userPath(dataDir ?? desktop.defaultDataDir)),
      ...(consistency !== undefined && { consistency }),
      merges,
      clockStore,
      storage: { ...storageDefaults, ...withoutAbsent(given) },
      ...(resume !== undefined && { resume }),
    },
    sessionFile: positionals.find(isSessionFile),
  };
}

const isSessionFile = (given: string) => given.endsWith(".lightcone");

/** Resolves a path or a file URL: Linux desktops pass either. */
function pathOf(given: string, folder: string): string {
  if (!given.startsWith("file:")) return resolve(folder, given);
  try {
    return fileURLToPath(given);
  } catch {
    // It may be on another machine. The lab will report that the file does not exist.
    return given;
  }
}

/** Session files that the system asks this application to open, from before there is a window until the end. */
class OpenedFiles {
  readonly #waiting: string[] = [];
  #open: (path: string) => void = (path) => void this.#waiting.push(path);

  constructor(first: string | undefined) {
    if (first !== undefined) this.#open(pathOf(first, process.cwd()));
    app.on("open-file", (event, path) => {
      event.preventDefault();
      this.#open(path);
    });
    app.on("second-instance", (_event, args, folder) => {
      const given = args.find(isSessionFile);
      if (given !== undefined) this.#open(pathOf(given, folder));
    });
  }

  /** Imports each file into the lab, then shows the list of sessions. */
  eachInto(window: BrowserWindow, lab: LabService): void {
    this.#open = (path) => {
      lab.dispatch("session.import", { path }).then(
        () => window.webContents.send(channels.menu, "session.open"),
        (error: unknown) => {
          const detail = error instanceof Error ? error.message : String(error);
          void dialog.showMessageBox(window, {
            type: "error",
            message: "This session was not opened.",
            detail,
          });
        },
      );
    };
    for (const path of this.#waiting.splice(0)) this.#open(path);
  }
}

function closeWithApp(lab: { close(): Promise<void> }, window: BrowserWindow): void {
  let isClosing = false;
  const close = (code: number) => {
    if (isClosing) return;
    isClosing = true;
    void lab.close().finally(() => app.exit(code));
  };
  app.on("window-all-closed", () => app.quit());
  app.on("will-quit", (event) => {
    event.preventDefault();
    close(0);
  });
  // When the user logs off, Windows does not ask applications to quit.
  window.on("session-end", () => close(0));
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.on(signal, () => app.quit());
  process.on("uncaughtException", (error) => {
    tell(`The lab failed and closes its cluster: ${error.stack ?? error.message}`);
    close(1);
  });
}

function bringForward(window: BrowserWindow): void {
  if (window.isMinimized()) window.restore();
  window.focus();
}
