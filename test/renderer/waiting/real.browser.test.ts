/** By hand on real processes. */
import { expect, it } from "vitest";
import { useRealWindow } from "../shell/real-window.ts";
import { labelOf } from "../timeline/story/by-hand.ts";
import { choice, enterByHand, letterOf, sendWrite } from "./ways.ts";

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
