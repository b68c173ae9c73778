/** A window that stands still while real nodes are under load. */
import { expect, it } from "vitest";
import { useRealWindow } from "../../shell/real-window.ts";
import { spoilTab } from "../../shell/shared-tab.ts";
import { statusInCluster, viewTab } from "../../shell/ways.ts";

const real = useRealWindow(3, { hasLessons: false, storage: { sync: "off" } }, { width: 1440, height: 900 });

const heldIds = () =>
  real.page.evaluate<[number, number]>("[0, -1].map((index) => __lightcone.events().at(index).id)");
const recorded = async () => (await real.running.state()).session.events;

/** Stops the page's thread until the lab has recorded far more than it sends ahead. Returns the last id before that. */
async function fallBehind(meanwhile?: () => Promise<unknown>): Promise<number> {
  const { page, running } = real;
  spoilTab();
  const cdp = await page.context().newCDPSession(page);
  await cdp.send("Debugger.enable");
  const paused = new Promise((resolve) => cdp.once("Debugger.paused", resolve));
  await cdp.send("Debugger.pause");
  await paused;
  const [before, since] = [await recorded(), Date.now()];
  await running.call("load.set", { running: true, opsPerSecond: 500 });
  const isFarAhead = async () => (await recorded()) > before + 20_000 && Date.now() > since + 5_000;
  await expect.poll(isFarAhead, { timeout: 100_000 }).toBe(true);
  await meanwhile?.();
  await running.call("load.set", { running: false });
  await cdp.detach();
  return before;
}

async function writeCart(): Promise<void> {
  await real.running.call("data.put", { node: "node-1", key: "cart", value: "tea" });
  await real.page.getByRole("treeitem", { name: /tea/ }).waitFor();
}

/** Each view may keep what it has drawn. */
async function lookEverywhere(): Promise<void> {
  const { page } = real;
  const write = real
    .panel("timeline")
    .getByText(/write tea/)
    .first();
  await write.click();
  await real.idle();
  for (const tab of ["Storage", "Requests", "Keys", "Events", "Overview"]) {
    await viewTab(page, tab).click();
    await real.idle();
  }
  for (const detail of ["messages", "story"] as const) {
    await real.showDetail(detail);
    await real.idle();
  }
  await write.click();
  await page.keyboard.press("End");
}

/** Returns whether the page still holds its current event log, after a garbage collection. */
async function watchEventLog(): Promise<() => Promise<boolean>> {
  await real.page.evaluate("void (window.kept = new WeakRef(__lightcone.events()))");
  return async () => {
    await real.page.requestGC();
    return real.page.evaluate<boolean>("window.kept.deref() !== undefined");
  };
}

it(
  "skips to the present, with the whole outline, and releases its earlier events",
  { timeout: 180_000 },
  async () => {
    const { page, running } = real;
    await writeCart();
    await lookEverywhere();
    const isHeld = await watchEventLog();
    const before = await fallBehind(() => running.call("node.kill", { node: "node-2" }));
    await statusInCluster(page, "killed").waitFor();
    await expect.poll(async () => (await heldIds())[0], { timeout: 30_000 }).toBeGreaterThan(before);
    await page
      .getByRole("treeitem", { name: /node-2/ })
      .first()
      .waitFor();
    await page.getByRole("treeitem", { name: /tea/ }).waitFor();
    await real.idle();
    await expect.poll(isHeld, { timeout: 30_000 }).toBe(false);
    expect(real.complaints).toEqual([]);
  },
);

it("keeps the selected event in view, until the user follows the present", { timeout: 180_000 }, async () => {
  const { page } = real;
  await writeCart();
  await real
    .panel("timeline")
    .getByText(/write tea/)
    .first()
    .click();
  const inspected = real.panel("inspector").getByText(/tea/).first();
  await inspected.waitFor();
  const before = await fallBehind();
  const back = real.button("Back to the present");
  await back.waitFor({ timeout: 60_000 });
  await real.idle();
  await inspected.waitFor();
  await real
    .panel("timeline")
    .getByText(/write tea/)
    .first()
    .waitFor();
  expect((await heldIds())[0]).toBe(1);
  await page.getByRole("treeitem", { name: /Load: \d+,\d{3} requests/ }).waitFor();
  await back.click();
  await expect.poll(async () => (await heldIds())[0]).toBeGreaterThan(before);
  expect(real.complaints).toEqual([]);
});
