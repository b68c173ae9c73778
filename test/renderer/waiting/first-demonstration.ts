/** The clicks of the demonstration in docs/guides/teach-causality.md, for its test and its pictures. */
import type { Page } from "playwright-core";
import { write, written } from "../guides/reader.ts";
import { pictureOf } from "../timeline/story/by-hand.ts";
import { atStep, choice, enterByHand, goBack, holdingsOf } from "./ways.ts";

const milkForThird = "write node-1 → node-3";

async function deliverAll(page: Page): Promise<void> {
  await page.getByRole("button", { name: "Deliver all" }).click();
  await page.locator("[data-part=waiting] [data-empty=true]").waitFor();
  await atStep(page, 7, 7);
}

/** Goes as far as the question to the class. */
export async function beginFirstDemonstration(page: Page): Promise<void> {
  await write(page, "bread", { node: 1 });
  await written(page, "bread");
  await pictureOf(page).getByText("in flight").first().waitFor({ state: "detached" });
  await enterByHand(page);
  for (const node of ["node-2", "node-3"]) await holdingsOf(page, node).getByText("bread").waitFor();

  await write(page, "milk");
  await choice(page, "Deliver", "write node-1 → node-2").click();
  await choice(page, "Deliver", "ack node-2 → node-1").click();
  await written(page, "milk");
  await write(page, "eggs", { node: 3, told: "It replaces “bread”, which node-3 holds now." });
  await choice(page, "Deliver", "write node-3 → node-2").waitFor();
  await atStep(page, 5, 5);
}

export async function endFirstRun(page: Page): Promise<void> {
  await choice(page, "Deliver", milkForThird).click();
  for (const value of ["milk", "eggs"]) await holdingsOf(page, "node-3").getByText(value).waitFor();
  await deliverAll(page);
}

export async function goBackToStepFour(page: Page): Promise<void> {
  for (const number of [6, 5, 4]) {
    await goBack(page);
    await atStep(page, number, 7);
  }
  await holdingsOf(page, "node-3").getByText("bread").waitFor();
}

export async function swapTheSteps(page: Page): Promise<void> {
  await choice(page, "Deliver", milkForThird).click();
  await atStep(page, 5, 5);
  await holdingsOf(page, "node-3").getByText("milk").waitFor();
  await write(page, "eggs", { node: 3, told: "It replaces “milk”, which node-3 holds now." });
  await atStep(page, 6, 6);
  await deliverAll(page);
}
