/** The simulated cluster of the built site, broken by hand in a real browser. */
import type { Page } from "playwright-core";
import { expect, it } from "vitest";
import { command, fillWrite, goTo } from "../../shell/ways.ts";
import { labelOf, writeOnBothSides } from "../../timeline/story/by-hand.ts";
import { Visits } from "../visit.ts";

const visits = new Visits();
const viewport = { width: 1440, height: 900 };

const controls = (page: Page) => page.getByRole("region", { name: "Lab controls" });
const press = (page: Page, name: string) => controls(page).getByRole("button", { name, exact: true }).click();

const isCluster = (url: string) => url.includes("/cluster-");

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
  await page.getByText("1 of 1 key differs.").waitFor();
  expect(await controls(page).innerText()).toMatch(/^Simulated[^]*nodes 4, 5 cut off[^]*node-3 killed/);

  await press(page, "Heal");
  await press(page, "Restart");
  await page.getByRole("menuitem", { name: "node-3" }).click();
  await labelOf(page, "restarted").waitFor();
  await page.getByRole("button", { name: "1 conflict" }).waitFor();

  await page.getByRole("button", { name: "Present", exact: true }).click();
  await page
    .getByRole("main", { name: "Lecture mode" })
    .getByText(/^Simulated cluster/)
    .waitFor();
  await page.getByRole("button", { name: "Leave lecture mode" }).click();

  await controls(page)
    .getByRole("button", { name: /^Store/ })
    .click();
  await page.getByRole("menuitem", { name: "Break a disk" }).click();
  await page.getByRole("menuitem", { name: "node-1" }).click();
  await page.getByRole("menuitem", { name: "Fill its disk up" }).waitFor();
  expect(await page.locator("body").innerText()).not.toMatch(
    /\blive\b|process|director|storage|snapshot|resume/i,
  );
});

it("runs a cluster of another kind", async () => {
  const { page } = await visits.open(visits.site.hosted, { viewport });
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
});
