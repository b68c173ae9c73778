/** The live cluster by hand, for its tests and for the picture of the manual. */
import type { Locator, Page } from "playwright-core";

export async function enterByHand(page: Page): Promise<void> {
  await page.getByRole("button", { name: "By hand", exact: true }).click();
  await page.getByRole("region", { name: "Waiting messages" }).waitFor();
}

/** Writes the key "cart", and does not wait for the answer. `told`: what the form must say before. */
export async function sendWrite(page: Page, node: string, value: string, told?: string): Promise<void> {
  const form = page.getByRole("dialog");
  await page.getByLabel("Lab controls").getByRole("button", { name: "Write", exact: true }).click();
  await form.getByLabel("Key", { exact: true }).fill("cart");
  await form.getByRole("radio", { name: node }).check();
  await form.getByLabel("Value", { exact: true }).fill(value);
  if (told !== undefined) await form.getByText(told).waitFor();
  await page.keyboard.press("Enter");
  await form.waitFor({ state: "detached" });
}

/** A button of a message such as "write node-1 → node-2", whatever its letter. */
export const choice = (page: Page, verb: string, message: string): Locator =>
  page.getByRole("button", { name: new RegExp(`^${verb} \\w+: ${message}$`) });

export const letterOf = async (page: Page, message: string): Promise<string> =>
  (await choice(page, "Deliver", message).locator("../..").getAttribute("data-message"))!;

export const stepBar = (page: Page): Locator => page.getByRole("region", { name: "Steps" });

/** A failure quotes the bar, because that says why the lab has refused to continue. */
export async function atStep(page: Page, number: number, count: number): Promise<void> {
  try {
    await stepBar(page).getByText(`After step ${number} of ${count}.`).waitFor();
  } catch (cause) {
    const told = await stepBar(page).allInnerTexts();
    throw new Error(`Step ${number} of ${count} is not shown: ${told.join()}`, { cause });
  }
}

export const goBack = (page: Page): Promise<void> =>
  stepBar(page).getByRole("button", { name: "Back" }).click();

/** The values that the list shows for a node. */
export const holdingsOf = (page: Page, node: string): Locator =>
  page
    .getByRole("region", { name: "Waiting messages" })
    .getByRole("region", { name: node })
    .locator("header");
