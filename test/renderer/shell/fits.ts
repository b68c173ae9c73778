/** Every view and place of the window, in windows of several sizes. */
import { expect, it } from "vitest";
import { misfits } from "./misfits.ts";
import { makeConflict, throughTheWindow } from "./panels.ts";
import type { RealWindow } from "./real-window.ts";

export function itFitsInto(real: RealWindow, sizes: readonly string[]): void {
  it.each(sizes)("fits into %s", async (size) => {
    const { page } = real;
    await makeConflict(real);
    const [width, height] = size.split("x").map(Number) as [number, number];
    await page.setViewportSize({ width, height });
    const found: string[] = [];
    await throughTheWindow(real, async (name) => {
      for (const misfit of await misfits(page)) found.push(`${name}: ${misfit}`);
    });
    expect(found.join("\n")).toBe("");
  });
}
