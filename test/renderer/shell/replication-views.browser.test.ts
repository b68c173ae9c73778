/** Keys, trees, the ring and requests in the window, over a cluster that only a comparison mends. */
import type { Page } from "playwright-core";
import { beforeEach, describe, expect, it } from "vitest";
import { eventually, type RunningLab } from "../../main/lab/running-lab.ts";
import { useSimulatedWindow } from "./real-window.ts";
import { fillWrite } from "./ways.ts";

const nodes = ["node-1", "node-2", "node-3"];

describe("replication in the window", () => {
  const real = useSimulatedWindow();
  const { complaints, idle, button, panel } = real;
  let page: Page;
  let running: RunningLab;
  beforeEach(async () => {
    ({ page, running } = real);
    await running.call("cluster.new", {
      nodes: 3,
      preset: "lab",
      replication: { hints: false, readRepair: "off", antiEntropyInterval: 0 },
    });
    await running.untilAlive(nodes);
    await idle();
  });

  const put = (node: string, key: string, value: string) =>
    running.call("data.put", { node, key, value, w: 1 });

  /** One key written on both sides of a cut, another on one side only; then the network is whole again. */
  async function differ(): Promise<void> {
    await put("node-1", "colour", "white");
    await running.call("partition.make", { kind: "custom", groups: [["node-1"], ["node-2", "node-3"]] });
    await put("node-1", "colour", "blue");
    await put("node-2", "colour", "green");
    await put("node-2", "fruit", "kiwi");
    await running.call("partition.heal", {});
    await running.untilAlive(nodes);
  }

  async function chooseKey(key: string): Promise<void> {
    await real.openView("keys");
    const field = page.getByLabel("Find a key");
    await field.fill(key);
    await field.press("Enter");
    await page.getByRole("table", { name: `Replicas of ${key}` }).waitFor();
  }

  const replica = (node: string) => page.getByRole("row", { name: new RegExp(`^${node} `) });

  it("shows a key on all replicas, who is behind, and proves why two versions conflict", async () => {
    await differ();
    await chooseKey("colour");
    await replica("node-1").getByText("blue").waitFor();
    await replica("node-1").getByText("behind, lacks").waitFor();
    await replica("node-3").getByText("green").waitFor();
    await button("Why is there a conflict here?").click();
    await page.getByText(/^A partition separated them, so neither/).waitFor();
    await page.getByText("A client wrote “blue” at node-1.").waitFor();
    await button("Show the 5 events that prove it").click();
    await panel("inspector").getByRole("article", { name: "Selected event" }).waitFor();
    await button("Back to the present").first().waitFor();
    await idle();
    expect(complaints).toEqual([]);
  });

  it("warns of keys without a quorum", async () => {
    await put("node-1", "colour", "white");
    await real.openView("ring");
    await running.call("node.kill", { node: "node-2" });
    await button("Kill").click();
    await page.getByRole("menuitem", { name: "node-3" }).getByText("needed for a quorum").click();
    await page.getByText("Keys at risk").click();
    const risks = page.getByRole("region", { name: "Keys at risk" });
    await risks.getByText("1 key of 1 cannot be read or written").waitFor();
    await risks.getByRole("button", { name: "Which" }).click();
    await risks.getByRole("button", { name: "colour" }).click();
    await page.getByRole("table", { name: "Replicas of colour" }).waitFor();
  });

  it("draws a request as it fanned out", async () => {
    await (await fillWrite(page, "colour", "blue")).getByLabel("Value").press("Enter");
    const form = await fillWrite(page, "colour", "blue");
    await form.getByText("Responses (1)").click();
    await form.getByText("Written on").waitFor();
    await idle();
    await button("Show the request on the timeline").click();
    await page.keyboard.press("Escape");
    const inspector = panel("inspector");
    await inspector.getByText("Request path").click();
    await inspector.getByText(/^Done after .*, when node-\d.* had responded\.$/).waitFor();
    const asked = inspector.getByRole("list", { name: "Replicas contacted" });
    await expect.poll(() => asked.getByText(/^write to node-/).count()).toBe(2);
    await asked
      .getByText(/^write to node-/)
      .first()
      .click();
    await inspector.getByText("received REPLICATE_ACK").first().waitFor();
  });

  it("counts what a node more would move, and adds it", async () => {
    await real.openView("ring");
    await page.getByText("Try a join or a leave").click();
    await page.getByLabel("What would move", { exact: true }).selectOption("join");
    const preview = page.getByRole("region", { name: "Keys that would get a new first owner" });
    await preview.getByText(/Counted on 10.000 sample keys/).waitFor();
    await preview.getByText("with hash modulo n").waitFor();
    await button("Add node-4").click();
    await eventually(async () => {
      expect((await running.state()).nodes.map(({ id }) => id)).toContain("node-4");
    });
    await preview.waitFor({ state: "detached" });
  });
});
