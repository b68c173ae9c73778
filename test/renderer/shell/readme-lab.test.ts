/** The conflict of docs/guides/share-a-recording.md: the real command, five real nodes, and a real browser. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { isBrowserMissing, launchBrowser } from "../../browser.ts";
import { readPdf } from "../../shared/pictures/handouts/pdf.ts";
import { withShownLab } from "../../shown-lab.ts";
import { cutOffTwo, pictureOf, write, writeOf } from "../timeline/story/by-hand.ts";
import { liveSign } from "./ways.ts";

it.skipIf(isBrowserMissing())("break it, see why, export it", () =>
  withShownLab(["--load=0"], async (url) => {
    await using browser = await launchBrowser();
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, reducedMotion: "reduce" });
    const button = (name: string) => page.getByRole("button", { name, exact: true });
    const errors: Error[] = [];
    page.on("pageerror", (error) => errors.push(error));
    page.setDefaultTimeout(60_000);
    await page.goto(url);
    await liveSign(page, 5).waitFor();

    await cutOffTwo(page);
    await write(page, "node-1", "milk");
    await write(page, "node-5", "eggs");

    await button("Heal").click();
    await page.getByRole("treeitem", { name: "Conflict in cart" }).click();
    await page
      .getByRole("treeitem", { selected: true })
      .getByText(/A partition separated them/)
      .first()
      .waitFor();
    const table = page.getByRole("treeitem", { selected: true }).getByRole("table");
    await expect
      .poll(() => table.getByRole("cell").allTextContents())
      .toEqual([expect.stringContaining("decisive"), "0", expect.stringMatching(/^\d$/), "1, decisive"]);
    for (const value of ["milk", "eggs"]) await writeOf(page, value).waitFor();
    await pictureOf(page).getByText("partition").first().waitFor();

    await button("Export this").click();
    const dialog = page.getByRole("dialog");
    await dialog.getByRole("region", { name: "Preview" }).getByText("write eggs").first().waitFor();
    const [download] = await Promise.all([
      page.waitForEvent("download"),
      dialog.getByRole("button", { name: "Export", exact: true }).click(),
    ]);
    const { pages } = await readPdf(readFileSync(await download.path()));
    expect(pages.join()).toMatch(/Conflict in cart[^]*write milk/);
    expect(pages.join()).toMatch(/Version vectors of cart[^]*the versions are concurrent/);
    expect(errors).toEqual([]);
  }),
);
