/** The retry storm of the guide, in the window: its forms, its chart and its fault table. */
import { expect, it } from "vitest";
import { Axe } from "../shell/axe.ts";
import { useSimulatedWindow } from "../shell/real-window.ts";
import { causeRetryStorm, openFromLoadMenu } from "./retry-storm.ts";

const real = useSimulatedWindow(5);

it("causes a retry storm from the menu Load, and charts it", { timeout: 240_000 }, async () => {
  const { page, running } = real;
  const [axe, form, view] = [new Axe(real), page.getByRole("dialog"), real.panel("chart")];
  const failed = async () => (await running.state()).load.failed;
  await causeRetryStorm(page, async (phase) => {
    const before = await failed();
    if (phase === "before")
      await expect.poll(async () => (await running.state()).load.ok).toBeGreaterThan(40);
    else await expect.poll(failed, { timeout: 90_000 }).toBeGreaterThan(before + 120);
  });
  await page.locator("[data-details]").getByText("times its capacity").waitFor();
  for (const text of ["Attempts per second", "capacity 100/s", "Longest queue of a node", "not CPU load"])
    await view.getByText(text).waitFor();
  await axe.look("chart", '[data-part="chart"]');
  await view.getByRole("slider").press("Home");
  await view.getByText(/^From 0.* 0 retries/).waitFor();
  await view.getByText("Latency", { exact: true }).click();
  await view.locator("[data-failures]").waitFor();

  await openFromLoadMenu(page, "Custom…");
  await form.getByLabel("Timeout").fill("soon");
  await form.getByText(/soon/).waitFor();
  expect(await form.getByRole("button", { name: "Start the load" }).isDisabled()).toBe(true);
  await axe.look("client", "dialog");
  await page.keyboard.press("Escape");
  await openFromLoadMenu(page, "Node capacity…");
  await form.getByLabel("Queue length").fill("3000");
  await form.getByText(/at most 2/).waitFor();
  expect(await form.textContent()).not.toContain("null");
  await form.getByRole("button", { name: "Remove the limit" }).click();
  await expect.poll(async () => (await running.state()).capacity).toBeUndefined();
  expect([...axe.found, ...real.complaints]).toEqual([]);
});
