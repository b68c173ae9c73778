/** The ways through the window, as a person takes them. */
import type { Locator, Page } from "playwright-core";
import type { ViewId } from "../../../renderer/base/view.ts";
import type { Detail } from "../../../renderer/base/prefs.ts";

export type PlaceTitle = "Lab" | "Lessons" | "Sketch" | "Algorithm" | "Recordings" | "Hunts";

export const goTo = (page: Page, place: PlaceTitle): Promise<void> =>
  page.getByRole("navigation", { name: "Places" }).getByRole("button", { name: place, exact: true }).click();

/** The list in the place Lessons that has every scenario file, with its seed and both ways to run it. */
export async function listScenarios(page: Page): Promise<void> {
  await goTo(page, "Lessons");
  await page.getByRole("radio", { name: "All scenarios" }).click();
}

/** The menu of the cluster. It is in sight while the lab shows the live cluster. */
export const liveSign = (page: Page, nodes: number | null = null): Locator =>
  page.getByRole("button", { name: new RegExp(String.raw`\b${nodes ?? String.raw`\d+`} nodes?\b`) }).first();

/** The menu Load, whose name says its state. */
export const loadMenu = (page: Page): Locator => page.getByRole("button", { name: /^Load: / });

/** A tab below the timeline. */
export const viewTab = (page: Page, name: string): Locator => page.getByRole("tab", { name, exact: true });

/** The word under a node of the cluster's picture: "killed" or "paused". */
export const statusInCluster = (page: Page, status: string): Locator =>
  page.locator('[data-part="cluster"]').locator("text", { hasText: status }).first();

export const searchField = (page: Page): Locator => page.getByRole("combobox", { name: "Search or command" });

async function fromPalette(page: Page, typed: string, option: (palette: Locator) => Locator): Promise<void> {
  await page.keyboard.press("ControlOrMeta+Shift+P");
  const palette = page.getByRole("dialog", { name: "Command palette" });
  await palette.getByRole("combobox").fill(typed);
  await option(palette).click();
  await palette.waitFor({ state: "detached" });
}

/** Runs the command of the palette whose title begins like this. */
export const command = (page: Page, title: string): Promise<void> =>
  fromPalette(page, title, (palette) =>
    palette
      .getByRole("option", { name: title })
      .filter({ hasNotText: /^Manual: / })
      .first(),
  );

/** Opens a view below the timeline, with all its controls. */
export const openView = (page: Page, view: ViewId): Promise<void> =>
  fromPalette(page, "show", (palette) => palette.locator(`[data-value="show.${view}"]`));

/** Enlarges a view that is in sight. */
export const enlarge = (page: Page, view: ViewId): Promise<void> =>
  page.locator(`[data-enlarges="${view}"]`).click();

/** Chooses how much the timeline draws. */
export const showDetail = (page: Page, detail: Detail): Promise<void> =>
  fromPalette(page, "detail", (palette) => palette.locator(`[data-value="detail.${detail}"]`));

/** What the cluster's menu offers to undo at this moment. */
export async function undoOffered(page: Page): Promise<string> {
  await liveSign(page).click();
  const words = await page.getByRole("menuitem").last().innerText();
  await page.keyboard.press("Escape");
  await page.getByRole("menu").waitFor({ state: "detached" });
  return words;
}

/** Opens the form Write and fills it in. Enter sends it. */
export async function fillWrite(page: Page, key: string, value: string): Promise<Locator> {
  await page.getByRole("region", { name: "Lab controls" }).getByRole("button", { name: "Write" }).click();
  const form = page.getByRole("dialog");
  await form.getByLabel("Key", { exact: true }).fill(key);
  await form.getByLabel("Value", { exact: true }).fill(value);
  return form;
}

/** The newest row of the outline that has this text. A request counts once it has ended, because until then a click shows the present. */
export const outlineRow = (page: Page, text: string | RegExp): Locator =>
  page.locator("[role=treeitem]:not([data-kind=request][data-status=pending])", { hasText: text }).last();

/** The key in the timeline's title. */
export const subjectButton = (page: Page): Locator => page.locator("[data-subject]");
