/** Two concurrent writes and a killed node in a lab of five, made with the buttons of the window. */
import type { Locator, Page } from "playwright-core";

export const pictureOf = (page: Page): Locator => page.getByLabel(/^Timeline of/);

export const labelOf = (page: Page, text: string): Locator =>
  pictureOf(page).getByText(text, { exact: true });

export const writeOf = (page: Page, words: string) => pictureOf(page).getByText(`write ${words}: `).first();

const press = (page: Page, name: string) =>
  page.locator('[aria-label="Lab controls"]').getByRole("button", { name, exact: true }).click();

/** Returns when none of the write's messages is under way any more. */
export async function write(page: Page, node: string, value: string): Promise<void> {
  const form = page.getByRole("dialog");
  await press(page, "Write");
  await form.getByLabel("Key", { exact: true }).fill("cart");
  await form.getByRole("radio", { name: node }).check();
  await form.getByRole("radio", { name: "W 1" }).check();
  await form.getByLabel("Value").fill(value);
  await page.keyboard.press("Enter");
  await writeOf(page, value).waitFor();
  await pictureOf(page).getByText("in flight").first().waitFor({ state: "detached" });
}

export async function cutOffTwo(page: Page): Promise<void> {
  await press(page, "Partition");
  const form = page.getByRole("dialog");
  for (const box of await form.getByRole("checkbox").all()) await box.uncheck();
  for (const name of ["node-4", "node-5"]) await form.getByRole("checkbox", { name }).check();
  await form.getByRole("button", { name: /^Cut off nodes/ }).click();
}

export async function selectBothWrites(page: Page): Promise<void> {
  await writeOf(page, "milk").click();
  await writeOf(page, "eggs").click({ modifiers: ["Shift"] });
}

/** The owners of the key are nodes 1, 2 and 5. */
export async function writeOnBothSides(page: Page): Promise<void> {
  await write(page, "node-1", "bread");
  await cutOffTwo(page);
  await write(page, "node-1", "milk");
  await write(page, "node-5", "eggs");
  await press(page, "Kill");
  await page.getByRole("menuitem", { name: "node-3" }).click();
  await labelOf(page, "killed").waitFor();
  await selectBothWrites(page);
}
