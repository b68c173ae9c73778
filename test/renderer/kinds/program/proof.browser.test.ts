/** The page of a failed run of programs, opened from the disk. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, it, onTestFinished } from "vitest";
import { launchBrowser } from "../../../browser.ts";
import { outlineRow } from "../../shell/ways.ts";
import { labelOf, pictureOf } from "../../timeline/story/by-hand.ts";
import { lostValueFile } from "./lost-value.ts";

it("opens at the proof, explains a step with its log, and leads to the whole run and back", async () => {
  const [dir, browser] = [mkdtempSync(join(tmpdir(), "proof-")), await launchBrowser()];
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

  for (const words of [
    "broadcast 17: ok",
    "network cut",
    "17 for n2 dropped, never sent again",
    "healed",
    "read: no 17",
  ])
    await labelOf(page, words).waitFor();
  expect(await page.getByLabel("Why the run failed").innerText()).toMatch(/17.*n2/);
  expect(await pictureOf(page).getByText("16").count()).toBe(0);

  await inspector.getByRole("button", { name: /^n1 sent BROADCAST to n2/ }).click();
  await inspector.getByText('"message": 17').waitFor();
  await labelOf(page, "17 for n2 dropped, never sent again").waitFor();
  await pictureOf(page).getByText("log: passing 17 on to").first().click();
  await inspector.locator("pre", { hasText: "passing 17 on to" }).waitFor();

  await button("Show the whole run").click();
  await labelOf(page, "17 for n2 dropped, never sent again").waitFor({ state: "detached" });
  await pictureOf(page).press("Home");
  await pictureOf(page).getByText("network cut").waitFor();
  await button("Show the proof").click();
  await labelOf(page, "17 for n2 dropped, never sent again").waitFor();

  // The second time, the cursor is at the row already.
  for (let round = 0; round < 2; round++) {
    await outlineRow(page, "broadcast 16").click();
    await button("Show the proof").click();
    await page.getByLabel("Why the run failed").waitFor();
  }
  expect(complaints).toEqual([]);
});
