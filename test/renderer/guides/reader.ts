/**
 * What the reader of a guide does, with pointer and keyboard only. `fill` and `selectOption` would hide a field that has
 * lost the focus, and a call to the lab would hide a missing control.
 */
import { readFileSync } from "node:fs";
import type { Locator, Page } from "playwright-core";
import { asKey } from "../../../shared/ids.ts";
import { truthAt } from "../../main/lab/replicas/real-session.ts";
import type { RunningLab } from "../../main/lab/running-lab.ts";
import { readPdf } from "../../shared/pictures/handouts/pdf.ts";
import { liveSign } from "../shell/ways.ts";

export const click = (within: Page | Locator, name: string | RegExp): Promise<void> =>
  within.getByRole("button", { name, exact: true }).click();

const toolbar = (page: Page): Locator => page.getByRole("region", { name: "Lab controls" });

export const inToolbar = (page: Page, name: string | RegExp): Promise<void> => click(toolbar(page), name);

export async function typeOver(field: Locator, text: string): Promise<void> {
  await field.click();
  await field.page().keyboard.press("ControlOrMeta+a");
  await field.page().keyboard.type(text);
}

/** Opens a list, and types the beginning of an option. */
export async function pick(list: Locator, option: string): Promise<void> {
  await list.click();
  await list.page().keyboard.type(option);
  await list.page().keyboard.press("Enter");
}

interface Write {
  /** What is absent stays as the form offers it. */
  readonly key?: string;
  readonly node?: number;
  readonly w?: number;
  /** What the form must say before Enter is pressed. */
  readonly told?: string;
}

/** Does not wait for the response. */
export async function write(page: Page, value: string, { key, node, w, told }: Write = {}): Promise<void> {
  const form = page.getByRole("dialog");
  await inToolbar(page, "Write");
  await form.locator(":focus").waitFor();
  if (key !== undefined) await typeOver(form.getByLabel("Key", { exact: true }), key);
  if (node !== undefined) await form.getByRole("radio", { name: `node-${node}` }).click();
  if (w !== undefined) await form.getByRole("radio", { name: `W ${w}` }).click();
  await page.keyboard.type(value);
  if (told !== undefined) await form.getByText(told).waitFor();
  await page.keyboard.press("Enter");
  await form.waitFor({ state: "detached" });
}

export const written = (page: Page, value: string): Promise<void> =>
  page.getByRole("treeitem", { name: new RegExp(`cart = ${value}.*ok`) }).waitFor();

export async function partition(page: Page): Promise<void> {
  await inToolbar(page, "Partition");
  await click(page.getByRole("dialog"), "Cut off nodes 4, 5");
  await toolbar(page)
    .getByRole("button", { name: /^End: .*4, 5/ })
    .waitFor();
}

export async function onNode(page: Page, verb: "Kill" | "Pause" | "Restart", node: number): Promise<void> {
  await inToolbar(page, new RegExp(`^${verb}`));
  await page.getByRole("menuitem", { name: `node-${node}` }).click();
}

/** Goes through the menu and its submenus. */
export async function inMoreFaults(page: Page, ...items: string[]): Promise<void> {
  await inToolbar(page, "More faults");
  for (const name of items) await page.getByRole("menu").last().getByRole("menuitem", { name }).click();
}

export const badges = (page: Page): Locator => toolbar(page).getByRole("button", { name: /^End: / });

export async function newCluster(page: Page, nodes?: number): Promise<void> {
  const form = page.getByRole("dialog", { name: "New cluster" });
  await liveSign(page).click();
  await page.getByRole("menuitem", { name: "New cluster…" }).click();
  if (nodes !== undefined) await typeOver(form.getByLabel("Nodes", { exact: true }), String(nodes));
  await click(form, "Start the cluster");
  await form.waitFor({ state: "detached" });
}

export async function openExport(page: Page, item: string): Promise<void> {
  await click(page, "Export");
  await page.getByRole("menuitem", { name: item }).click();
}

interface Saved {
  readonly name: string;
  readonly bytes: Buffer;
}

export async function savedBy(page: Page, act: () => Promise<void>): Promise<Saved> {
  const [download] = await Promise.all([page.waitForEvent("download"), act()]);
  return { name: download.suggestedFilename(), bytes: readFileSync(await download.path()) };
}

export const savedScenario = (page: Page): Promise<Saved> =>
  savedBy(page, () => openExport(page, "Save what I did as a scenario"));

/** Submits the dialog Export. */
export async function exported(page: Page): Promise<Saved> {
  const saved = await savedBy(page, () => click(page.getByRole("dialog"), "Export"));
  await page.getByRole("dialog").waitFor({ state: "detached" });
  return saved;
}

export const exportedPages = async (page: Page): Promise<readonly string[]> =>
  (await readPdf((await exported(page)).bytes)).pages;

/** The values of `cart` in each node's own table. */
export async function stored(lab: RunningLab): Promise<string[]> {
  const truths = await Promise.all((await lab.state()).nodes.map(truthAt));
  return truths.map(({ keys }) => (keys.get(asKey("cart"))?.versions ?? []).map(({ value }) => value).join());
}
