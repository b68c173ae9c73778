/** The clicks of the experiment in docs/guides/break-and-measure.md, for its test and its pictures. */
import type { Locator, Page } from "playwright-core";
import { click, inToolbar, partition } from "../guides/reader.ts";
import { loadMenu, outlineRow } from "../shell/ways.ts";

export const settingsForm = (page: Page): Locator => page.getByRole("dialog", { name: "Try other settings" });
export const settingsTable = (page: Page): Locator => page.getByRole("main", { name: "Other settings" });

/** As far as the fault table. `wait` stands for the seconds that the reader lets pass before, during and after the cut. */
export async function cutUnderLoad(page: Page, wait: (isCut: boolean) => Promise<unknown>): Promise<void> {
  await inToolbar(page, "Real speed");
  await loadMenu(page).click();
  await page.getByRole("menu").getByText("20", { exact: true }).click();
  await wait(false);
  await partition(page);
  await wait(true);
  await inToolbar(page, "Heal network");
  await wait(false);
  await loadMenu(page).click();
  await page.getByRole("menuitem", { name: "Stop the load" }).click();
  await outlineRow(page, /nodes 4, 5 cut off/i).click();
  await page.getByRole("rowheader", { name: "at nodes 4, 5" }).first().waitFor();
  await page.getByRole("tab", { name: "Requests", selected: true }).waitFor();
}

export async function openSettings(page: Page): Promise<void> {
  await click(page.locator("[data-details]"), "Try other settings…");
  await settingsForm(page).getByText("R 2, W 2 (yours)").waitFor();
}

export async function simulateSettings(page: Page): Promise<void> {
  await click(settingsForm(page), "Simulate");
  // The runs of a retry storm take over a minute of CPU time in one thread.
  await settingsTable(page).getByText("ranges over 5 seeds").waitFor({ timeout: 600_000 });
}
