/**
 * The built desktop host as a whole: bundle, preload, window and real nodes, with only Electron itself doubled. Its
 * children are started as Electron starts them, from a checkout and from the files of a package.
 */
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { expect, it, vi } from "vitest";
import { eventually } from "../../eventually.ts";
import { launchBrowser } from "../../browser.ts";
import { asElectronShowsIt, pack, root } from "../../packaging/pack.ts";
import { type Application, desktopSuite } from "./desktop-suite.ts";
import * as electron from "./double/electron.ts";
import { lookLikeElectron } from "./double/node-mode.ts";

vi.mock("electron", () => import("./double/electron.ts"));

interface Place {
  /** The folder with package.json. */
  readonly app: string;
  readonly resourcesPath: string;
  /** What stands before the arguments of the person. */
  readonly argv: readonly string[];
}

const checkout = (): Place => ({
  app: root,
  resourcesPath: join(root, "node_modules", "electron", "dist", "resources"),
  argv: ["electron", root],
});

async function packed(scratch: string): Promise<Place> {
  const resourcesPath = join(scratch, "resources");
  asElectronShowsIt(await pack(join(scratch, "packed")), resourcesPath);
  return { app: join(resourcesPath, "app.asar"), resourcesPath, argv: ["/opt/Lightcone/lightcone"] };
}

const merge =
  "export const merge = (a, b) => (a.length > b.length || (a.length === b.length && a > b) ? a : b);";

async function quit(): Promise<void> {
  if (electron.app.exitCode === null) electron.app.quit();
  await eventually(() => expect(electron.app.exitCode).toBe(0));
}

async function start(placeIn: (scratch: string) => Place | Promise<Place>): Promise<Application> {
  const browser = await launchBrowser();
  const scratch = mkdtempSync(join(tmpdir(), "lightcone-whole-"));
  const place = await placeIn(scratch);
  const [dataDir, folder] = ["data", "person"].map((name) => join(scratch, name)) as [string, string];
  mkdirSync(folder);
  writeFileSync(join(folder, "longest.js"), merge);
  const endElectron = await electron.startElectron(browser, dataDir);
  electron.app.isPackaged = place.argv.length === 1;
  const beNodeAgain = lookLikeElectron(scratch, place.resourcesPath);
  const flags = [
    `--data-dir=${dataDir}`,
    "--nodes=3",
    "--pace=real",
    `--merge=longest=${join(folder, "longest.js")}`,
  ];
  process.argv = [...place.argv, ...flags];
  const complaints: string[] = [];
  electron.app.once("web-contents-created", (_event, contents: { page: Promise<Page> }) => {
    void contents.page.then((opened) =>
      opened.on("console", (message) => {
        if (message.type() === "error") complaints.push(message.text());
      }),
    );
  });
  await import(join(place.app, "dist", "main", "electron.js"));
  await vi.waitUntil(() => electron.hasWindow() && electron.currentWindow().visible, 60_000);
  return {
    page: await electron.currentWindow().webContents.page,
    folder,
    complaints,
    async chooseInMenu(commandId) {
      const items = electron.menus.current.flatMap(({ submenu }) => (Array.isArray(submenu) ? submenu : []));
      const { click } = items.find(({ id }) => id === commandId)!;
      (click as () => void)();
    },
    choosePath: async (path) => void Object.assign(electron.dialogs, { savePath: path }),
    openFile: async (path) => void electron.app.emit("second-instance", {}, ["lightcone", path], folder),
    quit,
    async clean() {
      await quit();
      await endElectron();
      beNodeAgain();
      await browser.close();
      rmSync(scratch, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}

desktopSuite("the built desktop host, from a checkout", () => start(checkout));
desktopSuite(
  "the built desktop host, from a package",
  () => start(packed),
  (application) => {
    it("runs a command in the words of lightcone, and opens no window for it", async () => {
      const { folder } = application();
      const [program, ...flags] = process.argv;
      const scenario = join(root, "assets", "scenarios", "01-happens-before.yaml");
      process.argv = [program!, "--no-sandbox", "simulate", scenario, "--json", "--out", join(folder, "run")];
      const entry = join(folder, "..", "resources", "app.asar", "dist", "main", "electron.js");
      await import(`${pathToFileURL(entry).href}?again`);
      process.argv = [program!, ...flags];
      expect(electron.app.exitCode).toBe(0);
      electron.app.exitCode = null;
      expect(existsSync(join(folder, "run", "verdict.json"))).toBe(true);
      expect(electron.currentWindow()).toBeDefined();
    });
  },
);
