/** Six nodes in three zones, of which one is cut off. */
import { command } from "../../renderer/shell/ways.ts";
import type { Scene } from "./scenes.ts";

export const zones: Scene = {
  pictures: ["zones"],
  flags: ["--nodes=1", "--pace=real"],
  size: [1540, 1000],
  async play({ page, lab, take }) {
    const layout = { nodes: 6, zones: ["eu-a", "eu-b", "eu-c"], zoneLatencyMs: 2 };
    await lab.call("cluster.new", { ...layout, replication: { hints: false } });
    await page.getByText(/^If any zone is lost/).waitFor();
    await lab.call("data.put", { node: "node-1", key: "cart", value: "bread", w: 3 });
    await command(page, "Cut off zone eu-c");
    await page.getByText(/^Every key still has/).waitFor();
    await lab.call("data.put", { node: "node-1", key: "cart", value: "milk" });
    const cluster = page.locator('[data-part="cluster"]');
    await cluster.getByText("milk", { exact: true }).nth(1).waitFor();
    await take("zones", cluster, page.locator('[data-part="ring"]'));
  },
};
