/**
 * The desktop application as a person uses it, from the first look to the end. The same for the real Electron and for
 * its double, so that what runs only where the binary is was tried before it gets there.
 */
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { afterAll, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { connect } from "../../../main/client/main.ts";
import { eventually } from "../../eventually.ts";
import type { CommandName, CommandParams, CommandResults } from "../../../shared/contract/contract.ts";
import { isRunning } from "../lab/running-lab.ts";
import { liveSign, statusInCluster, undoOffered } from "../../renderer/shell/ways.ts";

/** A running application with three nodes, and what a person does outside of its page. */
export interface Application {
  readonly page: Page;
  /** For files of the person's own. */
  readonly folder: string;
  readonly dataDir: string;
  /** What the page complained of so far. */
  readonly complaints: readonly string[];
  chooseInMenu(commandId: string): Promise<void>;
  /** In the next file dialogs. */
  choosePath(path: string): Promise<void>;
  /** As a double click on a session file does while the application runs. */
  openFile(path: string): Promise<void>;
  /** Resolves when its process has ended, or would have. */
  quit(): Promise<void>;
  /** As a double click does after the application has quit. Resolves to the page of its new window. */
  startWith(path: string): Promise<Page>;
  /** Takes everything away, also where the application still runs. */
  clean(): Promise<void>;
}

/** The flags of the first start. The nodes start only if their merge function runs in its sandbox. */
export function clusterFlagsIn(folder: string): string[] {
  const file = join(folder, "longest.js");
  writeFileSync(
    file,
    "export const merge = (a, b) => (a.length > b.length || (a.length === b.length && a > b) ? a : b);",
  );
  return ["--nodes=3", "--pace=real", `--merge=longest=${file}`];
}

/**
 * `more`: tests that only one of them can pass. The extent "place" has only what depends on where the application's
 * files are and how it is started: its page, its child programs and its arguments.
 */
export function desktopSuite<Kind extends Application>(
  name: string,
  start: () => Promise<Kind>,
  more: (application: () => Kind) => void = () => {},
  extent: "whole" | "place" = "whole",
): void {
  describe(name, () => {
    let application: Kind;
    let page: Page;
    let isStarted = false;
    // The tests share one application, until one of them quits it.
    beforeEach(async () => {
      if (isStarted) return;
      await application?.clean();
      application = await start();
      ({ page } = application);
      isStarted = true;
      await liveSign(page, 3).waitFor();
      await eventually(async () => {
        const { nodes } = await call("lab.state", {});
        expect(nodes.map(({ status }) => status)).toEqual(["running", "running", "running"]);
      });
    });
    afterAll(() => application?.clean());

    /** One call of the lab's contract, through the bridge. */
    const call = <Name extends CommandName>(command: Name, params: CommandParams<Name>) =>
      page.evaluate(
        ([asked, given]) =>
          new Promise<CommandResults[Name]>((resolve, reject) => {
            const stop = window.lightcone?.onFrame((frame) => {
              if (!("id" in frame) || frame.id !== 1e9) return;
              stop?.();
              if ("result" in frame) resolve(frame.result as CommandResults[Name]);
              else reject(new Error(frame.error.message));
            });
            window.lightcone?.send({ id: 1e9, command: asked, params: given });
          }),
        [command, params as unknown] as const,
      );
    const lessonFile = () => join(application.folder, "Lesson 1.lightcone");
    const recordings = async () => (await call("session.list", {})).sessions.length;

    it("shows the lab's window with its nodes, under a policy that allows nothing from elsewhere", async () => {
      await liveSign(page, 3).waitFor();
      await page.locator('[data-part="cluster"] [data-node="node-3"]').waitFor();
      expect(application.complaints).toEqual([]);
    });

    it("gives the page the bridge, and nothing of Electron or Node", async () => {
      const found = await page.evaluate(() => ({
        bridge: Object.keys(window.lightcone ?? {}).sort(),
        leaks: ["require", "process", "module", "Buffer"].filter((global) => global in window),
      }));
      expect(found).toEqual({
        bridge: [
          "onFrame",
          "onMenu",
          "onOpened",
          "pathOf",
          "platform",
          "reportDrawn",
          "saveDialog",
          "send",
          "setMenuBar",
          "setTheme",
          "showFile",
          "showManual",
          "writeFile",
        ],
        leaks: [],
      });
    });

    it("runs no load until somebody starts it", async () => {
      expect((await call("lab.state", {})).load).toMatchObject({ running: false, ok: 0 });
    });

    it("lets a program connect, which queries, exports, hunts and measures", async () => {
      const lab = await connect({ dataDir: application.dataDir });
      onTestFinished(() => lab.close());
      const { session } = await lab.call("lab.state");
      await lab.call("hunt.start", { scenario: "01-happens-before", from: 1, to: 2 });
      await lab.call("speed.start", { nodes: [1], seconds: 0.1 });
      const { transfer } = await lab.call("transfer.begin");
      await lab.call("transfer.export", { transfer, session: session.id, format: "html" });
      const sql = "select count(distinct node) from events where node like 'node-%'";
      expect((await lab.call("sql.query", { session: session.id, sql })).rows).toEqual([[3]]);
      while ((await lab.call("transfer.wait", { transfer })).outcome === null);
      const { piece } = await lab.call("transfer.read", { transfer, offset: 0 });
      expect(Buffer.from(piece, "base64").toString()).toMatch(/^<!doctype html>/i);
      const studio = await eventually(async () => {
        const state = await lab.call("lab.state");
        expect([state.studio.hunt?.status, state.studio.speed?.status]).not.toContain("running");
        return state.studio;
      });
      expect(studio.hunt).toMatchObject({ status: "over", done: 2 });
      expect(studio.speed).toMatchObject({ status: "done", words: "" });
    });

    if (extent === "whole") {
      it("kills a node by key and takes that back by the menu", async () => {
        await page.keyboard.press("ControlOrMeta+Shift+P");
        await page.getByPlaceholder("Type a command").fill("Select node-3");
        await page.getByRole("option", { name: /Select node-3/, selected: true }).waitFor();
        await page.keyboard.press("Enter");
        await page.getByRole("article", { name: "Selected node node-3" }).waitFor();
        await page.keyboard.press("k");
        await statusInCluster(page, "killed").waitFor();
        await expect.poll(() => undoOffered(page)).toContain("Undo (this will restart node-3)");
        await application.chooseInMenu("undo");
        await statusInCluster(page, "killed").waitFor({ state: "detached" });
      });

      it("plays a scenario of its own on simulated and on real nodes", async () => {
        for (const world of ["simulated", "real"] as const) {
          await call("scenario.start", { scenario: "01-happens-before", world });
          const run = await eventually(async () => {
            const { studio } = await call("lab.state", {});
            expect(studio.run).toMatchObject({ world, status: expect.not.stringMatching("running") });
            return studio.run;
          });
          expect(run).toMatchObject({ status: "over", error: null });
        }
      });

      it("saves a session as a file, and takes it in again by the menu and by a double click", async () => {
        const file = join(application.folder, "Split brain.lightcone");
        await application.choosePath(file);
        await application.chooseInMenu("session.export");
        await eventually(() => expect(existsSync(file)).toBe(true));
        const before = await recordings();
        const chooser = page.waitForEvent("filechooser");
        await application.chooseInMenu("session.import");
        await (await chooser).setFiles(file);
        await page.getByRole("button", { name: "Back to live" }).click();
        await eventually(async () => expect(await recordings()).toBe(before + 1));
        await application.openFile(file);
        await page.getByRole("button", { name: "Back to live" }).click();
        expect(await recordings(), "the file is recognised").toBe(before + 1);
      });

      it("continues a demonstration and plays an experiment, and has both after a reload", async () => {
        await call("cluster.new", { nodes: 3, load: 0, replication: { antiEntropyInterval: 0 } });
        await call("hand.set", { on: true });
        onTestFinished(async () => {
          await call("hand.set", { on: false });
          await call("pace.set", { pace: "real" });
          await page.locator('[data-part="cluster"] [data-node="node-3"]').waitFor();
        });
        await call("data.put", { node: "node-1", key: "cart", value: "milk", w: 1 });
        const { earlier, waiting } = await call("hand.continue", {});
        expect(waiting.map(({ to }) => to).toSorted()).toEqual(["node-2", "node-3"]);

        const text =
          "name: put\ncluster: { nodes: [A, B] }\nsteps: [{ do: { put: { node: A, key: k, value: v } } }]";
        const { scenario } = await call("scenario.open", { name: "put.yaml", content: btoa(text) });
        const experiment = async () => (await call("lab.state", {})).studio.experiment;
        await call("experiment.start", { from: { scenario: scenario! }, settings: ["w=1"] });
        await eventually(async () =>
          expect(await experiment()).toMatchObject({ status: "over", error: null }),
        );
        await call("experiment.run", { column: 1 });

        await Promise.all([page.waitForEvent("load"), application.chooseInMenu("page.reload")]);
        await page.getByText("After step 1 of 1.").waitFor();
        await page
          .locator('[data-part="waiting"]')
          .getByRole("button", { name: /^Deliver\b/ })
          .first()
          .waitFor();
        await eventually(async () =>
          expect((await experiment())?.real).toMatchObject({ status: "over", error: null }),
        );
        const { columns } = await call("experiment.result", {});
        expect(columns.map(({ real }) => real?.whole.requests)).toEqual([undefined, 1]);
        const { session, byHand } = await call("lab.state", {});
        expect(session.id).not.toBe(earlier);
        expect(byHand?.waiting).toEqual(waiting);
        expect(application.complaints).toEqual([]);
      });
    }

    more(() => application);

    it("ends its nodes when it quits, and starts again on the slides of a recording, without a cluster until it is asked", async () => {
      const { session } = await call("scenario.record", { scenario: "01-happens-before", seed: 1 });
      await call("session.export", { session, path: lessonFile() });
      const { nodes } = await call("lab.state", {});
      const pids = nodes.map((node) => node.pid!);
      expect(pids.filter(isRunning)).toHaveLength(3);
      isStarted = false;
      await application.quit();
      await eventually(() => expect(pids.filter(isRunning)).toEqual([]));

      page = await application.startWith(lessonFile());
      await page.locator('[data-part="spoken"]').waitFor({ state: "attached" });
      expect((await call("lab.state", {})).nodes).toEqual([]);
      await page.keyboard.press("x");
      await page.getByRole("button", { name: "Start a cluster…" }).click();
      for (const name of ["Nodes", "N, replicas", "R, to read", "W, to write"])
        await page.getByRole("textbox", { name }).fill("1");
      await page.getByRole("button", { name: "Start the cluster" }).click();
      await page.locator('[data-part="cluster"] [data-node="node-1"]').waitFor();
      expect(application.complaints).toEqual([]);
    });
  });
}
