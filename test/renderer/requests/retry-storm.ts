/** The clicks of the retry storm in docs/guides/break-and-measure.md, for its test and its pictures. */
import type { Page } from "playwright-core";
import { phasesTable } from "../compare/first-experiment.ts";
import { inToolbar, onNode, typeOver } from "../guides/reader.ts";
import { loadMenu } from "../shell/ways.ts";

export async function openFromLoadMenu(page: Page, name: string): Promise<void> {
  await loadMenu(page).click();
  await page.getByRole("menu").getByText(name, { exact: true }).click();
}

/** The guide's last steps. `wait` stands for the seconds that the reader lets pass. */
export async function pauseInStorm(
  page: Page,
  wait: (phase: "before" | "during" | "after") => Promise<unknown>,
): Promise<void> {
  await wait("before");
  for (const node of [4, 5]) await onNode(page, "Pause", node);
  await wait("during");
  await inToolbar(page, "End all faults");
  await wait("after");
  await openFromLoadMenu(page, "Stop the load");
}

/** `pause` makes the incident under the load, and stops the load. */
export async function causeRetryStorm(page: Page, pause: () => Promise<void>): Promise<void> {
  const form = page.getByRole("dialog");
  await inToolbar(page, "Real speed");
  await openFromLoadMenu(page, "Node capacity…");
  await form.getByRole("button", { name: "Apply" }).click();
  await form.waitFor({ state: "detached" });
  await openFromLoadMenu(page, "Custom…");
  await typeOver(form.getByLabel("Requests a second"), "60");
  await page.keyboard.press("Enter");
  await form.waitFor({ state: "detached" });
  await pause();
  await phasesTable(page).getByRole("cell", { name: "not recovered" }).waitFor();
}
