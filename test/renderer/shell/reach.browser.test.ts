/** The window for everybody: by keyboard and by ear, in every theme. `reach.long.test.ts` has the other views, menus and lessons. */
import { describe, expect, it } from "vitest";
import { Axe } from "./axe.ts";
import { itFitsInto } from "./fits.ts";
import { makeConflict } from "./panels.ts";
import { useRealWindow } from "./real-window.ts";

describe("the window for everybody", () => {
  const real = useRealWindow();
  it("has nothing that axe finds on the first screen and in the inspector, in any theme", async () => {
    const { button } = real;
    const axe = new Axe(real);
    await makeConflict(real);
    await axe.look("the page", "body");
    await real.command("Select node-1");
    await axe.look("a node", '[data-part="inspector"]');
    await button("1 conflict").click();
    await button("Show on the timeline").first().click();
    await axe.look("an event", "body");
    expect(axe.found.join("\n")).toBe("");
  });

  // fits.long.test.ts has the other sizes.
  itFitsInto(real, ["1280x720"]);
});
