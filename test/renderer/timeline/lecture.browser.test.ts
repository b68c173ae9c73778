/** The diagram in the whole window, which changes its type for a lecture. */
import { expect, it } from "vitest";
import { useSimulatedWindow } from "../shell/real-window.ts";

const real = useSimulatedWindow();

it("the diagram has its usual type again after lecture mode", async () => {
  const { page } = real;
  await page.evaluate(() => {
    const { prototype } = CanvasRenderingContext2D;
    // oxlint-disable-next-line typescript/unbound-method
    const { fillText } = prototype;
    prototype.fillText = function (...given) {
      if (given[0] === "node-1") document.body.dataset["laneFont"] = this.font;
      fillText.apply(this, given);
    };
  });
  const font = () => page.locator("body").getAttribute("data-lane-font");
  await real.showDetail("everything");
  await expect.poll(font).toContain(" 13px");
  await page.keyboard.press("l");
  await expect.poll(font).not.toContain(" 13px");
  await page.keyboard.press("l");
  await expect.poll(font).toContain(" 13px");
});
