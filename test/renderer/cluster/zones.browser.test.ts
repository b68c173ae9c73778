/** A cluster with zones, from its dialog to its exported picture. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { Axe } from "../shell/axe.ts";
import { useSimulatedWindow } from "../shell/real-window.ts";

const real = useSimulatedWindow(3);

it("starts a cluster with zones, and treats the loss of one as one fault", async () => {
  const { page, running } = real;
  const axe = new Axe(real);
  const [map, bar] = [real.panel("cluster"), page.getByRole("region", { name: "Lab controls" })];
  const choose = (name: string) => page.getByRole("menuitem", { name }).click();
  const chips = () => bar.getByRole("listitem").allInnerTexts();

  await real.command("New cluster…");
  await page.getByLabel("Zones", { exact: true }).selectOption("3 zones");
  await page.getByLabel("Nodes", { exact: true }).fill("2");
  await page.getByText("3 zones need at least 3 nodes.").waitFor();
  await page.getByLabel("Nodes", { exact: true }).fill("6");
  await axe.look("new cluster", "dialog");
  await page.getByText(/^Starts with:.* 3 zones · 2 ms between zones/).waitFor();
  // Outside the site, the dialog asks for files, which a simulated lab does not have.
  await real.button("Cancel").click();
  await running.call("cluster.new", {
    nodes: 6,
    zones: ["eu-a", "eu-b", "eu-c"],
    zoneLatencyMs: 2,
    preset: "lab",
  });
  await map.getByText("If any zone is lost, every key keeps 2 of its 3 replicas.").waitFor();
  await map.getByText("Latency between zones: 2 ms").waitFor();

  await running.call("data.put", { node: "node-1", key: "cart", value: "milk", w: 3 });
  await real.panel("ring").getByText("One replica in each zone", { exact: true }).waitFor();
  await real.button("Partition").click();
  await real.button("Cut off zone eu-c").click();
  await map.getByText("eu-c: cut off").waitFor();
  await map.getByText("Every key still has 2 of its 3 replicas in eu-a and eu-b.").waitFor();
  await axe.look("map", '[data-part="cluster"]');
  const [picture] = await Promise.all([page.waitForEvent("download"), real.command("Save the ring as SVG")]);
  expect(readFileSync(await picture.path(), "utf8")).toMatch(/eu-b has a replica/);
  await real.button("End: zone eu-c cut off").click();
  await expect.poll(chips).toEqual([]);

  // Nothing that node-2 sends arrives, so its replicas do not count.
  await running.call("partition.make", { kind: "one-way", node: "node-2" });
  await map.getByText("Every key still has at least 2 of its 3 replicas within reach.").waitFor();
  await real.button("Heal network").click();
  await map.getByText("If any zone is lost").waitFor();

  await real.button("Kill").click();
  await choose("eu-b (nodes 2, 5)");
  await expect.poll(chips).toEqual(["zone eu-b killed"]);
  await map.getByText("eu-b: killed").waitFor();
  await real.button("End: zone eu-b killed").click();
  await map.getByText("If any zone is lost").waitFor();

  await real.command("Pause zone eu-a");
  await expect.poll(chips).toEqual(["zone eu-a paused"]);
  await axe.look("paused", '[data-part="cluster"]');
  await map.getByRole("application").press("Enter");
  await page.getByRole("menuitem", { name: "Zone eu-a" }).press("ArrowRight");
  await page.getByRole("menuitem", { name: "Resume all its nodes" }).press("Enter");
  await expect.poll(chips).toEqual([]);
  await real.command("Select node-1");
  await real.panel("inspector").getByRole("heading", { name: "node-1 in zone eu-a" }).waitFor();

  await real.command("Latency between zones: 25 ms");
  await map.getByText("Latency between zones: 25 ms").waitFor();
  await bar.getByRole("button", { name: /^Store/ }).click();
  await choose("Add a node");
  await choose("eu-c (nodes 3, 6)");
  await map
    .locator("span", { hasText: /^node-7 in eu-c, running/ })
    .first()
    .waitFor();
  expect([...axe.found, ...real.complaints]).toEqual([]);
});
