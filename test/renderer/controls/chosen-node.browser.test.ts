/** Only the user selects a node, and the controls say which node they act on. */
import { expect, it } from "vitest";
import { useSimulatedWindow } from "../shell/real-window.ts";

const real = useSimulatedWindow(3);
const bar = () => real.page.getByLabel("Lab controls");
const inBar = (name: string) => bar().getByRole("button", { name, exact: true });
const item = (name: string) => real.page.getByRole("menuitem", { name, exact: true });
const onMap = (node: string) => real.panel("cluster").locator(`[data-node="${node}"]`).first();
const statuses = async () => (await real.running.state()).nodes.map(({ status }) => status);

it("no dialog or menu selects a node, and a button names the node that it acts on", async () => {
  const { page } = real;
  const selected = page.getByRole("article", { name: /^Selected node/ });
  const asksForNode = async () => {
    await real.idle();
    expect(await selected.count()).toBe(0);
    await inBar("Kill").click();
    await page.getByText("Kill which node?").waitFor();
    await page.keyboard.press("Escape");
    expect(await statuses()).toEqual(["running", "running", "running"]);
  };
  await inBar("More faults").click();
  for (const name of ["Slow or break a disk", "node-3", "Break it in another way…"])
    await item(name).press("Enter");
  await page.getByRole("dialog", { name: "Break the disk of node-3" }).waitFor();
  await real.button("Cancel").click();
  await asksForNode();

  await onMap("node-2").click({ button: "right" });
  await item("Kill (SIGKILL)").or(page.getByText("node-2, running").last()).first().waitFor();
  await page.keyboard.press("Escape");
  await asksForNode();

  await real.panel("timeline").getByText("node-2", { exact: true }).first().click({ button: "right" });
  await item("Lane").press("Enter");
  await page.getByRole("menuitem", { name: /^Hide/ }).first().press("Enter");
  await real.panel("timeline").getByText("node-2", { exact: true }).waitFor({ state: "detached" });
  await asksForNode();

  const { height } = (await bar().boundingBox())!;
  await onMap("node-1").click();
  for (const verb of ["Kill", "Pause", "Restart"])
    expect(await inBar(`${verb} node-1`).innerText()).toMatch(new RegExp(`^${verb}\\s+node-1$`));
  expect((await bar().boundingBox())!.height).toBe(height);
  await real.command("Break node-3’s disk in another way…");
  await page.getByRole("dialog", { name: "Break the disk of node-3" }).waitFor();
  await real.button("Cancel").click();
  await inBar("Kill node-1").click();
  await expect.poll(statuses).toEqual(["killed", "running", "running"]);
});

it("the menus mark the Raft leader", async () => {
  const { page, running } = real;
  await running.call("data.put", { node: "node-1", key: "lock", value: "ann", consistency: "strong" });
  const leader = (await running.recorded()).findLast(
    ({ name, detail }) => name === "raft-role" && detail?.["role"] === "leader",
  )!.node;
  await page.getByRole("treeitem", { name: /write lock.* ok/ }).waitFor();
  await inBar("Kill").click();
  await item(`${leader} (leader)`).waitFor();
  expect(await page.getByRole("menuitem", { name: "leader" }).count()).toBe(1);
  await page.keyboard.press("Escape");
  await onMap(leader).click({ button: "right" });
  await page.getByRole("menu").getByText(`${leader}, running, leader`).waitFor();
});
