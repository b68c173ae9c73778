/** The waits of a live cluster. Its session grows under a real load, which takes minutes for a million events. */
import { setTimeout as sleep } from "node:timers/promises";
import type { Page } from "playwright-core";
import type { LabConnection } from "../../../shared/contract/contract.ts";
import { settingsForm, simulateSettings } from "../../renderer/compare/first-experiment.ts";
import {
  inToolbar,
  newCluster,
  onNode,
  partition,
  savedScenario,
  write,
  written,
} from "../../renderer/guides/reader.ts";
import { command, outlineRow } from "../../renderer/shell/ways.ts";
import { withLab } from "../window.ts";
import { type Setting, waitMsMax } from "./meter.ts";

/** The window is closed meanwhile, so that the nodes have the machine. */
async function grow(page: Page, lab: LabConnection, events: number): Promise<void> {
  const address = page.url();
  await page.goto("about:blank");
  await lab.call("load.set", { running: true, opsPerSecond: Math.min(500, events / 100) });
  while ((await lab.call("lab.state", {})).session.events < events) await sleep(500);
  await lab.call("load.set", { running: false });
  await page.goto(address);
  await outlineRow(page, /load/i).waitFor();
  await page.evaluate(() => window.__lightcone.idle());
}

const acts: Readonly<Record<string, (page: Page) => Promise<unknown>>> = {
  "live-write": (page) => write(page, "milk", { key: "cart", node: 1 }).then(() => written(page, "milk")),
  "live-partition": partition,
  "live-end-faults": async (page) => {
    await inToolbar(page, "End all faults");
    await page.getByRole("button", { name: /^End: / }).waitFor({ state: "detached" });
  },
  "live-kill": (page) => onNode(page, "Kill", 2).then(() => outlineRow(page, "node-2 killed").waitFor()),
  "live-restart": (page) =>
    onNode(page, "Restart", 2).then(() => outlineRow(page, "node-2 restarted").waitFor()),
  "live-save-scenario": savedScenario,
  "live-check": async (page) => {
    await command(page, "Check this session");
    await page.getByRole("heading", { name: "No acknowledged write was lost" }).waitFor();
  },
};

/** The simulations repeat the whole session twenty times, so a long one is left out. */
const simulatedEventsMax = 20_000;

export async function liveWaits({ entry, events, wants, time }: Setting): Promise<void> {
  if (![...Object.keys(acts), "live-settings-form", "live-settings-simulate", "live-new-cluster"].some(wants))
    return;
  const body = async (page: Page, lab: LabConnection) => {
    page.setDefaultTimeout(waitMsMax(events));
    await grow(page, lab, events);
    for (const [name, act] of Object.entries(acts)) await time(name, () => act(page));
    const simulates = events <= simulatedEventsMax && wants("live-settings-simulate");
    if (simulates || wants("live-settings-form")) {
      const form = settingsForm(page);
      await time("live-settings-form", async () => {
        await command(page, "Try other settings…");
        await form.getByText("R 2, W 2 (yours)").or(form.getByRole("alert")).waitFor();
      });
      if (simulates) await time("live-settings-simulate", () => simulateSettings(page));
      await page.keyboard.press("Escape");
    }
    if (wants("live-new-cluster")) await time("live-new-cluster", () => newCluster(page));
  };
  await withLab(["--pace=real"], body, entry);
}
