/** The menu bar, lecture mode and closing, with the built window and a real lab. Only Electron is doubled. */
import { once } from "node:events";
import { existsSync } from "node:fs";
import { join, matchesGlob } from "node:path";
import type { Browser, Page } from "playwright-core";
import { describe, expect, it, vi } from "vitest";
import { studio } from "../../../main/studio/studio.ts";
import type { Spot } from "../../../renderer/base/commands.ts";
import { kinds } from "../../../renderer/base/kind-views.ts";
import type { LabStore } from "../../../renderer/base/store.ts";
import { kindViews } from "../../../renderer/kinds/index.ts";
import { menuLayout } from "../../../renderer/shell/menus/menu-layout.ts";
import { launchBrowser } from "../../browser.ts";
import { workerEntry } from "../../entries.ts";
import { liveSign } from "../../renderer/shell/ways.ts";
import { RunningLab } from "../lab/running-lab.ts";
import * as electron from "./double/electron.ts";
import { choose, Menu, menus, offered } from "./double/menu.ts";
import { type OpenDesktop, openDesktop } from "./open-desktop.ts";
import { sharedSetup } from "../../shared-setup.ts";

vi.mock("electron", () => import("./double/electron.ts"));

const root = join(import.meta.dirname, "..", "..", "..");
const projector = {
  id: 2,
  label: "Projector",
  internal: false,
  workArea: { x: 1920, y: 0, width: 1280, height: 720 },
};

let browser: Browser;
let lab: RunningLab;
let desktop: OpenDesktop;
let page: Page;
const errors: string[] = [];

const setup = sharedSetup(
  async () => {
    const scenarios = join(root, "assets", "scenarios");
    const huntWorkerEntry = join(root, "dist", "main", "hunt-worker.js");
    [browser, lab] = await Promise.all([
      launchBrowser(),
      RunningLab.start({
        nodes: 2,
        studio: studio({ scenarios, workerEntry, huntWorkerEntry, version: "0.0.0" }),
      }),
    ]);
    desktop = await openDesktop(browser, lab.lab, { rendererDir: join(root, "dist", "renderer") });
    ({ page } = desktop);
    page.on("pageerror", ({ message }) => errors.push(message));
    await liveSign(page, 2).waitFor();
  },
  async () => {
    await desktop.close();
    await Promise.all([lab.close(), browser.close()]);
    expect(errors).toEqual([]);
  },
);

const bar = () => Menu.getApplicationMenu()!;

/** An item as a person sees it. */
function shown(id: string) {
  const item = bar().getMenuItemById(id);
  return (
    item && {
      label: item.options.label,
      keys: item.options.accelerator,
      enabled: item.enabled,
      checked: item.checked,
    }
  );
}
const expectItem = (id: string, item: object) =>
  expect.poll(() => shown(id), { message: id }).toMatchObject(item);
const frame = () => [electron.nativeTheme.themeSource, electron.currentWindow().background];
const isPresenting = () => page.evaluate(() => document.fullscreenElement !== null);
const clusterNow = async () => {
  const { session, nodes } = await lab.state();
  return [session.id, ...nodes.map(({ pid, status }) => [pid, status])];
};

describe("the menu bar", () => {
  it("shows keys, and greys out and ticks items as the commands are", async () => {
    await setup.fresh();
    await expectItem("node.kill", { keys: "K", enabled: false });
    await choose("select.node-2");
    await expectItem("node.kill", { label: expect.stringContaining("node-2"), enabled: true });
    await expectItem("panel.inspector", { keys: "CmdOrCtrl+I", checked: true });
    await choose("theme.dark");
    await expectItem("theme.dark", { label: "Dark", checked: true });
    await choose("theme.dark");
    expect(shown("theme.dark"), "a second click does not take the tick").toMatchObject({ checked: true });
    await expect.poll(frame).toEqual(["dark", "#0b0f15"]);
    await choose("theme.projector");
    await expect.poll(frame).toEqual(["light", "#eef0f4"]);
    await choose("theme.system");
    await expect.poll(frame).toEqual(["system", "#eef0f4"]);
    for (const id of [
      "raft.kill-leader",
      "snapshot.take",
      "scenario.run",
      "show.sql",
      "place.lessons",
      "lecture",
    ])
      expect(shown(id), id).not.toBeNull();
  });

  it("has an item for each command that its layout names", async () => {
    await expectItem("sketch.example", { enabled: false });
    kinds.push(...kindViews);
    const idsAt = (spot: Spot): string[] =>
      typeof spot === "string" ? [spot] : "id" in spot ? [spot.id] : spot.spots.flatMap(idsAt);
    for (const place of ["sketch", "lab"] as const) {
      await choose(`place.${place}`);
      await expectItem(`place.${place}`, { checked: true });
      await choose("select.node-2");
      await offered("show.storage.node-2");
      const layout = menuLayout({ place, selection: { kind: "node", node: "node-2" } } as LabStore);
      const named = Object.values(layout).flat().flatMap(idsAt);
      const ids = bar().allItems.flatMap(({ options }) => options.id ?? []);
      const missing = named.filter((name) => name !== "-" && !ids.some((id) => matchesGlob(id, name)));
      expect(missing, "these need zones, or an open comparison").toEqual([
        ...["kill", "pause", "restart", "isolate", "add", "latency"].map((act) => `zone.${act}.*`),
        "compare.*",
      ]);
    }
  });

  it("lets a key act once, and leaves a text field its keys and a context menu", async () => {
    await choose("select.node-2");
    await expectItem("panel.inspector", { checked: true });
    await page.keyboard.press("ControlOrMeta+I");
    await expectItem("panel.inspector", { checked: false });
    await page.keyboard.press("ControlOrMeta+I");
    await expectItem("panel.inspector", { checked: true });
    await page.keyboard.press("/");
    await page.keyboard.type("kill");
    await page.keyboard.press("ControlOrMeta+I");
    expect(await page.locator("input:focus").inputValue()).toBe("kill");
    await expect.poll(() => bar().allItems.some(({ options }) => options.role === "undo")).toBe(true);
    expect(shown("undo"), "Undo is that of the text").toBeNull();
    expect(shown("panel.inspector")).toMatchObject({ checked: true });
    expect(await lab.node("node-2")).toMatchObject({ status: "running" });

    await page.locator("input:focus").click({ button: "right" });
    await expect.poll(() => menus.popups).toHaveLength(1);
    const roles = menus.popups[0]!.items.flatMap(({ options }) => options.role ?? []);
    expect(roles).toEqual(["cut", "copy", "paste", "selectAll"]);
    await page.locator("input:focus").fill("");
    await page.keyboard.press("Escape");
  });

  it("reloads the page by its key, while the cluster goes on", async () => {
    const before = await clusterNow();
    const { webContents } = electron.currentWindow();
    // A busy machine may take so long that the page seems to hang.
    const crash = vi.spyOn(webContents, "forcefullyCrashRenderer").mockReturnValue();
    // R alone restarts the selected node.
    await choose("select.node-2");
    await offered("node.kill");
    await Promise.all([once(webContents, "did-navigate"), page.keyboard.press("ControlOrMeta+R")]);
    crash.mockRestore();
    await page.evaluate("window.__lightcone.idle()");
    await offered("node.add");
    expect([await clusterNow(), desktop.closings()]).toEqual([before, 0]);
  });

  it("opens the manual at a section that the palette has found", async () => {
    await page.keyboard.press("ControlOrMeta+Shift+P");
    await page.keyboard.type("wrong wall clock");
    await page.getByRole("option", { name: "Manual: The window › A wrong wall clock" }).click();
    await expect.poll(() => electron.allWindows()).toHaveLength(2);
    const window = electron.allWindows()[1]!;
    const manual = await window.webContents.page;
    await manual.getByRole("heading", { name: "A wrong wall clock" }).waitFor();
    await manual.getByRole("navigation").getByRole("link", { name: "Licences" }).click();
    await manual.getByRole("heading", { name: "Licences", exact: true }).waitFor();
    await manual.getByRole("button", { name: "Back" }).click();
    await manual.getByRole("heading", { name: "A wrong wall clock" }).waitFor();
    window.close();
  });

  it("is greyed out behind a dialog", async () => {
    await choose("cluster.new");
    await expectItem("node.add", { enabled: false });
    await page.keyboard.press("Escape");
    await offered("node.add");
  });

  it("saves through the system's dialog, says nothing after Cancel, and lists a session among the recent files", async () => {
    page.on("download", (download) => errors.push(`${download.suggestedFilename()} was downloaded`));
    await choose("place.sketch");
    await choose("sketch.example");
    await choose("sketch.save");
    await expect.poll(() => electron.dialogs.asked).toHaveLength(1);
    expect(await page.getByText(/^(Saved|Exported)/).count()).toBe(0);
    for (const id of ["sketch.save", "sketch.picture.svg", "sketch.slides.pdf", "sketch.export.mermaid"]) {
      const path = join(desktop.dataDir, `${id}.out`);
      electron.dialogs.savePath = path;
      await choose(id);
      await page.getByText(`${id}.out`).first().waitFor();
      expect(existsSync(path), id).toBe(true);
    }
    await choose("place.lab");

    electron.dialogs.savePath = join(desktop.dataDir, "Q&A.lightcone");
    await choose("session.export");
    await expectItem("recent.0", { label: `Q&&A.lightcone — ${desktop.dataDir}` });
  });
});

describe("lecture mode", () => {
  it("fills the screen and keeps the display awake", async () => {
    await page.evaluate(() => {
      // Chromium without a display grants no lock.
      navigator.wakeLock.request = async (type) => {
        document.body.dataset["lock"] = type;
        return { release: async () => void delete document.body.dataset["lock"] } as WakeLockSentinel;
      };
    });
    await choose("lecture");
    await page.locator('body[data-lock="screen"]').waitFor();
    await expect.poll(isPresenting).toBe(true);
    await expectItem("lecture", { checked: true });
    await choose("lecture");
    await page.locator("body:not([data-lock])").waitFor();
    await expect.poll(electron.currentWindow().isFullScreen).toBe(false);
  });

  it("leaves the full screen when it has ended before the screen was filled", async () => {
    const entered = once(electron.currentWindow(), "enter-html-full-screen");
    await page.evaluate(() => {
      for (const key of ["l", "l"])
        document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
    });
    await entered;
    await expect.poll(isPresenting).toBe(false);
    await expect.poll(electron.currentWindow().isFullScreen).toBe(false);
  });

  it("goes to the chosen display and back, and puts slides on the projector and notes on the laptop", async () => {
    const window = electron.currentWindow();
    const home = window.bounds;
    window.maximize();
    expect(shown("display.1")).toBeNull();
    electron.screen.plugIn(projector);
    await expectItem("display.2", { label: "Present on display 2 (Projector)" });
    await choose("display.2");
    await expect.poll(window.isFullScreen).toBe(true);
    expect(window.bounds).toEqual(projector.workArea);
    await expectItem("display.2", { enabled: false });
    await choose("lecture");
    await expect.poll(() => window.bounds).toEqual(home);
    expect(window.isMaximized()).toBe(true);

    await choose("place.sketch");
    await choose("sketch.example");
    await choose("sketch.present");
    await offered("slide.next");
    await choose("slide.notes");
    await expect.poll(() => [window.bounds, window.isFullScreen()]).toEqual([projector.workArea, true]);
    expect(electron.allWindows()[1]!.bounds).toEqual(electron.screen.getPrimaryDisplay().workArea);
    await choose("slide.escape");
    await expect.poll(() => window.bounds).toEqual(home);
    expect(electron.allWindows()).toHaveLength(1);
    await choose("place.lab");
  });
});

describe("closing", () => {
  it("asks for the cluster unless that is switched off, always for a hunt, only once, and not after a signal", async () => {
    setup.spoil();
    const window = electron.currentWindow();
    window.close();
    await expect
      .poll(() => electron.dialogs.messages)
      .toEqual([expect.stringMatching(/^Quit Lightcone\? The cluster ends/)]);
    await choose("quit.ask");
    const preventDefault = vi.fn();
    window.emit("close", { preventDefault });
    expect(preventDefault).not.toHaveBeenCalled();
    await lab.call("hunt.start", { scenario: "01-happens-before", from: 1, to: 100_000 });
    await new Promise((resolve) => lab.connection.on("state", resolve));
    await choose("quit");
    await expect.poll(() => electron.dialogs.messages[1]).toMatch(/A hunt is running/);
    expect([window.isDestroyed(), desktop.closings()]).toEqual([false, 0]);

    electron.dialogs.answers.push("(away)");
    electron.currentWindow().close();
    electron.currentWindow().close();
    expect(electron.dialogs.messages).toHaveLength(3);
    desktop.signal("SIGTERM");
    await expect.poll(() => electron.app.exitCode).toBe(0);
    expect(desktop.closings()).toBe(1);
  });
});
