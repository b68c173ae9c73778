/** The mode By hand of the live cluster: its list, arrows, keys and time. */
import { afterEach, expect, it } from "vitest";
import { Axe } from "../shell/axe.ts";
import { useSimulatedWindow } from "../shell/real-window.ts";
import { labelOf, pictureOf } from "../timeline/story/by-hand.ts";
import { choice, enterByHand, letterOf, sendWrite } from "./ways.ts";

const real = useSimulatedWindow(3, { width: 1366, height: 768 });
const [toSecond, toThird, ack] = ["write node-1 → node-2", "write node-1 → node-3", "ack node-2 → node-1"];
const panel = () => real.panel("waiting");
const says = (text: string | RegExp) => panel().getByText(text).first().waitFor();
const draws = (text: string) => pictureOf(real.page).getByText(text).first().waitFor();
const holds = (node: string, value: string) =>
  panel().getByRole("region", { name: node }).locator("header").getByText(value).waitFor();

async function writeByHand(): Promise<void> {
  await enterByHand(real.page);
  await says("You are the network.");
  await sendWrite(real.page, "node-1", "milk");
  for (const letter of ["a", "b"]) await labelOf(real.page, letter).waitFor();
}

afterEach(() => {
  expect(real.complaints).toEqual([]);
});

it("delivers in the list and drops on an arrow, beside another view", async () => {
  const { page } = real;
  await writeByHand();
  await panel().locator("[data-message]").getByTitle("milk {node-1: 1}").first().waitFor();
  const axe = new Axe(real);
  await axe.look("list", '[data-part="waiting"]');
  expect(axe.found).toEqual([]);
  await choice(page, "Deliver", toSecond).click();
  await holds("node-2", "milk");
  await holds("node-3", "nothing");
  await panel().getByRole("button", { name: "Cluster" }).click();
  await real.panel("cluster").waitFor();
  await choice(page, "Deliver", ack).click();
  await draws("write milk: ok");
  await choice(page, "Deliver", ack).waitFor({ state: "detached" });
  await labelOf(page, await letterOf(page, toThird)).click();
  await page.getByRole("menuitem", { name: "Drop" }).click();
  await draws("to node-3: dropped");
  await real.button("Real speed").click();
  await panel().waitFor({ state: "detached" });
});

it("is used by keys in Present", async () => {
  const { page } = real;
  const press = async (...keys: string[]) => {
    await real.idle();
    for (const key of keys) await page.keyboard.press(key);
  };
  await writeByHand();
  await press("l");
  await page.getByRole("main", { name: "Lecture mode" }).waitFor();
  await press(await letterOf(page, toThird), "=");
  await labelOf(page, "c").waitFor();
  await press("c", "Delete");
  await labelOf(page, "c").waitFor({ state: "detached" });
  await press(await letterOf(page, toSecond), "Enter");
  await choice(page, "Deliver", ack).waitFor();
  await press("Shift+D");
  await holds("node-3", "milk");
  await press("Shift+H");
  await panel().waitFor({ state: "detached" });
});

it("names an obstacle, and says why the time has stopped", async () => {
  await writeByHand();
  await real.running.call("node.kill", { node: "node-3" });
  await says("node-3 is down");
  expect(await choice(real.page, "Deliver", toThird).isDisabled()).toBe(true);
  await real.button("Let time pass").click();
  await says(/passed, until a (new message was queued|request ended)/);
});

it("lets a stated time pass, or cancels it, while the load rests", async () => {
  await enterByHand(real.page);
  await real.running.call("load.set", { running: true });
  await real.page.getByRole("button", { name: "Load: paused" }).waitFor();
  const pass = async (limit: string) => {
    await real.button("Longest time to pass").click();
    await real.page.getByRole("menuitem", { name: `Let up to ${limit} pass` }).click();
  };
  await pass("100 ms");
  await says("100 ms passed, and nothing new waits.");
  await pass("1 h");
  await panel().getByRole("progressbar").waitFor();
  await real.button("Cancel").click();
  await says("until you cancelled.");
});

it("takes one message for a double click, and folds the ack of a finished request", async () => {
  const { page } = real;
  await writeByHand();
  await choice(page, "Duplicate", toSecond).click();
  await labelOf(page, "c").waitFor();
  expect(await choice(page, "Deliver", toSecond).allInnerTexts()).toEqual(["Deliver", "Deliver"]);
  const first = choice(page, "Drop", toSecond).first();
  await first.hover();
  await page.mouse.down();
  await page.mouse.up();
  await expect.poll(() => choice(page, "Drop", toSecond).count()).toBe(1);
  await first.hover();
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });

  await choice(page, "Deliver", toSecond).click();
  await choice(page, "Deliver", ack).click();
  await choice(page, "Deliver", toThird).click();
  await says("1 message of a finished request");
  const late = choice(page, "Deliver", "ack node-3 → node-1");
  expect(await late.count()).toBe(0);
  await real.idle();
  await page.keyboard.press((await panel().locator("[data-message]").getAttribute("data-message"))!);
  await late.waitFor();
});
