/** The clicks of the retry storm in docs/guides/break-and-measure.md, for its test and its pictures. */
import type { Page } from "playwright-core";
import { inToolbar, onNode, typeOver } from "../guides/reader.ts";
import { loadMenu, outlineRow } from "../shell/ways.ts";

export async function openFromLoadMenu(page: Page, name: string): Promise<void> {
  await loadMenu(page).click();
  await page.getByRole("menu").getByText(name, { exact: true }).click();
}

/** `wait` stands for the seconds that the reader lets pass. */
export async function causeRetryStorm(
  page: Page,
  wait: (phase: "before" | "during" | "after") => Promise<unknown>,
): Promise<void> {
  const form = page.getByRole("dialog");
  await inToolbar(page, "Real speed");
  await openFromLoadMenu(page, "Node capacity…");
  await form.getByRole("button", { name: "Apply" }).click();
  await form.waitFor({ state: "detached" });
  await openFromLoadMenu(page, "Custom…");
  await typeOver(form.getByLabel("Requests a second"), "60");
  await page.keyboard.press("Enter");
  await form.waitFor({ state: "detached" });
  await wait("before");
  for (const node of [4, 5]) await onNode(page, "Pause", node);
  await wait("during");
  for (const node of ["node-4", "node-5"]) await inToolbar(page, `End: ${node} paused`);
  await wait("after");
  await loadMenu(page).click();
  await page.getByRole("menuitem", { name: "Stop the load" }).click();
  await outlineRow(page, "node-5 paused").click();
  await page.locator("[data-details]").getByText("had not recovered").waitFor();
}
