/** A kind of node that is not the store, in the window: live over real processes, and as a recording. */
import { readFileSync } from "node:fs";
import { describe, expect, it, onTestFinished } from "vitest";
import { register } from "../../../shared/kinds/register/register.ts";
import { useRealWindow } from "./real-window.ts";
import { fillWrite, liveSign } from "./ways.ts";

const ofStore = /ring\b|merkle|raft|belie|gossip|snapshot|add a node|remove \S+ (node|from)|quorum|sibling/i;

describe("the register in the window", () => {
  const real = useRealWindow(1, { hasLessons: false });
  const { button, panel, complaints } = real;
  const inTimeline = (text: string) => panel("timeline").locator("text", { hasText: text }).first();
  const viewsInSight = () =>
    real.page.locator("[data-enlarges]").evaluateAll((all) => all.map((each) => each.dataset["enlarges"]));

  it("shows a recording with the values of its nodes, and explains a stale read", async () => {
    const file = new URL("../../shared/trace/kinds/stale-register.yaml", import.meta.url);
    await real.running.call("scenario.open", { name: "r.yaml", content: readFileSync(file, "base64") });
    await real.running.call("scenario.record", { scenario: "r.yaml", seed: 1 });
    await real.goTo("Recordings");
    await button("Open").click();
    await real.page.getByText("Register · 3 nodes · writeBack off").waitFor();
    await panel("keys")
      .getByRole("row", { name: /^B.*old.*behind/ })
      .waitFor();
    expect(await viewsInSight()).toEqual(["cluster", "keys"]);
    await inTimeline("read: old").click();
    await button("Why is this read stale?").click();
    await panel("why").getByText("A had given a client “new” before this read began").waitFor();
    expect(complaints).toEqual([]);
  });

  it("starts one from the dialog, writes and reads in a partition, and offers nothing of the store", async () => {
    const { page, running } = real;
    await page.evaluate('location.hash = "session=missing"');
    const oldError = page.getByText(/^There is no recording/);
    await oldError.waitFor();
    await real.command("New cluster");
    const dialog = page.getByRole("dialog", { name: "New cluster" });
    await dialog.getByLabel("Kind of node").selectOption("register");
    await dialog.getByLabel("Nodes", { exact: true }).fill("3");
    await dialog.getByLabel("requestTimeout").fill("4000");
    expect(await dialog.getByLabel("N, replicas").count()).toBe(0);
    await button("Start the cluster").click();
    await dialog.waitFor({ state: "detached" });
    expect(await oldError.count(), "an error from before the new cluster").toBe(0);
    expect((await running.call("lab.state", {})).cluster).toMatchObject({
      kind: "register",
      settings: { requestTimeout: 4_000 },
    });
    await running.call("partition.make", { kind: "isolate", node: "node-3" });

    const form = await fillWrite(page, "cart", "milk");
    expect(await form.innerText()).not.toMatch(/replicas to wait for/);
    await form.getByText("More").click();
    await expect.poll(() => form.innerText()).toMatch(/More\s+Add a client$/);
    await form.getByLabel("Value", { exact: true }).focus();
    await page.keyboard.press("Enter");
    await inTimeline("write milk: ok").waitFor();
    await inTimeline("WRITE milk").waitFor();
    await panel("keys")
      .getByRole("row", { name: /^node-3.*nothing.*behind/ })
      .waitFor();
    await button("Read").click();
    await button("Read through node-1").click();
    await inTimeline("read: milk").waitFor();
    expect(await viewsInSight()).toEqual(["cluster", "keys"]);
    // Time goes on, although no event comes.
    await panel("keys")
      .getByText(/^([4-9]\.\d|\d\d+) s ago/)
      .first()
      .waitFor();

    await real.command("Select node-1");
    await real.command("Show the storage");
    await panel("storage")
      .getByText(/ = milk$/)
      .first()
      .waitFor();

    await liveSign(page).click();
    expect(await page.getByRole("menu").innerText()).not.toMatch(ofStore);
    await page.keyboard.press("Escape");
    await real.command("Select node-1");
    await page.keyboard.press("ControlOrMeta+Shift+P");
    const commands = await page.getByRole("dialog").getByRole("option").allInnerTexts();
    expect(commands.length).toBeGreaterThan(30);
    expect(commands.filter((title) => !title.startsWith("Lesson") && ofStore.test(title))).toEqual([]);
    expect(complaints).toEqual([]);
  });

  it("runs the cards that need only keys", async () => {
    const { page, running } = real;
    await running.call("cluster.new", { nodes: 3, kind: "register" });
    await page.getByText("Register · 3 nodes").waitFor();
    await button("Write a value and follow it").click();
    for (const step of [
      "Read it elsewhere",
      "Next card",
      "Write greeting = hello",
      "Kill a replica",
      "Write again",
    ])
      await button(step).click();
    await button("Restart it and read").click();
    await button("Go on to the lessons").waitFor();
    expect(complaints).toEqual([]);
  });

  it("names no keys, writes or disks when the kind declares no feature", async () => {
    const { page, running } = real;
    const { features } = register;
    Object.assign(register, { features: [] });
    onTestFinished(() => void Object.assign(register, { features }));
    const ofFeatures = /\b(keys?|writes?|values?|load|disks?|storage|replicas?|data messages)\b/i;
    const expectPlain = (text: string) => {
      expect(text).not.toMatch(ofFeatures);
      expect(text).not.toMatch(ofStore);
    };
    await running.call("cluster.new", { nodes: 2, kind: "register" });
    await page.getByText("Register · 2 nodes").waitFor();
    await expect.poll(viewsInSight).toEqual(["cluster", "events"]);
    const shown = async () =>
      [await panel("timeline").innerText(), await panel("inspector").innerText()].join();
    expectPlain(await shown());
    await real.showDetail("messages");
    await panel("timeline").getByText("Legend").click();
    expectPlain(await shown());
    await real.command("Select node-1");
    await button("Clock and more").click();
    expect(await page.getByRole("menu").innerText()).not.toMatch(/Disk|Raft/);
    await page.keyboard.press("Escape");
    await liveSign(page, 2).click();
    expectPlain(await page.getByRole("menu").innerText());
    expect(complaints).toEqual([]);
  });
});
