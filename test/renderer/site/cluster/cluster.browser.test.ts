/** The simulated cluster of the built site, broken by hand in a real browser. */
import type { Page } from "playwright-core";
import { expect, it } from "vitest";
import { lessons } from "../../../../renderer/lessons/lessons.ts";
import { labelOf, writeOnBothSides } from "../../timeline/story/by-hand.ts";
import { Visits } from "../visit.ts";

const visits = new Visits();
const viewport = { width: 1440, height: 900 };

const controls = (page: Page) => page.getByRole("region", { name: "Lab controls" });
const press = (page: Page, name: string) => controls(page).getByRole("button", { name, exact: true }).click();

it("starts with the lab, and is cut, written on both sides, killed, healed and restarted", async () => {
  const { page, requests } = await visits.open(visits.site.hosted, { viewport });
  const lab = page.getByRole("navigation", { name: "Places" }).getByRole("button", { name: "Lab" });
  await lab.waitFor();
  const isCluster = (url: string) => url.includes("/cluster-");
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

it("plays the three cards to their ends", async () => {
  const { page } = await visits.open(`${visits.site.onDisk}#lab`, { viewport });
  await page.getByRole("button", { name: lessons[0]!.title }).click();
  const ends: string[] = [];
  for (const [index, { title, start, key }] of lessons.entries()) {
    const card = page.getByRole("region", { name: title });
    // The first step of the first card begins with the invitation.
    for (const { action } of start(key).slice(index === 0 ? 1 : 0))
      await card.getByRole("button", { name: action }).click();
    const next = card.getByRole("button", { name: /^Next card|^Go on/ });
    await next.waitFor();
    ends.push(await card.innerText());
    await next.click();
  }
  expect(ends[0]).toContain("answered “tea”");
  expect(ends[1]).toMatch(/“noon” and “six”|“six” and “noon”/);
  expect(ends[2]).toContain("Its restart came later, and is number 1.");
});
