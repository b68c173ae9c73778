/** The window for everybody: by keyboard and by ear, in every theme. `reach.long.test.ts` has the drawer, menus and lessons. */
import { describe, expect, it } from "vitest";
import { Axe } from "./axe.ts";
import { itFitsInto } from "./fits.ts";
import { makeConflict, openPanel } from "./panels.ts";
import { useRealWindow } from "./real-window.ts";

describe("the window for everybody", () => {
  const real = useRealWindow();
  it("has nothing that axe finds on the page, the ring and the inspector, in any theme", async () => {
    const { button, page } = real;
    const axe = new Axe(real);
    await makeConflict(real);
    await axe.look("the page", "body");
    await openPanel(page, "ring");
    await axe.look("ring", '[data-part="left"]');
    await openPanel(page, "map");
    await page.locator("[data-node=node-1]").click();
    await axe.look("a node", '[data-part="inspector"]');
    await openPanel(page, "conflicts");
    await button("Show on the timeline").first().click();
    await axe.look("an event", "body");
    expect(axe.found.join("\n")).toBe("");
  });

  // The smallest window that lecturers have; fits.long.test.ts has the others.
  itFitsInto(real, ["1024x768"]);
});
