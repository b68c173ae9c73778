/** Exports a session by its outline in the real window: ticks, preview, one row alone, slides, and the web page. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { readPdf } from "../../shared/pictures/handouts/pdf.ts";
import { useRealWindow } from "../shell/real-window.ts";

const real = useRealWindow(3, { hasLessons: false });
const dir = mkdtempSync(join(tmpdir(), "lightcone-episodes-test-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const dialog = () => real.page.getByRole("dialog");
const submit = () => dialog().getByRole("button", { name: "Export", exact: true });

async function openDialog(name: string): Promise<void> {
  await real.page.getByRole("button", { name: "Export", exact: true }).click();
  await real.page.getByRole("menuitem", { name }).waitFor();
  expect(await real.page.getByRole("menuitem").allTextContents()).toEqual([
    expect.stringMatching(/^Web page…/),
    "PDF…",
    "Slides…",
    "Picture of this view…",
    "Save what I did as a scenario",
    "Other formats…",
  ]);
  await real.page.getByRole("menuitem", { name }).click();
}

async function downloaded(): Promise<string> {
  const [download] = await Promise.all([real.page.waitForEvent("download"), submit().click()]);
  const path = join(dir, download.suggestedFilename());
  await download.saveAs(path);
  return path;
}

it("exports the ticked rows, a row alone as Mermaid, suggested slides, and a page that starts from the screen", async () => {
  const conflict = "Conflict in seat:12A: 2 siblings";
  await real.running.call("data.put", { node: "node-1", key: "cart", value: "bread", w: 3 });
  const seat = { key: "seat:12A", w: 3 };
  const { context } = await real.running.call("data.put", { ...seat, node: "node-1", value: "free" });
  await real.running.call("data.put", { ...seat, node: "node-1", value: "Ada", context });
  await real.running.call("data.put", { ...seat, node: "node-2", value: "Bob", context });
  await real.page.getByRole("treeitem", { name: "Conflict in seat:12A" }).waitFor();

  await openDialog("PDF…");
  const preview = dialog().getByRole("region", { name: "Preview" });
  await preview.getByText("Results", { exact: true }).waitFor();
  for (const name of ["Summary", conflict]) await dialog().getByRole("checkbox", { name }).press("Space");
  await preview.getByText("Select at least one row.").waitFor();
  expect(await submit().isDisabled()).toBe(true);
  for (const name of ["write cart", conflict]) await dialog().getByRole("checkbox", { name }).check();
  await preview.getByText("the node's value of seat:12A").waitFor();
  const { bookmarks } = await readPdf(readFileSync(await downloaded()));
  expect(bookmarks).toEqual([expect.stringContaining("write cart = bread"), conflict]);

  await real.page.getByRole("treeitem", { name: "write cart" }).click();
  await real.button("Export this").click();
  await dialog().getByLabel("Format").selectOption("mermaid");
  const path = await downloaded();
  expect(path).toContain("-write cart bread");
  const text = readFileSync(path, "utf8");
  expect(text).toContain("title write cart = bread");
  expect(text).not.toContain("seat");

  await real.page.getByRole("button", { name: "Enlarge the ring" }).click();
  await openDialog("Web page…");
  await dialog().getByText("the page starts from what is on screen").waitFor();
  await dialog().getByLabel("Title").fill("Two <buyers>");
  const pagePath = await downloaded();
  expect(basename(pagePath)).toBe("Two buyers.html");

  await openDialog("Slides…");
  await dialog().getByText("There are no slides yet").waitFor();
  expect(await submit().isDisabled()).toBe(true);
  // The slides come in a later task, when the user may be pointing at a field.
  const titleAfterClick = await dialog()
    .getByRole("button", { name: "Suggest slides" })
    .evaluate(async (button: HTMLElement) => {
      const title = button.closest("dialog")!.querySelector("input")!;
      button.click();
      await Promise.resolve();
      const { x, y, width, height } = title.getBoundingClientRect();
      return { x, y, width, height };
    });
  await preview.getByText("Bob").first().waitFor();
  expect(await dialog().getByLabel("Title").boundingBox()).toEqual(titleAfterClick);
  const slides = await readPdf(readFileSync(await downloaded()));
  const { session } = await real.running.state();
  const { deck } = await real.running.call("annotations.get", { session: session.id });
  expect(slides.bookmarks).toEqual(deck!.slides.map(({ caption }) => caption));
  expect(slides.pages[0]).toMatch(/Bob[^]*Two <buyers>/);
  await openDialog("PDF…");
  await dialog()
    .getByLabel(/^Include your \d+ slide/)
    .waitFor();
  expect((await readPdf(readFileSync(await downloaded()))).pages[1]).toMatch(/page 2 of[^]*Bob/);

  const page = await real.browser.newPage({ offline: true });
  onTestFinished(() => page.close());
  page.setDefaultTimeout(60_000);
  await page.goto(pathToFileURL(pagePath).href);
  await page.getByRole("treeitem", { name: "write cart", selected: true }).waitFor();
  await page.locator("[data-shrinks]").waitFor();
  expect(await page.title()).toBe("Two <buyers> · Lightcone");
  expect(real.complaints).toEqual([]);
});
