/** The manual in the browser host, by keyboard alone. */
import axe from "axe-core";
import { expect, it } from "vitest";
import { violationsIn } from "../axe.ts";
import { useRealWindow } from "../real-window.ts";

const real = useRealWindow(1);

it("finds lessons and sections, and leads from the palette to a heading, along a link, and back", async () => {
  const { page, complaints } = real;
  const loaded = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
  expect(loaded.filter((url) => url.includes("/manual/"))).toEqual([]);

  await page.keyboard.press("/");
  await page.keyboard.type("linearizable");
  await page
    .getByRole("option", { name: /^Lesson/ })
    .first()
    .waitFor();
  await page.getByRole("option", { name: "Manual: Checking a history" }).first().waitFor();
  await page.keyboard.press("Escape");

  await page.keyboard.press("ControlOrMeta+Shift+P");
  await page.keyboard.type("exp");
  await page.keyboard.insertText("ort");
  await page.evaluate("new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))");
  await expect.poll(() => page.locator("[cmdk-list]").evaluate((list) => list.scrollTop)).toBe(0);
  await page.keyboard.press("ControlOrMeta+A");
  await page.keyboard.type("chart of requests");
  await page
    .getByRole("option", { name: "Manual: The window › The chart of requests", selected: true })
    .waitFor();
  const [manual] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("Enter")]);
  manual.on("console", (message) => void complaints.push(message.text()));
  manual.on("pageerror", (error) => void complaints.push(String(error)));
  const heading = manual.getByRole("heading", { name: "The chart of requests" });
  const isAtTop = async () => Math.abs(((await heading.boundingBox())?.y ?? Infinity) - 100) < 100;
  await expect.poll(isAtTop).toBe(true);
  await expect.poll(() => manual.locator(":focus").allInnerTexts()).toEqual(["The chart of requests"]);
  const picture = manual.getByRole("img", { name: /^A partition fails some requests/ });
  await picture.evaluate((image: HTMLImageElement) => image.decode());

  while ((await manual.locator("a:focus").count()) === 0) await manual.keyboard.press("Tab");
  const scrolled = () => manual.evaluate(() => scrollY);
  const left = await scrolled();
  expect(await isAtTop()).toBe(false);
  await manual.keyboard.press("Enter");
  await heading.waitFor({ state: "hidden" });
  await manual.getByRole("heading", { name: "Storage and recovery", level: 1 }).waitFor();
  await expect.poll(() => manual.locator("[aria-current]").innerText()).toBe("Storage and recovery");
  await manual.keyboard.press("Alt+ArrowLeft");
  await heading.waitFor();
  await expect.poll(scrolled).toBe(left);

  await real.command("Theme: dark");
  await manual.locator('html[data-theme="dark"]').waitFor();
  await manual.evaluate(axe.source);
  expect(await violationsIn(manual, "body", null)).toEqual([]);

  await page.keyboard.press("F1");
  await manual.getByRole("heading", { name: "Lightcone", level: 1, exact: true }).waitFor();
  expect(complaints).toEqual([]);
});
