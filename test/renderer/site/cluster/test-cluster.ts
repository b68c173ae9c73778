/** The simulated cluster of the built site, broken by hand in a real browser. */
import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";
import { expect, it } from "vitest";
import { readPdf } from "../../../shared/pictures/handouts/pdf.ts";
import { exportedPages, openExport } from "../../guides/reader.ts";
import { command, fillWrite, goTo } from "../../shell/ways.ts";
import { labelOf, writeOnBothSides } from "../../timeline/story/by-hand.ts";
import { atStep, choice, enterByHand, goBack, holdingsOf, sendWrite } from "../../waiting/ways.ts";
import type { Visits } from "../visit.ts";

const viewport = { width: 1440, height: 900 };
/** Moving messages keep the page drawing. The first test has them. */
const still = { viewport, reducedMotion: "reduce" } as const;

const controls = (page: Page) => page.getByRole("region", { name: "Lab controls" });
const press = (page: Page, name: string) => controls(page).getByRole("button", { name, exact: true }).click();

const isCluster = (url: string) => url.includes("/cluster-");

/** ../site.browser.test.ts calls this, so that the site is built once. */
export function testCluster(visits: Visits): void {
  it("starts with the lab, and is cut, written on both sides, killed, healed and restarted", async () => {
    const { page, requests } = await visits.open(visits.site.hosted, { viewport });
    const lab = page.getByRole("navigation", { name: "Places" }).getByRole("button", { name: "Lab" });
    await lab.waitFor();
    expect(requests.some(isCluster)).toBe(false);
    await lab.click();
    await page.getByRole("heading", { name: "A simulated cluster of 5 nodes" }).waitFor();
    expect(requests.some(isCluster)).toBe(true);

    await writeOnBothSides(page);
    await page.getByRole("heading", { name: "Two concurrent writes" }).waitFor();
    await page.getByText("1 of 1 shared key differs.").waitFor();
    expect(await controls(page).innerText()).toMatch(/^Simulated[^]*nodes 4, 5 cut off[^]*node-3 killed/);

    await press(page, "Heal network");
    await press(page, "Restart");
    await page.getByRole("menuitem", { name: "node-3" }).click();
    await labelOf(page, "restarted").waitFor();
    await page.getByRole("button", { name: "1 conflict" }).waitFor();

    await page.getByRole("button", { name: "Export", exact: true }).click();
    await page.getByRole("menuitem", { name: "PDF…" }).click();
    await page.getByRole("region", { name: "Preview" }).getByText("Results", { exact: true }).waitFor();
    const [download] = await Promise.all([
      page.waitForEvent("download"),
      page.getByRole("dialog").getByRole("button", { name: "Export", exact: true }).click(),
    ]);
    const { bookmarks } = await readPdf(readFileSync(await download.path()));
    expect(bookmarks).toContain("Conflict in cart: 2 siblings");

    await page.getByRole("button", { name: "Present", exact: true }).click();
    await page
      .getByRole("main", { name: "Lecture mode" })
      .getByText(/^Simulated cluster/)
      .waitFor();
    await page.getByRole("button", { name: "Leave lecture mode" }).click();

    await openExport(page, "Slides…");
    await page.getByRole("dialog").getByRole("button", { name: "Suggest slides" }).click();
    expect((await exportedPages(page)).join()).toMatch(/Conflict in cart/);

    await controls(page).getByRole("button", { name: "More faults" }).click();
    await page.getByRole("menuitem", { name: "Slow or break a disk" }).click();
    await page.getByRole("menuitem", { name: "node-1" }).click();
    await page.getByRole("menuitem", { name: "Fill its disk up" }).waitFor();
    expect(await page.locator("body").innerText()).not.toMatch(
      /\blive\b|process|director|storage|snapshot|resume/i,
    );
  });

  it("goes back in a demonstration, and continues with another choice", async () => {
    const { page, problems } = await visits.openCached("#lab", still);
    await page.getByRole("heading", { name: "A simulated cluster of 5 nodes" }).waitFor();
    await enterByHand(page);
    await sendWrite(page, "node-1", "milk");
    const copy = (verb: string) => choice(page, verb, "write node-1 → node-2");
    await copy("Drop").click();
    await atStep(page, 2, 2);
    await goBack(page);
    await atStep(page, 1, 2);
    await copy("Deliver").click();
    await atStep(page, 2, 2);
    await holdingsOf(page, "node-2").getByText("milk").waitFor();

    await page.getByRole("button", { name: "Show the first run" }).click();
    await page.getByRole("treeitem", { name: /drop milk/ }).waitFor();
    expect(problems).toEqual([]);
  });

  it("runs a cluster of another kind, and then Raft as in the paper", async () => {
    const { page, problems } = await visits.openCached("", still);
    await goTo(page, "Lab");
    await page.getByRole("heading", { name: "A simulated cluster of 5 nodes" }).waitFor();
    await command(page, "New cluster");
    await page.getByLabel("Kind of node").selectOption("register");
    await page.getByRole("button", { name: "Start the cluster" }).click();
    await controls(page).getByText("Register · 5 nodes").waitFor();
    await fillWrite(page, "cart", "milk");
    await page.keyboard.press("Enter");
    await page
      .locator('[data-part="keys"]')
      .getByRole("row", { name: /^node-5.*milk.*up to date/ })
      .waitFor();

    await command(page, "New cluster");
    await page.getByLabel("Kind of node").selectOption("store");
    await page.getByLabel("Consistency").selectOption("paper");
    await page.getByRole("button", { name: "Start the cluster" }).click();
    await page.getByRole("button", { name: /5 nodes.*Raft as in the paper/ }).waitFor();
    await enterByHand(page);
    await page.getByRole("button", { name: "Start an election at node-3" }).click();
    await choice(page, "Deliver", "vote\\? node-3 → node-2").waitFor();
    expect(problems).toEqual([]);
  });

  it("closes the card of the old cluster, and cuts seven voters into three sides", async () => {
    const { page } = await visits.openCached("#lab", still);
    const welcome = (nodes: number) =>
      page.getByRole("heading", { name: `A simulated cluster of ${nodes} nodes` });
    await welcome(5).waitFor();
    await page.getByRole("button", { name: "Write a value and follow it" }).click();
    await welcome(5).waitFor({ state: "detached" });
    await command(page, "New cluster");
    const dialog = page.getByRole("dialog", { name: "New cluster" });
    await dialog.getByLabel("Nodes", { exact: true }).fill("7");
    await dialog.getByLabel("Consistency").selectOption("strong");
    await dialog.getByText("3 of 5 voters. 2 nodes will have no vote.").waitFor();
    await dialog.getByLabel("Voters").fill("10");
    await dialog.getByText("Voters: a whole number from 1 to 9.").waitFor();
    await dialog.getByLabel("Voters").fill("7");
    await dialog.getByRole("button", { name: "Start the cluster" }).click();
    await welcome(7).waitFor();
    await fillWrite(page, "cart", "milk");
    await page.keyboard.press("Enter");
    await page.getByText("A majority is 4 of 7 voters.").first().waitFor();

    await press(page, "Partition");
    await page.getByRole("button", { name: "Add a third side" }).click();
    const third = page.getByRole("group", { name: "Put on a third side" });
    for (const name of ["node-4", "node-5"]) await third.getByRole("checkbox", { name }).check();
    await page.getByRole("button", { name: "Partition into three sides" }).click();
    await expect
      .poll(() => page.evaluate("JSON.stringify(window.__lightcone.lab().partition)"))
      .toContain('[["node-1","node-2","node-3"],["node-6","node-7"],["node-4","node-5"]]');
  });
}
