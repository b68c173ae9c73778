/** By hand on real processes. */
import { expect, it } from "vitest";
import { asKey } from "../../../shared/ids.ts";
import { readFileSync } from "node:fs";
import { truthAt } from "../../main/lab/replicas/real-session.ts";
import { dropFile } from "../transfer/ways.ts";
import { useRealWindow } from "../shell/real-window.ts";
import { labelOf } from "../timeline/story/by-hand.ts";
import {
  beginFirstDemonstration,
  endFirstRun,
  goBackToStepFour,
  swapTheSteps,
} from "./first-demonstration.ts";
import { atStep, choice, enterByHand, holdingsOf, letterOf, sendWrite } from "./ways.ts";

const real = useRealWindow(3, { hasLessons: false }, { width: 1366, height: 768 });

it("delivers a copy on its arrow after its sender was killed", async () => {
  const { page, running } = real;
  await enterByHand(page);
  await sendWrite(page, "node-1", "milk");
  const letter = await letterOf(page, "write node-1 → node-2");
  await choice(page, "Deliver", "write node-1 → node-3").waitFor();
  await running.call("node.kill", { node: "node-1" });
  await labelOf(page, "killed").waitFor();
  await labelOf(page, letter).click();
  await page.getByRole("menuitem", { name: "Deliver" }).click();
  await page.getByRole("region", { name: "node-2" }).locator("header").getByText("milk").waitFor();
  expect(real.complaints).toEqual([]);
});

/** The values of the key in each node's own table. */
async function stored(): Promise<string[]> {
  const truths = await Promise.all((await real.running.state()).nodes.map(truthAt));
  return truths.map(({ keys }) => (keys.get(asKey("cart"))?.versions ?? []).map(({ value }) => value).join());
}

async function savedScenario(): Promise<Buffer> {
  const download = real.page.waitForEvent("download");
  await real.button("Export").click();
  await real.page.getByRole("menuitem", { name: "Save what I did as a scenario" }).click();
  return readFileSync(await (await download).path());
}

it("follows the tutorial to both of its endings, and opens its saved file by hand", async () => {
  const { page } = real;
  await beginFirstDemonstration(page);
  await endFirstRun(page);
  expect(await stored()).toEqual(["milk,eggs", "milk,eggs", "milk,eggs"]);
  await goBackToStepFour(page);
  await swapTheSteps(page);
  expect(await stored()).toEqual(["eggs", "eggs", "eggs"]);
  const file = await savedScenario();

  await real.button("Show the first run").click();
  await page.getByText("Saved recording").waitFor();
  await atStep(page, 7, 7);
  await holdingsOf(page, "node-1").getByText("milk").waitFor();
  expect(await labelOf(page, "stopped").count()).toBe(0);

  await dropFile(page, "cart.yaml", file);
  await page.getByRole("navigation", { name: "Clicker" }).waitFor();
  await real.button("Open by hand…").click();
  await page.getByLabel("Begin after step").selectOption("5");
  await real.button("Open").click();
  await page.getByLabel("Lab controls").waitFor();
  await atStep(page, 5, 7);
  await holdingsOf(page, "node-3").getByText("milk").waitFor();
  expect(await stored()).toEqual(["eggs", "eggs", "eggs"]);
  expect(String(await savedScenario())).toContain("eggs");
  expect(real.complaints).toEqual([]);
});
