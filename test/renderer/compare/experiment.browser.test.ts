/** "Try other settings…", from each place that offers it. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { isRequest } from "../../../shared/trace/clients/requests.ts";
import { Axe } from "../shell/axe.ts";
import { useRealWindow } from "../shell/real-window.ts";
import {
  cutUnderLoad,
  openSettings,
  settingsForm,
  settingsTable,
  simulateSettings,
} from "./first-experiment.ts";

const real = useRealWindow(5, { hasLessons: false });
const { button } = real;

async function savedBy(name: string): Promise<string> {
  const [download] = await Promise.all([real.page.waitForEvent("download"), button(name).click()]);
  return readFileSync(await download.path(), "utf8");
}

const sent = async () => (await real.running.recorded()).filter(isRequest).length;

async function moreRequests(count: number): Promise<void> {
  const before = await sent();
  await expect.poll(sent, { timeout: 60_000, interval: 500 }).toBeGreaterThan(before + count);
}

it(
  "follows the tutorial from a partition to the table, and on to a column",
  { timeout: 240_000 },
  async () => {
    const { page } = real;
    const [axe, table] = [new Axe(real), settingsTable(page)];
    await cutUnderLoad(page, (isCut) => moreRequests(isCut ? 60 : 5));
    await openSettings(page);
    await axe.look("form", "dialog");
    await simulateSettings(page);
    await page.keyboard.press("Space");
    await axe.look("table", "main");
    expect((await real.running.state()).load.running).toBe(false);
    const titles = ["R 2, W 2 (yours)", "R 1, W 1", "sloppy quorum", "strong (Raft)"];
    expect(await table.getByRole("columnheader").allTextContents()).toEqual([
      "your recordingmeasured",
      ...titles.map((title) => `${title}simulated`),
    ]);
    const cells = await table
      .getByRole("row", { name: "failed at nodes 4, 5" })
      .getByRole("cell")
      .allTextContents();
    const [measured, yours, ofOneReplica] = cells.map((cell) => Number.parseFloat(cell));
    expect(ofOneReplica).toBeLessThan(Math.min(measured!, yours!));

    const exported = await savedBy("Export as a page");
    for (const text of [...titles, ...cells, "latencies are a model"]) expect(exported).toContain(text);
    expect(await savedBy("Save as a scenario: sloppy quorum")).toContain("sloppy: true");
    await button("Open this run: R 1, W 1").click();
    await real.panel("recording").getByText("N 3, R 1, W 1").waitFor();
    await button("Back to the table").click();
    await table.getByText("All 20 runs have ended.").waitFor();
    await page.keyboard.press("Escape");

    await real.goTo("Recordings");
    await button("Compare these").click();
    const ofTwo = page.getByRole("table", { name: /^What the clients saw/ });
    await ofTwo.getByText("failed at nodes 4, 5").waitFor();
    await page.keyboard.press("N");
    await page.getByRole("region", { name: "The left run" }).waitFor();
    await page.keyboard.press("Escape");
    await page
      .getByRole("row", { name: "R 1, W 1" })
      .getByRole("button", { name: "Try other settings…" })
      .click();
    await settingsForm(page).getByText("R 1, W 1 (yours)").waitFor();
    expect([...axe.found, ...real.complaints]).toEqual([]);
  },
);

it("refuses with the reason, takes typed settings for a scenario, and cancels", async () => {
  const { page, running } = real;
  const [form, table] = [settingsForm(page), settingsTable(page)];
  await running.call("data.put", { node: "node-1", key: "k", value: "v" });
  await button("By hand").click();
  await button("By hand").and(page.locator("[aria-pressed=true]")).waitFor();
  await real.command("Try other settings…");
  await form
    .getByRole("alert")
    .getByText(/by hand/)
    .waitFor();
  await page.keyboard.press("Escape");

  // It takes minutes to simulate, so it still runs when it is cancelled.
  const long = "name: Long\ncluster: { nodes: 9 }\nload: { for: 1h, rate: 1 }\n";
  await running.call("scenario.open", { name: "long.yaml", content: btoa(long) });
  await real.listScenarios();
  await button("Try other settings…").click();
  await button("Remove setting 4").click();
  await form.getByLabel("Changes of setting 3").fill("w=7");
  await page.keyboard.press("Enter");
  await form.getByRole("alert").getByText(/w=7/).waitFor();
  await form.getByLabel("Changes of setting 3").fill("w=3");
  await page.keyboard.press("Enter");
  await table.getByRole("progressbar").waitFor();
  await table.getByRole("button", { name: "Cancel" }).click();
  await table.getByText(/Cancelled after \d+ of 15 runs/).waitFor();
  await button("Change the settings…").click();
  expect(await form.getByLabel("Changes of setting 3").inputValue()).toBe("w=3");
  expect(real.complaints).toEqual([]);
});
