/** The places in which the window states the conditions of a real cluster. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { useRealWindow } from "../shell/real-window.ts";
import { command, enlarge, goTo, openView } from "../shell/ways.ts";

const real = useRealWindow(3, { hasLessons: false });

it("states them in the bar, the form, the statistics and the list of recordings", async () => {
  const { page, running } = real;
  await running.call("cluster.new", {
    nodes: 3,
    r: 1,
    storage: { sync: "off" },
    replication: { hints: false },
  });
  await running.call("pace.set", { pace: "slow" });
  const bar = page.getByRole("region", { name: "Lab controls" });
  await bar.getByText("sync off · hints off").waitFor();

  await command(page, "New cluster…");
  await page.getByText("Starts with: slow motion · N 3, R 1, W 2", { exact: true }).waitFor();
  await page.keyboard.press("Escape");

  await running.call("data.put", { node: "node-1", key: "cart", value: "tea" });
  await page.locator('[data-picture="ring"]').waitFor();
  const [picture] = await Promise.all([page.waitForEvent("download"), command(page, "Save the ring as SVG")]);
  expect(readFileSync(await picture.path(), "utf8")).toContain("Conditions: slow motion");

  await openView(page, "statistics");
  await enlarge(page, "cluster");
  await page.getByText(/Conditions: slow motion.* At real speed/).waitFor();
  await page.getByRole("button", { name: "Switch to real speed" }).click();
  await expect.poll(async () => (await running.state()).pace).toBe("real");

  await running.call("node.pause", { node: "node-3" });
  await command(page, "Load: 100 operations a second");
  await bar.getByText(/\d not sent/).waitFor();
  await running.call("load.set", { running: false });
  await running.call("session.save", { name: "Paused" });

  await goTo(page, "Recordings");
  const all = /slow motion from .* · load of 100 ops\/s .* · sync off · hints off/;
  const row = page.getByRole("row", { name: /^Paused/ });
  await row.getByText(all).waitFor();
  await row.getByRole("button", { name: "Open" }).click();
  await page
    .getByRole("region", { name: "Cluster and faults" })
    .getByText(/sync off · hints off · slow motion/)
    .waitFor();
  expect(real.complaints).toEqual([]);
});
