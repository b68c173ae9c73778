/** What a newcomer tries first, over real nodes: the three cards, and a restart without a clock. */
import type { Page } from "playwright-core";
import { beforeEach, expect, it } from "vitest";
import type { RunningLab } from "../../main/lab/running-lab.ts";
import { useRealWindow } from "./real-window.ts";
import { outlineRow } from "./ways.ts";

const real = useRealWindow(3, { hasLessons: false });
const { button, panel } = real;
let page: Page;
let running: RunningLab;
beforeEach(() => {
  ({ page, running } = real);
});

const drawn = (words: string) => panel("timeline").locator("svg").getByText(words).first().waitFor();
async function openCard(title: string): Promise<void> {
  await real.command("Three things to try");
  await panel("cards").getByRole("button", { name: title }).click();
}

it("leads from the invitation through a first write, and ends with the write and its read in view", async () => {
  await button("Write a value and follow it").click();
  await page.getByText(/have stored “tea”/).waitFor();
  await drawn("write tea");
  expect(await panel("timeline").locator("svg").getByText("write tea").count()).toBe(1);
  await outlineRow(page, /write drink = tea.* ok/).waitFor();
  await button("Read it elsewhere").click();
  await panel("cards")
    .getByText(/returned “tea”/)
    .waitFor();
  await drawn("write tea");
  await drawn("read: tea");
});

it("leads through a split brain to the conflict it causes, says why, and goes on to the next card", async () => {
  await openCard("Partition the network and write on both sides");
  await button("Partition the network").click();
  await button("Write on both sides").click();
  await page.getByText("No chain of arrows leads from one write to the other.").waitFor();
  await drawn("write noon");
  await drawn("write six");
  await button("Heal and read").click();
  await page.getByText(/so both are kept/).waitFor();
  await expect.poll(async () => (await running.state()).partition).toBeNull();
  await button("1 conflict").click();
  await button("Why").click();
  await page.getByText(/So both stay/).waitFor();
  await button("Next card").click();
  await button("Write greeting = hello").waitFor();
  await page.getByRole("region", { name: "Time", exact: true }).getByText("live").waitFor();
});

it("leaves only what a room needs in lecture mode, and obeys a clicker", async () => {
  await openCard("Write a value and follow it");
  await page.keyboard.press("l");
  await page.getByRole("main", { name: "Lecture mode" }).waitFor();
  expect(await real.search().count()).toBe(0);
  await page.keyboard.press("PageDown");
  await page.getByText(/have stored “tea”/).waitFor();
  await page.keyboard.press("b");
  await page.getByText("B shows the screen again").waitFor();
  await page.keyboard.press("b");
  await page.getByText("B shows the screen again").waitFor({ state: "detached" });
  await page.keyboard.press("Escape");
  await real.search().waitFor();
  // What was seen in front of the room is still there.
  await page.getByText(/have stored “tea”/).waitFor();
});

it("leads through the kill of a replica to its return", async () => {
  await openCard("Kill a node and keep writing");
  for (const step of ["Write greeting = hello", "Kill a replica", "Write again", "Restart it and read"])
    await button(step).click();
  await panel("cards")
    .getByText(/returned “goodbye”\. .* brought “goodbye” to node-/)
    .waitFor();
  await drawn("restarted");
  await running.untilAlive(["node-1", "node-2", "node-3"]);
});

it("says that a clock ran backwards when a node has lost it", async () => {
  await running.call("data.put", { node: "node-1", key: "counted", value: "early", w: 3 });
  await running.call("node.restart", { node: "node-1", clock: "lose" });
  await running.untilAlive(["node-1", "node-2", "node-3"]);
  const labels = panel("timeline").locator("svg text");
  // The story is laid out again for each new event, and a forced click does not wait for that.
  await labels.getByText(/clock/).last().waitFor();
  await real.idle();
  await labels.getByText("write early").last().click({ force: true });
  await real.idle();
  await labels
    .getByText(/clock/)
    .last()
    .click({ force: true, modifiers: ["Shift"] });
  await panel("inspector").getByRole("heading", { name: "A clock that ran backwards" }).waitFor();
});
