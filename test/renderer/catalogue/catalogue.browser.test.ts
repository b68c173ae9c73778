/** The place Lessons, in the real window. */
import { expect, it } from "vitest";
import { shareLab } from "../shared-lab.ts";
import { RealWindow } from "../shell/real-window.ts";

const real = new RealWindow(1);
shareLab(real);
const slide = (words: string) => real.page.getByText(words).first();

it("finds a lesson by a word of its explanation, and plays it", async () => {
  await real.goTo("Lessons");
  const place = real.panel("lessons");
  await place
    .getByRole("button", { name: /^12 Are quorum reads/ })
    .locator("svg rect")
    .first()
    .waitFor();
  const search = place.getByRole("searchbox", { name: "Search lessons" });
  await search.fill("<b>zebra");
  await place.getByText("No lesson has “<b>zebra”").waitFor();
  await search.fill("tombstone");
  await expect.poll(() => place.getByRole("listitem").count()).toBe(1);
  await search.press("Enter");
  await slide("One replica misses a delete.").waitFor();
  expect(real.complaints).toEqual([]);
});

it("takes the clicker from one lesson of a path to the next", async () => {
  await real.goTo("Lessons");
  await real.button("Play Causality").click();
  await slide("Is “earlier” the same as “happened before”?").waitFor();
  await real.page.keyboard.press("End");
  await slide("One message is enough.").waitFor();
  await real.page.keyboard.press("PageDown");
  await slide("Can timestamps put a chat in order?").waitFor();
});

it("the palette finds a lesson by its name", async () => {
  await real.command("Lesson 3: Sorting by wall clocks");
  await slide("Can timestamps put a chat in order?").waitFor();
});
