/** The clicks of the retry storm in docs/guides/break-and-measure.md, for its test and its pictures. */
import type { Page } from "playwright-core";
import { loadMenu, outlineRow } from "../shell/ways.ts";

const click = (page: Page, name: string): Promise<void> =>
  page.getByRole("region", { name: "Lab controls" }).getByRole("button", { name, exact: true }).click();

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
  await click(page, "Real speed");
  await openFromLoadMenu(page, "Node capacity…");
  await form.getByRole("button", { name: "Apply" }).click();
  await form.waitFor({ state: "detached" });
  await openFromLoadMenu(page, "Custom…");
  await form.getByLabel("Requests a second").fill("60");
  await page.keyboard.press("Enter");
  await form.waitFor({ state: "detached" });
  await wait("before");
  for (const node of ["node-4", "node-5"]) {
    await click(page, "Pause");
    await page.getByRole("menuitem", { name: node }).click();
  }
  await wait("during");
  for (const node of ["node-4", "node-5"]) await click(page, `End: ${node} paused`);
  await wait("after");
  await loadMenu(page).click();
  await page.getByRole("menuitem", { name: "Stop the load" }).click();
  await outlineRow(page, "node-5 paused").click();
  await page.locator("[data-details]").getByText("had not recovered").waitFor();
}
