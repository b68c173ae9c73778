/** A leave that fails, in the window, over real nodes. */
import { expect, it } from "vitest";
import { useRealWindow } from "../shell/real-window.ts";
import { statusInCluster } from "../shell/ways.ts";

const real = useRealWindow(3, { hasLessons: false });

it("says that a leave failed, why, and that the folder must be kept", async () => {
  const { page, running, panel } = real;
  await running.call("data.put", { node: "node-1", key: "cart", value: "milk", w: 3 });
  for (const node of ["node-2", "node-3"]) await running.call("node.kill", { node });
  await expect(running.call("node.stop", { node: "node-1" })).rejects.toThrow("has not left the cluster");
  await statusInCluster(page, "leave failed").waitFor();
  await panel("timeline").locator("text", { hasText: "leave failed" }).waitFor();
  await real.command("Select node-1");
  await panel("inspector").getByText("Its leave failed").waitFor();
  const reason = panel("inspector").getByText(
    /node-2, node-3 did not confirm its leave. Keep its data folder/,
  );
  expect(await reason.count()).toBe(1);
  expect(real.complaints).toEqual([]);
});
