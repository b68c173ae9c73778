/** A node's disk in the window, over real nodes: records broken, starts watched, faults made and healed. */
import type { Page } from "playwright-core";
import { beforeEach, describe, expect, it } from "vitest";
import { eventually, type RunningLab } from "../../main/lab/running-lab.ts";
import { outlineRow } from "../shell/ways.ts";
import { useRealWindow } from "../shell/real-window.ts";

const nodes = ["node-1", "node-2", "node-3"];

describe("a node's storage in the window", () => {
  const real = useRealWindow(3, { hasLessons: false, storage: { log: "file", snapshots: "file" } });
  const { complaints, idle, button, panel } = real;
  let page: Page;
  let running: RunningLab;
  beforeEach(() => {
    ({ page, running } = real);
  });

  const status = async (node: string) => (await running.node(node)).status;
  /** What the lab did to disks, as it was recorded. */
  const acts = async () =>
    (await running.recorded()).filter(({ name }) => name === "disk").map(({ detail }) => detail);
  const storage = () => panel("storage");
  const part = (name: string) => storage().getByRole("region", { name, exact: true });
  const record = (key: string) => storage().getByRole("button", { name: new RegExp(` ${key} = `) });
  const choose = (name: string) => storage().getByRole("radio", { name, exact: true }).click();

  async function showStorage(node: string): Promise<void> {
    await real.openView("storage");
    await choose(node);
    await choose("Files");
    await storage().getByText("Log in files, snapshots in files").waitFor();
  }

  async function writeAll(): Promise<void> {
    for (const [key, value] of [
      ["colour", "blue"],
      ["fruit", "kiwi"],
      ["river", "Rhine"],
    ] as const)
      await running.call("data.put", { node: "node-1", key, value, w: 3 });
  }

  /** Returns a moment at which this write is the newest in the log of node-2. */
  async function writeOne(key: string): Promise<number> {
    await running.call("data.put", { node: "node-1", key, value: "v", w: 3 });
    return eventually(async () => {
      const events = (await running.recorded()).filter(({ node }) => node === "node-2");
      const stored = events.find((event) => event.name === "stored" && event.key === key);
      expect(events.at(-1)!.at).toBeGreaterThan((stored?.at ?? Infinity) + 100);
      return Math.ceil(stored!.at);
    });
  }

  async function breakRecord(key: string, way = "flip-bit"): Promise<void> {
    await record(key).first().click();
    await choose("Record");
    await storage().getByLabel("How to break it").selectOption(way);
    await storage().getByRole("button", { name: "Break it" }).click();
    await storage()
      .getByText(/has not noticed: the node reads its log when it starts/)
      .waitFor();
  }

  async function restartIn(mode: string, label: "Restart" | "Start"): Promise<void> {
    await storage()
      .getByRole("button", { name: `${label} and watch…` })
      .click();
    await page.getByRole("radio", { name: mode }).click();
    await page
      .getByRole("dialog")
      .getByRole("button", { name: `${label} and watch` })
      .click();
  }

  const valueAt = async (node: string, key: string) =>
    (await running.call("data.get", { node, key, r: 1 })).values.map(({ value }) => value);

  it("follows a write to its record on each node, replays the log, and leads to the timeline and back", async () => {
    const cart = { node: "node-1", key: "cart", w: 3 };
    const { context } = await running.call("data.put", { ...cart, value: "milk" });
    await running.call("data.put", { ...cart, value: "eggs", context });
    const chosen = (name: string) => storage().getByRole("button", { name, pressed: true });
    await outlineRow(page, "cart = eggs").waitFor();
    await outlineRow(page, "cart = milk").click();
    await real.openView("storage");
    await chosen("cart = milk written here").waitFor();
    await choose("node-2");
    await chosen("cart = milk write from node-1").waitFor();
    await part("Its data").getByRole("row", { name: "cart milk eggs" }).waitFor();
    await part("Node's clock, as stored")
      .getByRole("row", { name: /^at record/ })
      .waitFor();
    await storage().getByRole("button", { name: "cart = eggs write from node-1; replaces milk" }).click();
    await part("Its data").getByRole("row", { name: "cart eggs eggs" }).waitFor();
    await running.call("data.put", { ...cart, key: "drink", value: "tea" });
    await record("drink").waitFor();
    await storage().getByRole("switch", { name: "Only key cart" }).click();
    await storage().getByText("2 records", { exact: true }).waitFor();
    expect([await record("cart").count(), await record("drink").count()]).toEqual([2, 0]);
    await chosen("cart = eggs").press("Home");
    await part("Its data").getByRole("row", { name: "cart milk eggs" }).waitFor();
    await page.keyboard.press("End");
    await chosen("cart = eggs").waitFor();
    await storage().getByRole("switch", { name: "Only key cart" }).click();
    await record("drink").waitFor();
    await storage()
      .getByRole("button", { name: /in the timeline$/ })
      .click();
    await real.page.getByRole("tab", { name: "Overview" }).click();
    await button("Show its record in the log").click();
    await chosen("cart = eggs write from node-1").waitFor();

    // Its record is written some steps after its entry is applied.
    await eventually(() =>
      running.call("data.put", { node: "node-1", key: "lock", value: "bob", consistency: "strong" }),
    );
    await storage().getByRole("button", { name: "lock (strong) = bob" }).first().waitFor();
    await outlineRow(page, "lock = bob").click();
    await chosen("lock (strong) = bob").waitFor();
    expect(complaints).toEqual([]);
  });

  async function followTheTimeCursor(): Promise<void> {
    const [first, second, third] = [
      await writeOne("colour"),
      await writeOne("fruit"),
      await writeOne("river"),
    ];
    const slider = page.getByLabel("Moment shown");
    await eventually(async () => expect(Number(await slider.getAttribute("max"))).toBeGreaterThan(third));
    await slider.fill(String(second));
    await showStorage("node-2");
    const chosen = storage()
      .getByRole("region", { name: "Records of the log" })
      .getByRole("button", { pressed: true });
    await chosen.and(record("fruit")).waitFor();
    await slider.fill(String(first));
    await chosen.and(record("colour")).waitFor();
    await real.command("Jump to latest");
    await chosen.waitFor({ state: "detached" });
    expect(complaints).toEqual([]);
  }

  async function enlargeOverThePast(): Promise<void> {
    await showStorage("node-3");
    await storage()
      .getByRole("button", { name: /^Enlarge/ })
      .click();
    await page.getByRole("treeitem", { name: /write colour/ }).click();
    await storage().getByRole("button", { name: "Back to the present" }).click();
    await choose("node-3");
    await running.call("node.kill", { node: "node-2" });
    await running.call("disk.fault", { node: "node-3", fault: { kind: "full" } });
    await storage()
      .getByRole("alert")
      .getByText(/^Start it again/)
      .waitFor();
    expect((await running.state()).undo).toBe("Restart node-2");
    expect(await storage().getByRole("button", { name: /^Undo/ }).count()).toBe(0);
  }

  it("chooses the record at the time cursor, says when it is enlarged over the past, and offers no undo for another node", async () => {
    await followTheTimeCursor();
    await enlargeOverThePast();
  });

  it("shows why a start was refused, and takes the damage back", async () => {
    await writeAll();
    await showStorage("node-2");
    await breakRecord("colour");
    await restartIn("Strict", "Restart");
    const refusal = storage().getByRole("alert");
    await refusal.getByText(/The transaction log is damaged/).waitFor();
    await refusal.getByText(/The transaction log is damaged/).click();
    await refusal.getByText(/restore a backup of its data directory/).waitFor();
    await expect.poll(() => status("node-2")).toBe("failed");
    // The lab's warning comes first, and then the error of the command.
    const messages = page.getByRole("listitem").filter({ hasText: "The transaction log is damaged" });
    await messages.and(page.locator('[data-level="error"]')).waitFor();
    expect(await messages.allInnerTexts()).toEqual([expect.stringMatching(/^node-2 has failed: /)]);
    await storage()
      .getByRole("button", { name: /^Undo \(this will repair log\// })
      .click();
    await expect
      .poll(() =>
        storage()
          .getByRole("button", { name: /Not what was written/ })
          .count(),
      )
      .toBe(0);
    await restartIn("Strict", "Start");
    await running.untilAlive(nodes);
    await eventually(async () => expect(await valueAt("node-2", "colour")).toEqual(["blue"]));
  });

  /** The palette slows it, the map says so, and the menu heals it. */
  async function slowAndHealADisk(): Promise<void> {
    await showStorage("node-3");
    await page.keyboard.press("ControlOrMeta+Shift+P");
    await page.getByPlaceholder("Type a command").fill("slow node-3 disk");
    await page.getByRole("option", { name: "Slow node-3’s disk by 200 ms", selected: true }).waitFor();
    await page.keyboard.press("Enter");
    const words = /each flush takes 200 ms longer/;
    const inCluster = panel("cluster").getByRole("button", { name: words });
    await real.openView("cluster");
    await real.enlarge("cluster");
    await inCluster.waitFor();
    await showStorage("node-3");
    await storage()
      .getByText(/In force: /)
      .waitFor();
    await storage().getByRole("button", { name: "Disk faults" }).click();
    await page.getByRole("menuitem", { name: "Heal its disk" }).click();
    await storage()
      .getByText(/In force: /)
      .waitFor({ state: "detached" });
    await real.openView("cluster");
    await real.enlarge("cluster");
    await panel("cluster")
      .getByRole("button", { name: /^node-3/ })
      .first()
      .waitFor();
    await inCluster.waitFor({ state: "detached" });
    await expect.poll(acts).toEqual([
      { node: "node-3", slow: 200 },
      { node: "node-3", heal: true },
    ]);
  }

  async function restoreABackup(): Promise<void> {
    await running.call("data.put", { node: "node-1", key: "city", value: "Bern", w: 3 });
    await showStorage("node-2");
    await record("city").first().waitFor();
    await part("Backups of its data directory").getByRole("button", { name: "Back up now" }).click();
    await part("Backups of its data directory").getByRole("listitem").waitFor();
    await running.call("data.put", { node: "node-1", key: "lake", value: "Thun", w: 3 });
    await record("lake").first().waitFor();
    await part("Backups of its data directory").getByRole("button", { name: "Restore" }).click();
    await storage().getByText("Read from its files: node-2 is killed.").waitFor();
    await expect.poll(() => record("lake").count()).toBe(0);
    await record("city").first().waitFor();
  }

  async function keepTheLogInMemory(): Promise<void> {
    await page.keyboard.press("ControlOrMeta+Shift+P");
    await page.getByPlaceholder("Type a command").fill("new cluster");
    await page.keyboard.press("Enter");
    const dialog = page.getByRole("dialog");
    await dialog.getByRole("button", { name: "Storage", exact: true }).click();
    await dialog.getByLabel("Log", { exact: true }).selectOption("memory");
    await dialog.getByText("Kept in memory only: a restart loses it.").waitFor();
    await dialog.getByRole("button", { name: "Start the cluster" }).click();
    await dialog.waitFor({ state: "detached" });
    await running.untilAlive(nodes);
    await real.openView("storage");
    await storage().getByText("Kept in memory only: a restart loses it.").waitFor();
    await expect.poll(async () => (await running.node("node-1")).storage.log).toBe("memory");
  }

  it("slows and heals a disk, restores a backup, and starts a cluster that keeps its log in memory", async () => {
    await slowAndHealADisk();
    await restoreABackup();
    await keepTheLogInMemory();
  });

  async function cutThePower(): Promise<void> {
    await showStorage("node-3");
    await storage().getByRole("button", { name: "Cut its power…" }).click();
    await page.getByRole("heading", { name: "Cut the power of node-3?" }).waitFor();
    expect(await status("node-3")).toBe("running");
    await button("Cut the power").click();
    await storage().getByText("Read from its files: node-3 is killed.").waitFor();
    await record("river").first().waitFor();
    await restartIn("Rebuild", "Start");
    await running.untilAlive(nodes);
    await eventually(async () => expect(await valueAt("node-3", "river")).toEqual(["Rhine"]));
    await storage().getByText("power cut here, and restarted").waitFor();
    await storage()
      .getByText(/^1–\d+ replayed at the restart$/)
      .waitFor();
  }

  async function rebuildABrokenRecord(): Promise<void> {
    await showStorage("node-2");
    await breakRecord("fruit", "tear");
    await choose("node-1");
    await storage().getByText("At its next start, node-1 replays").waitFor();
    await choose("node-2");
    await storage().getByText("At its next start, node-2 will find damage in its log.").waitFor();
    const banner = storage().getByRole("status").filter({ hasText: "has not noticed" });
    await banner.getByRole("button", { name: /^Undo/ }).waitFor();
    await storage()
      .getByRole("button", { name: /Not what was written/ })
      .waitFor();
    await restartIn("Rebuild", "Restart");
    await part("Last start")
      .getByText(/holds its intact rows back while the other replicas resync it/)
      .waitFor();
    await choose("Files");
    await expect.poll(() => part("Set aside").getByRole("listitem").count()).toBeGreaterThan(0);
    await running.untilAlive(nodes);
    await eventually(async () => expect(await valueAt("node-2", "fruit")).toEqual(["kiwi"]));
    await outlineRow(page, "Resync: ").waitFor();
    await idle();
    expect(complaints).toEqual([]);
  }

  it("shows what came back after a power cut, and how a start rebuilds a record that was broken in place", async () => {
    await writeAll();
    await cutThePower();
    await rebuildABrokenRecord();
  });
});
