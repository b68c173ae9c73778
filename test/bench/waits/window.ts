/** The waits in the window of a recording: opening it, its views, slides, and the exports that the guides make. */
import type { Page } from "playwright-core";
import { click, openExport } from "../../renderer/guides/reader.ts";
import { viewTab } from "../../renderer/shell/ways.ts";
import { withLab } from "../window.ts";
import { type Setting, waitMsMax } from "./meter.ts";
import { keptRecording } from "./recording.ts";

const drawn = (page: Page): Promise<void> => page.evaluate(() => window.__lightcone.idle());

const exporting = (item: string) => async (page: Page) => {
  await openExport(page, item);
  await Promise.all([page.waitForEvent("download"), click(page.getByRole("dialog"), "Export")]);
};

async function previewed(page: Page): Promise<void> {
  await page.getByRole("dialog").getByRole("region", { name: "Preview" }).waitFor();
  await click(page.getByRole("dialog"), "Cancel");
}

const suggesting = "window-suggest-slides";

const acts: Readonly<Record<string, (page: Page) => Promise<unknown>>> = {
  async "window-row"(page) {
    await page.locator("[role=treeitem][data-kind=fault]").first().click();
    await drawn(page);
  },
  async "window-requests"(page) {
    await viewTab(page, "Requests").click();
    await page.locator('[data-part="chart"] [role="slider"]').first().waitFor();
  },
  "window-pdf-preview": (page) => openExport(page, "PDF…").then(() => previewed(page)),
  "window-picture": exporting("Picture of this view…"),
  "window-recording-file": exporting("Other formats…"),
  async [suggesting](page) {
    await openExport(page, "Web page…");
    await click(page.getByRole("dialog"), "Suggest slides");
    await previewed(page);
  },
  "window-slides-pdf": exporting("Slides…"),
  "window-slides-page": exporting("Web page…"),
};

export async function windowWaits({ entry, events, wants, time }: Setting): Promise<void> {
  const names = Object.keys(acts).filter(wants);
  if (names.length === 0 && !wants("window-open")) return;
  const needsSlides = names.some((name) => name.includes("slides"));
  const [first, path] = [keptRecording(8_000), keptRecording(events)];
  const body: Parameters<typeof withLab>[1] = async (page, lab) => {
    page.setDefaultTimeout(waitMsMax(events));
    await time("window-open", async () => {
      const { id } = await lab.call("session.import", { path, checkLater: true });
      await page.goto(`${page.url().replace(/[?#].*/, "")}?#session=${id}`);
      await page.locator("[role=treeitem][data-kind=fault]").first().waitFor();
      await drawn(page);
    });
    const captions = async () => {
      const fields = await page.getByRole("region", { name: "Slides" }).locator("textarea").all();
      return (await Promise.all(fields.map((field) => field.inputValue()))).join(" | ");
    };
    for (const [name, act] of Object.entries(acts))
      if (names.includes(name) || (name === suggesting && needsSlides))
        await time(name, () => act(page), name === suggesting ? captions : undefined);
  };
  // A lab that opens a recording starts no cluster.
  await withLab([first], body, entry);
}
