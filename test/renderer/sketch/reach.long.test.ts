/** The states of the place Sketch, for everybody, in every theme, and on screens of every size. */
import { expect, it } from "vitest";
import { Axe } from "../shell/axe.ts";
import { misfits } from "../shell/misfits.ts";
import { useRealWindow } from "../shell/real-window.ts";
import { crossing, SketchPlace } from "./place.ts";

const real = useRealWindow();
const place = new SketchPlace(real);

async function throughTheStates(look: (name: string) => Promise<void>): Promise<void> {
  const { page, button } = real;
  await place.enter();
  await look("empty");
  await place.paste(crossing);
  await button("Notation").click();
  await place.event("send(m1)").click();
  await look("a cone, and the notation");
  await place.paste(`${crossing}... m9\nP -`);
  await place.editor().locator(".error").nth(1).waitFor();
  await look("mistakes");
  await button("Make an exercise").click();
  await page.getByLabel("Seed").fill("42");
  await place.diagram().getByRole("textbox").first().fill("1");
  await button("Check").click();
  await look("an exercise");
  await button("Show the solution").click();
  await look("its solution");
}

it("has nothing that axe finds", async () => {
  const axe = new Axe(real);
  await throughTheStates((name) => axe.look(name, "main"));
  expect(axe.found.join("\n")).toBe("");
});

it.each([
  [390, 844],
  [1024, 768],
  [1920, 1080],
])("fits a screen of %i × %i", async (width, height) => {
  await real.page.setViewportSize({ width, height });
  await throughTheStates(async (name) => {
    await real.idle();
    // A diagram that is wider than a phone scrolls on purpose.
    const found = (await misfits(real.page)).filter((each) => width > 720 || !each.endsWith("sideways"));
    expect(found, name).toEqual([]);
  });
});
