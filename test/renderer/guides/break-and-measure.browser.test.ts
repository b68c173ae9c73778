/** docs/guides/break-and-measure.md, step by step. Where the reader waits for seconds, the test waits for requests. */
import { setTimeout as sleep } from "node:timers/promises";
import type { Locator } from "playwright-core";
import { expect, it } from "vitest";
import {
  cutUnderLoad,
  openSettings,
  phasesTable,
  settingsForm,
  settingsTable,
  simulateSettings,
} from "../compare/first-experiment.ts";
import { causeRetryStorm, openFromLoadMenu } from "../requests/retry-storm.ts";
import { Axe } from "../shell/axe.ts";
import { useRealWindow } from "../shell/real-window.ts";
import { outlineRow, viewTab } from "../shell/ways.ts";
import { pictureOf } from "../timeline/story/by-hand.ts";
import {
  badges,
  click,
  exportedPages,
  inMoreFaults,
  inToolbar,
  newCluster,
  onNode,
  openExport,
  savedBy,
  savedScenario,
  stored,
  typeOver,
  write,
  written,
} from "./reader.ts";

const real = useRealWindow(5, { hasLessons: false, pace: "slow" }, { width: 1366, height: 768 });
const nodes = ["node-1", "node-2", "node-3", "node-4", "node-5"];
const details = () => real.page.locator("[data-details]");
const textSavedBy = async (name: string) =>
  String((await savedBy(real.page, () => click(real.page, name))).bytes);

async function responses(): Promise<number> {
  const { ok, failed } = (await real.running.state()).load;
  return ok + failed;
}

async function moreResponses(count: number): Promise<void> {
  const before = await responses();
  await expect.poll(responses, { timeout: 180_000, interval: 250 }).toBeGreaterThan(before + count);
}

/** An experiment does not use the live cluster, whose gossip and queues would take the CPU from it. */
async function haltNodes(command: "node.pause" | "node.kill"): Promise<void> {
  await Promise.all(nodes.map((node) => real.running.call(command, { node })));
}

async function bringNodesBack(): Promise<void> {
  expect((await real.running.call("faults.end", {})).failures).toEqual([]);
  await real.running.untilAlive(nodes);
}

const cellsOf = (table: Locator, name: string | RegExp) =>
  table.getByRole("row", { name }).first().getByRole("cell").allTextContents();

async function seeWhatAPartitionCosts(): Promise<void> {
  const { page } = real;
  await cutUnderLoad(page, (isCut) => moreResponses(isCut ? 60 : 5));
  await phasesTable(page).getByRole("button", { name: "failed", exact: true }).click();
  for (const name of ["at nodes 1, 2, 3", "at nodes 4, 5"]) {
    const [, during] = await cellsOf(phasesTable(page), name);
    expect(Number.parseFloat(during!)).toBeGreaterThan(0);
  }
  const failure = await real
    .panel("chart")
    .locator("[data-failures]")
    .evaluate((path: SVGPathElement) => {
      const { x, y } = path.getPointAtLength(0);
      return new DOMPoint(x, y).matrixTransform(path.getScreenCTM()!).toJSON() as DOMPoint;
    });
  await page.mouse.click(failure.x, failure.y);
  await pictureOf(page)
    .getByText(/^(read|write|delete).*: /)
    .first()
    .waitFor();
  await real.button("Back to the present").first().click();
  await outlineRow(page, /nodes 4, 5 cut off/i).click();
}

async function compareSettings(axe: Axe): Promise<void> {
  const { page } = real;
  const table = settingsTable(page);
  await openSettings(page);
  await axe.look("form", "dialog");
  await simulateSettings(page, () => haltNodes("node.pause"));
  await page.keyboard.press("Space");
  await axe.look("table", "main");
  expect((await real.running.state()).load.running).toBe(false);
  const titles = ["R 2, W 2 (yours)", "R 1, W 1", "sloppy quorum", "strong (Raft)"];
  expect(await table.getByRole("columnheader").allTextContents()).toEqual([
    "your recordingmeasured",
    ...titles.map((title) => `${title}simulated`),
  ]);
  const cells = await cellsOf(table, "failed at nodes 4, 5");
  const [measured, yours, ofOneReplica] = cells.map((cell) => Number.parseFloat(cell));
  expect(ofOneReplica).toBeLessThan(Math.min(measured!, yours!));
  const isNone = (
    await cellsOf(table.getByRole("rowgroup").filter({ hasText: "Whole run" }), "stale reads")
  ).map((cell) => cell === "0");
  expect(isNone.slice(2)).toEqual([false, false, true]);

  const exported = await textSavedBy("Export as a page");
  for (const text of [...titles, ...cells, "latencies are a model"]) expect(exported).toContain(text);
  expect(await textSavedBy("Save as a scenario: sloppy quorum")).toContain("sloppy: true");
  await click(page, "Open this run: R 1, W 1");
  await real.panel("recording").getByText("N 3, R 1, W 1").waitFor();
  await outlineRow(page, /stale read/i).click();
  await details()
    .getByText(/no replica in common/)
    .first()
    .waitFor();
  await page.keyboard.press("y");
  await page
    .getByRole("button", { name: /^The lab partitioned the network/ })
    .first()
    .waitFor();
  await click(page, "Back to the table");
  await table.getByText("All 20 runs have ended.").waitFor();
  await click(page, "Run on real processes: sloppy quorum");
  await table.getByText("has run on real processes").waitFor({ timeout: 120_000 });
  await table.getByRole("columnheader", { name: "sloppy quorum real processes" }).waitFor();
  await bringNodesBack();
  await page.keyboard.press("Escape");
}

/** Not in the guide. It shares the recordings that the guide has made. */
async function compareTheRecordings(): Promise<void> {
  const { page } = real;
  await real.goTo("Recordings");
  await click(page, "Compare these");
  await page
    .getByRole("table", { name: /^What the clients saw/ })
    .getByText("failed at nodes 4, 5")
    .waitFor();
  await page.keyboard.press("N");
  await page.getByRole("region", { name: "The left run" }).waitFor();
  await page.keyboard.press("Escape");
  await click(page.getByRole("row", { name: "R 1, W 1" }), "Try other settings…");
  await settingsForm(page).getByText("R 1, W 1 (yours)").waitFor();
  await page.keyboard.press("Escape");
}

async function killAndRecover(): Promise<void> {
  const { page, running } = real;
  await real.goTo("Lab");
  await viewTab(page, "Overview").click();
  await write(page, "bread", { key: "cart", node: 1 });
  await written(page, "bread");
  await expect.poll(() => stored(running)).toEqual(["bread", "bread", "", "", "bread"]);
  await real.panel("ring").getByText("replicas: 2, 5, 1").waitFor();
  await onNode(page, "Kill", 2);
  await running.untilAlive(["node-1", "node-3", "node-4", "node-5"]);
  await outlineRow(page, "node-2 killed").click();
  await details()
    .getByText(/suspected.*declared .*dead/)
    .waitFor();
  await real.button("Back to the present").first().click();
  await write(page, "milk", { node: 1 });
  await written(page, "milk");
  await onNode(page, "Restart", 2);
  await outlineRow(page, "node-2 restarted").click();
  for (const stage of ["Replayed", "vector clock", "Rejoined", "Caught up", "cart = milk"])
    await details().getByText(stage).first().waitFor();
  await expect.poll(() => stored(running)).toEqual(["milk", "milk", "", "", "milk"]);
  await real.button("Back to the present").first().click();
  await viewTab(page, "Storage").click();
  await real
    .panel("storage")
    .getByText(/replayed at the restart$/)
    .waitFor();
  await viewTab(page, "Overview").click();
  await real
    .panel("merkle")
    .getByText(/shared keys? (is|are) identical/)
    .waitFor();
}

/** A pause is a part of the storm. Zones would need another cluster. */
async function injectOtherFaults(): Promise<void> {
  const { page } = real;
  const onDisk = (item: string) => inMoreFaults(page, "Slow or break a disk", "node-3", item);
  const faults: [phase: RegExp, begin: () => Promise<void>][] = [
    [
      /loss|lossy/,
      async () => {
        await inMoreFaults(page, "Block or slow links…");
        await typeOver(page.getByLabel("Lost, %"), "25\n");
      },
    ],
    [/disk/, () => onDisk("Slow its disk")],
    [/node-3 down/, () => onDisk("Cut its power…").then(() => click(page, "Cut the power"))],
    [/clock/, () => inMoreFaults(page, "Set a wall clock", "node-4", "5 seconds ahead")],
  ];
  await openFromLoadMenu(page, "20");
  for (const [phase, begin] of faults) {
    await moreResponses(20);
    await begin();
    await phasesTable(page).getByRole("columnheader", { name: phase }).last().waitFor();
    await moreResponses(20);
    await inToolbar(page, "End all faults");
    await badges(page).waitFor({ state: "detached" });
  }
  await openFromLoadMenu(page, "Stop the load");
}

async function keepTheResult(): Promise<void> {
  await openExport(real.page, "PDF…");
  const [first] = await exportedPages(real.page);
  expect(first).toMatch(/No acknowledged write was lost[^]*nodes 4, 5 cut off/i);
  expect(String((await savedScenario(real.page)).bytes)).toMatch(/partition[^]*kill[^]*milk[^]*restart/);
}

async function watchARetryStorm(axe: Axe): Promise<void> {
  const { page, running } = real;
  const view = real.panel("chart");
  await newCluster(page);
  // On a busy machine, clicks would lengthen the pause without a bound, and with it all the simulated runs.
  await causeRetryStorm(page, async () => {
    await moreResponses(120);
    const atPause = await responses();
    for (const node of ["node-4", "node-5"]) await running.call("node.pause", { node });
    // A lab that lags delivers responses in bursts, and a pause of 2 s causes no storm in the simulator.
    await Promise.all([moreResponses(240), sleep(5_000)]);
    await running.call("faults.end", {});
    // Without retries, the queues need this long to drain.
    await moreResponses(600 + 3 * ((await responses()) - atPause));
    await running.call("load.set", { running: false });
  });
  for (const text of ["Attempts/s", "capacity 100/s", "not CPU load"]) await view.getByText(text).waitFor();
  await axe.look("chart", '[data-part="chart"]');
  await openSettings(page);
  await simulateSettings(page, () => haltNodes("node.kill"));
  const titles = await settingsTable(page).getByRole("columnheader").allTextContents();
  const recoveries = await cellsOf(settingsTable(page), /^recovery.*not recovered/);
  expect(titles.filter((_, column) => !recoveries[column]!.startsWith("not recovered"))).toEqual([
    expect.stringContaining("no retries"),
    expect.stringContaining("retry budget"),
    expect.stringContaining("queue of 10"),
  ]);
  await bringNodesBack();
  await page.keyboard.press("Escape");
  await real.goTo("Lab");
}

async function endTheStorm(axe: Axe): Promise<void> {
  const { page, running } = real;
  const form = page.getByRole("dialog");
  await openFromLoadMenu(page, "Custom…");
  await form.getByText("Capacity is charged only where a request enters").waitFor();
  await typeOver(form.getByLabel("Timeout"), "soon");
  await form.getByText(/soon/).waitFor();
  expect(await form.getByRole("button", { name: "Start the load" }).isDisabled()).toBe(true);
  await axe.look("client", "dialog");
  await page.keyboard.press("Escape");
  await openFromLoadMenu(page, "Node capacity…");
  await typeOver(form.getByLabel("Queue length"), "3000");
  await form.getByText(/at most 2/).waitFor();
  expect(await form.textContent()).not.toContain("null");
  await click(form, "Remove the limit");
  await expect.poll(async () => (await running.state()).capacity).toBeUndefined();
  await openFromLoadMenu(page, "Simple: no retries");
  await expect.poll(async () => (await running.state()).load.client).toBeUndefined();
}

it("has the results that the guide states", { timeout: 1_200_000 }, async () => {
  const axe = new Axe(real);
  await seeWhatAPartitionCosts();
  await compareSettings(axe);
  await compareTheRecordings();
  await killAndRecover();
  await keepTheResult();
  await injectOtherFaults();
  await watchARetryStorm(axe);
  await endTheStorm(axe);
  expect([...axe.found, ...real.complaints]).toEqual([]);
});
