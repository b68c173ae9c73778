/** The sign of work that blocks the page's thread unannounced. Only the compositor's frames can show it. */
import type { Page } from "playwright-core";
import { expect, it } from "vitest";
import { useSimulatedWindow } from "../shell/real-window.ts";

const real = useSimulatedWindow(3);

/** Whether the top row of this frame has the colour of the bar. */
const hasBar = (page: Page, png: string) =>
  page.evaluate(async (data) => {
    const image = await createImageBitmap(new Blob([Uint8Array.fromBase64(data)]));
    const context = new OffscreenCanvas(image.width, 1).getContext("2d")!;
    context.drawImage(image, 0, -1);
    const row = context.getImageData(0, 0, image.width, 1).data;
    const { backgroundColor } = getComputedStyle(document.querySelector('[data-part="stall"] div')!);
    return row.some(
      (_, at) => at % 4 === 0 && `rgb(${row.subarray(at, at + 3).join(", ")})` === backgroundColor,
    );
  }, png);

it("shows the bar while the thread is blocked, and not afterwards", async () => {
  const { page, running } = real;
  const sign = page.locator('[data-part="stall"]');
  await running.call("load.set", { running: true, opsPerSecond: 200 });
  await sign.waitFor();
  await running.call("load.set", { running: false });
  await page.evaluate(() => window.__lightcone.idle());

  const devtools = await page.context().newCDPSession(page);
  const frames: { data: string; at: number }[] = [];
  devtools.on("Page.screencastFrame", ({ data, sessionId }) => {
    frames.push({ data, at: Date.now() });
    devtools.send("Page.screencastFrameAck", { sessionId }).catch(() => undefined);
  });
  await devtools.send("Page.startScreencast", { format: "png" });
  await expect.poll(() => frames.length).toBeGreaterThan(0);
  const end = await page.evaluate(() => {
    const until = Date.now() + 3_000;
    while (Date.now() < until);
    return until;
  });
  await devtools.detach();
  expect(await hasBar(page, frames.findLast(({ at }) => at < end)!.data)).toBe(true);
  await expect.poll(() => sign.evaluate((element) => getComputedStyle(element).opacity)).toBe("0");
});
