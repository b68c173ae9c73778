/** The clicks of the experiment in docs/guides/break-and-measure.md, for its test and its pictures. */
import type { Locator, Page } from "playwright-core";
import { click, inToolbar, partition } from "../guides/reader.ts";
import { loadMenu } from "../shell/ways.ts";

export const settingsForm = (page: Page): Locator => page.getByRole("dialog", { name: "Try other settings" });
export const settingsTable = (page: Page): Locator => page.getByRole("main", { name: "Other settings" });

/** As far as the verdict. `wait` stands for the seconds that the reader lets pass before, during and after the cut. */
export async function cutUnderLoad(page: Page, wait: (isCut: boolean) => Promise<unknown>): Promise<void> {
  await inToolbar(page, "Real speed");
  await loadMenu(page).click();
  await page.getByRole("menu").getByText("20", { exact: true }).click();
  await wait(false);
  await partition(page);
  await wait(true);
  await inToolbar(page, "End all faults");
  await wait(false);
  await click(page, "Check this session");
  await page.getByRole("heading", { name: "No acknowledged write was lost" }).waitFor();
}

export const phasesTable = (page: Page): Locator => page.getByRole("table", { name: "Phases" });

export async function openSettings(page: Page): Promise<void> {
  await click(page.getByRole("tabpanel"), "Try other settings…");
  await settingsForm(page).getByText("R 2, W 2 (yours)").waitFor();
}

/** `meanwhile` is called when the lab has read the session, and the runs have begun. */
export async function simulateSettings(page: Page, meanwhile?: () => Promise<void>): Promise<void> {
  await click(settingsForm(page), "Simulate");
  await settingsForm(page).waitFor({ state: "detached", timeout: 600_000 });
  await meanwhile?.();
  // The runs of a retry storm take over a minute of CPU time in one thread.
  await settingsTable(page).getByText("ranges over 5 seeds").waitFor({ timeout: 600_000 });
}
