/** Cluster snapshots in the whole window, over a real lab. */
import { expect, it } from "vitest";
import { EventLog } from "../../../../../shared/trace/event-log.ts";
import { outlineOf } from "../../../../../shared/trace/outline/outline.ts";
import { Axe } from "../../../shell/axe.ts";
import { useRealWindow } from "../../../shell/real-window.ts";

const real = useRealWindow(3, { hasLessons: false });
const said = (words: RegExp): Promise<void> => real.page.getByRole("dialog").getByText(words).waitFor();
const values = async (): Promise<string[]> =>
  (await real.running.call("data.get", { node: "node-2", key: "cart" })).values.map(({ value }) => value);

async function openDialog(): Promise<void> {
  await real.page.keyboard.press("ControlOrMeta+Shift+P");
  await real.page.getByRole("dialog").getByRole("combobox").fill("Cluster snapshots");
  await real.page.keyboard.press("Enter");
}

it("takes and collects a snapshot, restores it into a smaller cluster, and undoes that", async () => {
  const { button, page, running } = real;
  await running.call("data.put", { node: "node-1", key: "cart", value: "milk" });
  await openDialog();
  await said(/No snapshots yet/);
  await button("Take a snapshot").click();
  await said(/is stored on node-1, node-2 and node-3/);
  const { rows } = outlineOf(EventLog.of(await running.recorded()));
  expect(rows.filter(({ kind }) => kind === "request").map(({ title }) => title)).toEqual([
    expect.stringMatching(/^write cart/),
    expect.stringMatching(/snapshot/),
  ]);
  await button("Collect").click();
  await said(/All parts are in/);
  await button("Verify").click();
  await said(/is intact/);
  await button("Show the cut").click();

  await running.call("cluster.new", { nodes: 2, preset: "lab" });
  await running.untilAlive(["node-1", "node-2"]);
  await openDialog();
  await button("Restore…").click();
  await button("Restore").click();
  await said(/is restored, with/);
  expect(await values()).toEqual(["milk"]);
  const axe = new Axe(real);
  await axe.look("snapshots", "dialog");
  await button("Undo the restore…").click();
  await button("Restore").click();
  await expect.poll(values).toEqual([]);
  const ofRequests = async () =>
    outlineOf(EventLog.of(await running.recorded()))
      .rows.filter(
        ({ kind, title }) => kind === "task" || (kind === "request" && !/^read cart.* node-2$/.test(title)),
      )
      .map(({ title }) => title.replace(/\d+-\w+/, "ID"));
  // Each takes a snapshot, reads the key, and writes or deletes it.
  await expect.poll(ofRequests).toEqual(Array(2).fill("Restore of snapshot ID: 3 requests"));

  await button("Delete…").last().click();
  await button("Delete").click();
  await said(/is deleted/);
  expect(await page.getByRole("dialog").getByRole("listitem").count()).toBe(2);
  expect([...axe.found, ...real.complaints]).toEqual([]);
});
