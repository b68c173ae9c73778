/** Strong keys and Raft in the window, over a simulated cluster. */
import { describe, expect, it } from "vitest";
import { useSimulatedWindow } from "../../../shell/real-window.ts";
import { fillWrite } from "../../../shell/ways.ts";

describe("Raft in the window", () => {
  const real = useSimulatedWindow();
  const { button, panel, complaints } = real;
  const sees = (text: string | RegExp) => real.page.getByRole("main").getByText(text).first().waitFor();
  const leader = async () => (await real.running.call("raft.leader", {})).leader?.node;

  it("founds a group from the empty panel", async () => {
    await expect(real.running.call("raft.killLeader", {})).rejects.toThrow("No running node leads");
    await real.openView("raft");
    await button("Write a strong key").click();
    await sees("A majority is 2 of 3 voters");
    await expect(real.running.call("raft.leader", { group: 1 })).rejects.toThrow("There is no Raft group 1");
  });

  it("compares and sets, follows the write, and changes leader and voters", async () => {
    const { page, running } = real;
    // With a long election timeout, a busy machine causes no election of its own.
    await running.call("cluster.new", {
      nodes: 3,
      preset: "lab",
      replication: { consistency: "strong", raft: { electionTimeout: 1_500 } },
    });
    // The logs come into sight by themselves, in the place of views that strong keys do not use.
    await panel("raft")
      .getByText(/leads term/)
      .waitFor();
    expect(await panel("ring").or(panel("merkle")).count()).toBe(0);
    const follower = (await leader()) === "node-1" ? "node-2" : "node-1";
    await expect(
      running.call("data.get", { node: follower, key: "k", forward: false }),
    ).rejects.toMatchObject({ code: "not_leader" });

    const form = await fillWrite(page, "user:1", "ann");
    await form.getByText(/^More/).click();
    await form.getByRole("radio", { name: "If absent" }).click();
    await form.getByLabel("Value", { exact: true }).press("Enter");
    await sees(/Entry \d+, in 3 of 3 logs: put user:1 = ann/);
    expect(await panel("raft").locator("[aria-current=true]").count()).toBe(3);
    await fillWrite(page, "user:1", "ann");
    await page.keyboard.press("Enter");
    await panel("inspector").getByText("1 failed").waitFor();

    await real.openView("raft");
    await page.getByRole("button", { name: "committed and applied: put user:1 = ann" }).first().click();
    await panel("inspector").getByText("Request path").click();
    await panel("inspector")
      .getByText(/Done after .* committed it as entry/)
      .waitFor();
    // Another layout makes the timeline anew. That must not move the cursor away from the present.
    await page.setViewportSize({ width: 880, height: 800 });
    await button(`${follower}: actions`).click();
    await page.getByRole("menuitem", { name: "Make it the leader" }).click();
    await sees(`${follower} leads term`);
    await running.call("raft.voters", { nodes: ["node-1", "node-2"] });
    await sees("learner");
    await running.call("undo", {});
    await sees("A majority is 2 of 3 voters");

    await button("Kill the leader").click();
    await sees("killed");
    await sees(new RegExp(`(?!${follower})node-\\d leads term`));
    await running.call("data.put", { node: "node-3", key: "user:1", value: "bob", if: { value: "ann" } });
    await real.openView("keys");
    await page.getByRole("row", { name: new RegExp(`${follower}.*ann.*behind`) }).waitFor();
    expect(complaints).toEqual([]);
  });
});
