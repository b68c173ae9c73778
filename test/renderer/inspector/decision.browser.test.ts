/** A step's decision: beside the last step by hand, at its mark, in Present and in the inspector. */
import { afterEach, expect, it } from "vitest";
import { Axe } from "../shell/axe.ts";
import { useSimulatedWindow } from "../shell/real-window.ts";
import { atStep, choice, enterByHand, goBack, sendWrite } from "../waiting/ways.ts";

const real = useSimulatedWindow(3, { width: 1366, height: 768 });
const panel = () => real.page.getByRole("region", { name: "Decision", exact: true });
const says = (text: string) => panel().locator("[aria-live=polite]").getByText(text).waitFor();
const label = (text: string) => real.page.locator("[data-timeline] svg").getByText(text, { exact: true });

afterEach(() => {
  expect(real.complaints).toEqual([]);
});

/** Ends after step 3, in which milk reaches the node that has eggs. */
async function makeSiblings(): Promise<void> {
  const { page } = real;
  await enterByHand(page);
  await sendWrite(page, "node-1", "milk");
  await atStep(page, 1, 1);
  await sendWrite(page, "node-3", "eggs");
  await atStep(page, 2, 2);
  await choice(page, "Deliver", "write node-1 → node-3").click();
  await atStep(page, 3, 3);
  await says("node-3 keeps both");
}

it("follows the steps, with its numbers and its label, and offers each decision of Deliver all", async () => {
  const { page } = real;
  await makeSiblings();
  await says("Neither version has seen the other.");
  await label("keeps both").waitFor();
  expect(await panel().locator("tbody tr").allTextContents()).toEqual([
    "had eggs01, decisive",
    "got milk1, decisive0",
  ]);
  const axe = new Axe(real);
  await axe.look("a decision", "main");
  expect(axe.found).toEqual([]);

  await choice(page, "Drop", "write node-1 → node-2").click();
  await atStep(page, 4, 4);
  await expect.poll(() => panel().innerText()).toBe("");
  await label("keeps both").waitFor({ state: "detached" });
  await goBack(page);
  await says("node-3 keeps both");
  await page.keyboard.press("PageDown");
  await atStep(page, 4, 4);
  await expect.poll(() => panel().innerText()).toBe("");

  // Both writes get their answers, and two nodes get eggs.
  await real.button("Deliver all").click();
  await panel().getByText("4 of 4").waitFor();
  await says("node-3 responds ok");
  await real.button("Next decision").click();
  await panel().getByText("1 of 4").waitFor();
  await panel().getByText("node-3 responds ok").waitFor({ state: "detached" });
});

it("stands once in the inspector of its mark, and whole in Present", async () => {
  const { page } = real;
  await makeSiblings();
  await label("keeps both").click();
  await page.getByRole("article", { name: "Selected event" }).getByText("node-3 keeps both").waitFor();
  await panel().waitFor({ state: "detached" });
  expect(await page.getByText("Neither version has seen the other.").count()).toBe(1);

  await real.button("Clear the selection").click();
  await page.setViewportSize({ width: 1024, height: 768 });
  await real.button("Present").click();
  const strip = page.getByRole("main", { name: "Lecture mode" }).getByRole("region", { name: "Decision" });
  await strip.getByRole("table").waitFor();
  await strip.getByText("node-3 keeps both").waitFor();
  expect(await strip.evaluate((element) => element.scrollHeight - element.clientHeight)).toBeLessThan(2);
});
