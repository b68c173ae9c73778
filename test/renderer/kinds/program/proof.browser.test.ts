/** The page of a failed run of programs, opened from the disk. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, it, onTestFinished } from "vitest";
import { borrowBrowser } from "../../../shared-browser.ts";
import { outlineRow } from "../../shell/ways.ts";
import { pictureOf } from "../../timeline/story/by-hand.ts";
import { lostValueFile } from "./lost-value.ts";

it("opens at the proof, shows a step in the timeline, and leads to the whole run and back", async () => {
  const [dir, browser] = [mkdtempSync(join(tmpdir(), "proof-")), await borrowBrowser()];
  onTestFinished(async () => {
    await browser.close();
    rmSync(dir, { recursive: true });
  });
  writeFileSync(join(dir, "run.html"), lostValueFile("violation.html"));
  const page = await browser.newPage({ viewport: { width: 1024, height: 768 }, offline: true });
  const complaints: string[] = [];
  page.on("pageerror", (error) => complaints.push(String(error)));
  page.setDefaultTimeout(60_000);
  await page.goto(pathToFileURL(join(dir, "run.html")).href);
  const [inspector, button] = [
    page.getByLabel("Inspector"),
    (name: string) => page.getByRole("button", { name }),
  ];

  const proof = page.getByLabel("Why the run failed");
  const lost = proof.getByRole("listitem").filter({ hasText: /17.*lost/ });
  await lost.waitFor();
  expect(await proof.locator("header").innerText()).toMatch(/17/);
  expect(await proof.locator('[data-judged="wrong"]').last().innerText()).toMatch(/n2\s+.*read/);
  await proof.getByText("log: passing 17 on to").first().waitFor();
  expect(await proof.locator('[data-bar="danger"]').last().innerText()).toContain("read");
  const rows = await proof.getByRole("listitem").count();

  await lost.click();
  await button("Open this step in the timeline").click();
  await inspector.getByText('"message": 17').waitFor();
  await inspector.getByRole("figure").waitFor();
  const beside = inspector.getByRole("list", { name: "Steps" });
  expect(await beside.getByRole("listitem").count()).toBe(rows);
  expect(await beside.locator('[aria-current="true"]').innerText()).toContain("lost");

  await button("Show the proof").click();
  await button("Show the whole run").click();
  await lost.waitFor({ state: "detached" });
  await pictureOf(page).press("Home");
  await pictureOf(page).getByText("partition").waitFor();
  await button("Show the proof").click();
  await lost.waitFor();

  // The second time, the cursor is at the row already.
  for (let round = 0; round < 2; round++) {
    await outlineRow(page, "broadcast 16").click();
    await button("Show the proof").click();
    await lost.waitFor();
  }
  expect(complaints).toEqual([]);
});
