/** The chart of requests in the window of a live lab. */
import axe from "axe-core";
import { expect, it, onTestFinished } from "vitest";
import { violationsIn } from "../shell/axe.ts";
import { useSimulatedWindow } from "../shell/real-window.ts";
import { loadMenu, outlineRow, subjectButton, viewTab } from "../shell/ways.ts";
import { judgeScreen } from "../walk/screen-rules.ts";

const real = useSimulatedWindow(3);

it("is one click from the timeline, follows the lab, and leads to a fault's row and a request's story", async () => {
  const { page, running } = real;
  const view = real.panel("chart");
  const chosen = page.getByRole("treeitem", { selected: true });
  await real.openView("chart");
  await view.getByText("Failures and latencies of requests appear here").waitFor();

  await running.call("data.put", { node: "node-1", key: "early", value: "a" });
  await running.call("node.kill", { node: "node-3" });
  await expect(running.call("data.put", { node: "node-1", key: "all", value: "b", w: 3 })).rejects.toThrow(
    /./,
  );
  await running.call("data.put", { node: "node-2", key: "late", value: "c" });
  await view.getByText("1 of 3 requests failed.").waitFor();
  await page.evaluate(axe.source);
  expect(await violationsIn(page, '[data-part="chart"]', null)).toEqual([]);

  // In a recording the marks stand still.
  await running.call("session.save", { name: "Killed" });
  await real.goTo("Recordings");
  await page
    .getByRole("row", { name: /^Killed/ })
    .getByRole("button", { name: "Open" })
    .click();
  await real.button("Back to live").waitFor();
  await viewTab(page, "Requests").click();
  await real.enlarge("chart");
  await view.getByRole("button", { name: /^node-3 down/ }).click();
  await chosen.getByText("node-3 killed").first().waitFor();
  await view.locator("[data-cursor]").waitFor();

  await view.locator("[data-failures]").click();
  await chosen
    .getByText(/write all = b/)
    .first()
    .waitFor();
  await expect.poll(() => subjectButton(page).getAttribute("data-subject")).toBe("key all");
  expect(await page.locator("[inert] [data-timeline]").count()).toBe(0);

  await page.mouse.move(0, 0);
  await view.getByRole("slider").press("End");
  await view.getByText(/to node-2: ok after .* During: node-3 killed/).waitFor();
  await page.keyboard.press("Enter");
  await expect.poll(() => subjectButton(page).getAttribute("data-subject")).toBe("key late");

  await view.getByRole("row", { name: "ok writes, p99" }).getByTitle("Open the request").first().click();
  await chosen
    .getByText(/write early = a/)
    .first()
    .waitFor();
  await chosen.getByRole("figure", { name: "Where the time went" }).waitFor();
  expect(real.complaints).toEqual([]);
});

it("gets the main area when a load starts, and shares it with stories until a view is chosen", async () => {
  const { page, running } = real;
  const [view, covered] = [real.panel("chart"), page.locator("[inert] [data-timeline]")];
  const failures = view.getByRole("row", { name: /^failed \d/ }).getByRole("cell");
  await viewTab(page, "Events").click();
  await loadMenu(page).click();
  await page.getByRole("menu").getByText("20", { exact: true }).click();
  await covered.waitFor({ state: "attached" });
  await expect.poll(() => failures.allTextContents()).toEqual([expect.stringMatching(/^0 of \d\d/)]);
  await running.call("node.kill", { node: "node-3" });
  await expect.poll(() => failures.nth(1).textContent()).toMatch(/^[1-9]\d* of/);
  await running.call("load.set", { running: false });
  await view.getByRole("button", { name: "failed", exact: true }).press("Enter");
  await view.getByRole("row", { name: /^at node-3 0 of \d+ [1-9]/ }).waitFor();
  await page.evaluate(axe.source);
  expect(await violationsIn(page, '[data-part="chart"]', null)).toEqual([]);
  expect(await judgeScreen(page, [])).toEqual([]);

  await view.getByRole("slider").press("Shift+ArrowRight");
  await page.keyboard.press("Enter");
  await page.getByRole("tab", { name: "Overview", selected: true }).waitFor();
  expect(await covered.count()).toBe(0);
  await page.keyboard.press("Escape");
  await outlineRow(page, "node-3 killed").click();
  await view
    .getByRole("columnheader", { name: /^node-3 down/ })
    .and(page.locator("[aria-current=true]"))
    .waitFor();
  await covered.waitFor({ state: "attached" });

  await viewTab(page, "Keys").click();
  await outlineRow(page, "Load:").click();
  await real.idle();
  expect(await view.count()).toBe(0);
  expect(real.complaints).toEqual([]);
});

it("does not draw the timeline of a busy key at each change of the outline", async () => {
  const { page, running } = real;
  await viewTab(page, "Requests").click();
  const writes: Promise<unknown>[] = [];
  const writer = setInterval(
    () => writes.push(running.call("data.put", { node: "node-1", key: "hot", value: "v" })),
    100,
  );
  onTestFinished(async () => {
    clearInterval(writer);
    await Promise.allSettled(writes);
  });
  // From so many on, the story keeps to one request.
  await expect.poll(() => writes.length).toBeGreaterThan(15);
  await page.getByText(/a new picture every 2 s/).waitFor({ state: "attached" });
  const pictures = await page.evaluateHandle(() => {
    const times: number[] = [];
    const options = { subtree: true, childList: true, attributes: true };
    new MutationObserver(() => times.push(performance.now())).observe(
      document.querySelector("[data-timeline] svg")!,
      options,
    );
    return times;
  });
  const start = performance.now();
  await expect.poll(() => performance.now() - start).toBeGreaterThan(3_000);
  clearInterval(writer);
  // One picture every 2 s, and two more if the followed request changes.
  expect(await pictures.evaluate(({ length }) => length)).toBeLessThanOrEqual(
    3 + (performance.now() - start) / 1_500,
  );
});
