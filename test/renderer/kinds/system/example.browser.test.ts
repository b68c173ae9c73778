/** The example of `lightcone new system` in the lab's window, over real processes. */
import { join } from "node:path";
import { expect, it } from "vitest";
import { useRealWindow } from "../../shell/real-window.ts";
import { labelOf } from "../../timeline/story/by-hand.ts";

const real = useRealWindow(2, {
  system: join(import.meta.dirname, "../../../../assets/systems/new/system.yaml"),
});

it("shows who leads, the cut, and a write that the other side has not got", async () => {
  const { page, panel, button, running } = real;
  const inspector = panel("inspector");
  await inspector.getByRole("heading", { name: "A is the primary" }).waitFor();
  expect(await inspector.innerText()).not.toContain("127.0.0.1");
  await panel("output").getByText("replica on port").waitFor();

  await button("Isolate A").click();
  await inspector.getByText(/ago, the primary A was cut off from B\./).waitFor();
  await running.call("node.call", { node: "A", request: { kind: "put" } });
  await running.call("node.call", { node: "B", request: { kind: "get" } });
  await labelOf(page, "put k = 1: ok").waitFor();
  await labelOf(page, "get k: nothing").waitFor();
  await panel("cluster")
    .getByText(/\d k?B/)
    .first()
    .waitFor();

  await button("Heal the network").click();
  await inspector.getByText("the network was healed").waitFor();
  expect(real.complaints).toEqual([]);
});
