/**
 * The built desktop host as a whole: bundle, preload, window and real nodes, with only Electron itself doubled. Its
 * children are started as Electron starts them, from a checkout and from the files of a package.
 */
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { connect } from "../../../main/client/main.ts";
import { eventually } from "../../eventually.ts";
import { launchBrowser } from "../../browser.ts";
import { asElectronShowsIt, pack, root } from "../../packaging/pack.ts";
import { temporaryDir } from "../lab/temporary.ts";
import { type Application, clusterFlagsIn, desktopSuite } from "./desktop-suite.ts";
import * as electron from "./double/electron.ts";
import { choose } from "./double/menu.ts";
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
  const resourcesPath = await pack(join(scratch, "packed"));
  asElectronShowsIt(resourcesPath, join(scratch, "resources"));
  return { app: join(scratch, "resources", "app.asar"), resourcesPath, argv: ["/opt/Lightcone/lightcone"] };
}

let browser: Browser;
beforeAll(async () => void (browser = await launchBrowser()));
afterAll(() => browser.close());

let starts = 0;

/** Runs the entry of the application, as each start of Electron does. */
async function runEntry(place: Place, args: readonly string[]): Promise<void> {
  process.argv = [...place.argv, ...args];
  starts += 1;
  await import(`${pathToFileURL(join(place.app, "dist", "main", "electron.js")).href}?start=${starts}`);
}

async function quit(): Promise<void> {
  if (electron.app.exitCode === null) electron.app.quit();
  await eventually(() => expect(electron.app.exitCode).toBe(0));
}

interface DoubledApplication extends Application {
  readonly place: Place;
}

/** Without `flags`, it has the cluster that the suite expects. */
async function start(
  placeIn: (scratch: string) => Place | Promise<Place>,
  flags?: readonly string[],
): Promise<DoubledApplication> {
  const scratch = mkdtempSync(join(tmpdir(), "lightcone-whole-"));
  const place = await placeIn(scratch);
  const [dataDir, folder] = ["data", "person"].map((name) => join(scratch, name)) as [string, string];
  mkdirSync(folder);
  const beNodeAgain = lookLikeElectron(scratch, place.resourcesPath);
  const complaints: string[] = [];
  let endElectron: (() => Promise<void>) | undefined;
  async function launch(args: readonly string[]): Promise<Page> {
    await endElectron?.();
    endElectron = await electron.startElectron(browser, dataDir);
    electron.app.isPackaged = place.argv.length === 1;
    electron.app.appPath = place.app;
    electron.app.once("web-contents-created", (_event, contents: { page: Promise<Page> }) => {
      void contents.page.then((opened) =>
        opened.on("console", (message) => {
          if (message.type() === "error") complaints.push(message.text());
        }),
      );
    });
    await runEntry(place, [`--data-dir=${dataDir}`, ...args]);
    await vi.waitUntil(() => electron.hasWindow() && electron.currentWindow().hasLoaded, 60_000);
    return electron.currentWindow().webContents.page;
  }
  return {
    page: await launch(flags ?? clusterFlagsIn(folder)),
    place,
    folder,
    dataDir,
    complaints,
    startWith: (path) => launch([path]),
    chooseInMenu: choose,
    choosePath: async (path) => void Object.assign(electron.dialogs, { savePath: path }),
    openFile: async (path) => void electron.app.emit("second-instance", {}, ["lightcone", path], folder),
    quit,
    async clean() {
      await quit();
      await endElectron?.();
      beNodeAgain();
      rmSync(scratch, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}

const oneNode = ["--nodes=1", "--pace=real"];

it.skipIf(process.platform === "win32")("tells the terminal when it has drawn the lab", async () => {
  const send = vi.spyOn(process as { send(message: unknown): boolean }, "send").mockReturnValue(true);
  onTestFinished(() => send.mockRestore());
  const application = await start(checkout, [...oneNode, "--from-terminal"]);
  onTestFinished(() => application.clean());
  await eventually(() => expect(send).toHaveBeenCalledWith("drawn", expect.anything()));
  expect(await application.page.locator("[data-part]").count()).toBeGreaterThan(0);
});

it.runIf(process.platform === "linux")(
  "started by its icon, it runs a program whose interpreter only the profile knows",
  async () => {
    const home = temporaryDir();
    mkdirSync(join(home, "tools"));
    symlinkSync(process.execPath, join(home, "tools", "own-node"));
    writeFileSync(join(home, ".profile"), 'echo Welcome; export PATH="$HOME/tools:$PATH"');
    const program = join(home, "echo.js");
    const starter = readFileSync(join(root, "assets", "programs", "node.js"), "utf8");
    writeFileSync(program, starter.replace("env node", "env own-node"), { mode: 0o755 });
    onTestFinished(() => void vi.unstubAllEnvs());
    const application = await start(() => {
      for (const [name, value] of Object.entries({ HOME: home, SHELL: "/bin/sh", PATH: "/nowhere" }))
        vi.stubEnv(name, value);
      return checkout();
    }, oneNode);
    onTestFinished(() => application.clean());
    const lab = await eventually(() => connect({ dataDir: application.dataDir }));
    onTestFinished(() => lab.close());
    await lab.call("cluster.new", {
      kind: "program",
      nodes: 1,
      settings: { command: [program], workload: "echo" },
    });
    expect((await lab.call("lab.state")).nodes).toMatchObject([{ id: "n0", status: "running" }]);
  },
);

// The package has the same built files, and gets the whole suite.
desktopSuite("the built desktop host, from a checkout", () => start(checkout), undefined, "place");
desktopSuite(
  "the built desktop host, from a package",
  () => start(packed),
  (application) => {
    it("runs a command in the words of lightcone, and opens no window for it", async () => {
      const { folder, place } = application();
      const scenario = join(root, "assets", "scenarios", "01-happens-before.yaml");
      await runEntry(place, ["--no-sandbox", "simulate", scenario, "--json", "--out", join(folder, "run")]);
      expect(electron.app.exitCode).toBe(0);
      electron.app.exitCode = null;
      expect(existsSync(join(folder, "run", "verdict.json"))).toBe(true);
      expect(electron.currentWindow()).toBeDefined();
    });

    it("has its manual with pictures, and the licences", async () => {
      await choose("help.manual");
      const window = electron.allWindows()[1]!;
      const manual = await window.webContents.page;
      await manual.getByRole("img").first().waitFor();
      await manual.getByRole("navigation").getByRole("link", { name: "Licences" }).click();
      for (const name of ["Lightcone", "Libraries and fonts of the window", "Libraries of the lab"])
        await manual.getByRole("heading", { name, exact: true }).waitFor();
      await manual.getByRole("navigation").getByRole("link", { name: "Installing", exact: true }).click();
      await manual.getByRole("heading", { name: "The desktop application" }).waitFor();
      window.close();
    });

    it("does not start when a file beside its archive was changed", async () => {
      const { place } = application();
      const file = join(place.resourcesPath, "app.asar.unpacked", "dist", "main", "worker.js");
      const sound = readFileSync(file);
      onTestFinished(() => writeFileSync(file, sound));
      appendFileSync(file, " ");
      await runEntry(place, []);
      await eventually(() => expect(electron.app.exitCode).toBe(1));
      electron.app.exitCode = null;
      expect(electron.dialogs.messages).toEqual([expect.stringMatching(/worker\.js is missing or changed/)]);
      const entry = readFileSync(join(place.app, "dist", "main", "electron.js"), "utf8");
      expect(entry, "nothing is loaded before the check").not.toMatch(/^import .*["']\.\//m);
    });

    it("says at each feature that it was moved while it ran", async () => {
      const { place, dataDir } = application();
      const lab = await connect({ dataDir });
      const { id: session } = (await lab.call("lab.state")).session;
      await lab.call("node.kill", { node: "node-3" });
      renameSync(`${place.app}.unpacked`, `${place.app}.moved`);
      onTestFinished(async () => {
        renameSync(`${place.app}.moved`, `${place.app}.unpacked`);
        await lab.call("node.restart", { node: "node-3" });
        lab.close();
      });
      const moved = /^Lightcone was moved, updated or deleted while it ran/;
      const { transfer } = await lab.call("transfer.begin");
      await lab.call("transfer.export", { transfer, session, format: "html" });
      await lab.call("speed.start", { nodes: [1] });
      const scenario = "01-happens-before";
      await expect(lab.call("node.restart", { node: "node-3" })).rejects.toThrow(moved);
      await expect(lab.call("sql.query", { session, sql: "select 1" })).rejects.toThrow(moved);
      await expect(lab.call("scenario.start", { scenario, world: "real" })).rejects.toThrow(moved);
      await expect(lab.call("hunt.start", { scenario, from: 1, to: 2 })).rejects.toThrow(moved);
      await eventually(() => expect(lab.call("transfer.wait", { transfer })).rejects.toThrow(moved));
      const { nodes, studio } = await lab.call("lab.state");
      expect(nodes[2]).toMatchObject({ status: "failed", error: expect.stringMatching(moved) });
      expect(studio.speed?.words).toMatch(moved);
    });
  },
);
