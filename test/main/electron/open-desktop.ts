/** Runs the desktop host on the double: real main-process code, a real page, a lab of the test's own. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { vi } from "vitest";
import { runDesktop } from "../../../main/electron/desktop.ts";
import type { LightconeBridge } from "../../../shared/contract/bridge.ts";
import { withoutCluster } from "../../../shared/contract/contract.ts";
import type { LabService } from "../../../shared/contract/server.ts";
import { makeRendererDir } from "../web/renderer-dir.ts";
import { app, currentWindow, hasWindow, startElectron } from "./double/electron.ts";

declare global {
  interface Window {
    readonly lightcone?: LightconeBridge;
  }
}

export interface StartedDesktop {
  readonly dataDir: string;
  readonly rendererDir: string;
  /** Resolves when the start is over. */
  readonly started: Promise<void>;
  /** How often a cluster was started. */
  readonly beginnings: () => number;
  /** How often the lab was closed. */
  readonly closings: () => number;
  /** Calls what the host has set up for an event of its process, and nobody else's handlers in this one. */
  signal(name: (typeof processEvents)[number], payload?: unknown): void;
  close(): Promise<void>;
}

export interface OpenDesktop extends StartedDesktop {
  readonly page: Page;
}

const preload = join(import.meta.dirname, "..", "..", "..", "dist", "preload", "preload.cjs");
const processEvents = [
  "SIGINT",
  "SIGTERM",
  "SIGHUP",
  "uncaughtException",
  "unhandledRejection",
  "disconnect",
] as const;

export interface OpenOptions {
  readonly args?: readonly string[];
  /** Kept by its giver; else one is made and removed. */
  readonly dataDir?: string;
  /** The built window, in place of a stand-in. */
  readonly rendererDir?: string;
  /** Called when Electron is there, before the application runs. */
  readonly before?: () => void;
  /** Called when the lab is opened. */
  readonly onOpenLab?: () => void;
  /** The question to the login shell. */
  readonly takeLoginPath?: () => Promise<string>;
  /** The start of the first cluster. */
  readonly begin?: () => Promise<void>;
  /** The nodes of the first cluster after its start. */
  readonly nodes?: readonly object[];
}

/** Resolves when the page has loaded. */
export async function openDesktop(
  browser: Browser,
  lab: LabService,
  options: OpenOptions = {},
): Promise<OpenDesktop> {
  const desktop = await startDesktop(browser, lab, options);
  await vi.waitUntil(() => hasWindow() && currentWindow().hasLoaded, 60_000);
  return { ...desktop, page: await currentWindow().webContents.page };
}

/** Returns at once, with an Electron that is not ready yet. */
export async function startDesktop(
  browser: Browser,
  lab: LabService,
  options: OpenOptions = {},
): Promise<StartedDesktop> {
  const dataDir = options.dataDir ?? mkdtempSync(join(tmpdir(), "lightcone-desktop-"));
  const renderer = makeRendererDir();
  const endElectron = await startElectron(browser, dataDir);
  const argv = process.argv;
  const before = new Set(processEvents.flatMap((name) => process.listeners(name as "SIGINT")));
  const ownListeners = (name: string) =>
    process.listeners(name as "SIGINT").filter((listener) => !before.has(listener));
  let beginnings = 0;
  let closings = 0;
  /** The host then asks for the state of the first cluster, which the lab itself has not started. */
  let hasJustBegun = false;
  /** What the host listens to for itself, as long as the lab is there. */
  const own: (() => void)[] = [];
  options.before?.();
  process.argv = ["electron", ...(app.isPackaged ? [] : ["app"]), ...(options.args ?? [])];
  const started = runDesktop({
    version: "0.0.0",
    rendererDir: options.rendererDir ?? renderer.path,
    preload,
    icon: "icon.png",
    defaultDataDir: dataDir,
    takeLoginPath: options.takeLoginPath ?? (async () => "The PATH stays."),
    openLab() {
      options.onOpenLab?.();
      return {
        async dispatch(name, params) {
          if (name !== "lab.state" || !hasJustBegun) return lab.dispatch(name, params);
          hasJustBegun = false;
          return { ...withoutCluster, nodes: options.nodes ?? [] };
        },
        on(name, listener) {
          const stop = lab.on(name, listener);
          if (!hasWindow()) own.push(stop);
          return stop;
        },
        async begin() {
          beginnings++;
          await options.begin?.();
          hasJustBegun = true;
        },
        async close() {
          closings++;
          for (const stop of own.splice(0)) stop();
        },
      };
    },
  });
  process.argv = argv;
  return {
    dataDir,
    rendererDir: renderer.path,
    started,
    beginnings: () => beginnings,
    closings: () => closings,
    signal(name, payload = name) {
      for (const listener of ownListeners(name)) listener(payload as "SIGINT");
    },
    async close() {
      await endElectron();
      for (const stop of own.splice(0)) stop();
      for (const name of processEvents) {
        for (const listener of ownListeners(name)) process.removeListener(name, listener);
      }
      renderer.remove();
      if (options.dataDir === undefined) rmSync(dataDir, { recursive: true });
    },
  };
}
