/** The inspector of a real node says how to reach it. */
import { exec } from "node:child_process";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { useRealWindow } from "../shell/real-window.ts";
import { spoilTab } from "../shell/shared-tab.ts";

const real = useRealWindow(2, { hasLessons: false });

it("shows the process, address and data directory, and copies a curl line that works", async () => {
  const { page, running } = real;
  const { pid, address, dataDir } = await running.node("node-2");
  const inspector = page.getByRole("article", { name: "Selected node node-2" });
  await real.command("Select node-2");
  for (const text of [String(pid), address, dataDir])
    await inspector.getByText(text, { exact: true }).waitFor();
  spoilTab();
  await page.evaluate("navigator.clipboard.writeText = async (text) => void (window.copied = text); 0");
  await real.button("Copy the curl command for node-2").click();
  const { stdout } = await promisify(exec)(await page.evaluate<string>("window.copied"), {
    env: { ...process.env, no_proxy: "*" },
  });
  expect(stdout).toContain('"node-2"');
  expect(stdout).not.toContain('"error":{');

  // Showing another node's storage leaves the selection alone.
  await real.openView("storage");
  await real.command("Show the storage of node-1");
  await real.panel("storage").getByRole("radio", { name: "node-1", checked: true }).waitFor();

  await running.call("node.kill", { node: "node-2" });
  await inspector.getByText(String(pid), { exact: true }).waitFor({ state: "detached" });
  await inspector.getByText(dataDir, { exact: true }).waitFor();
});
