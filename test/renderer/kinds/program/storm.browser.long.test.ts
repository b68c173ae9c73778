/** A live lab whose program floods the network. */
import { expect, it } from "vitest";
import { puppet } from "../../../main/kinds/program/lab/cluster.ts";
import { useRealWindow } from "../../shell/real-window.ts";

const real = useRealWindow(2);

it("a storm stays among the warnings, because it ends no node", async () => {
  const { running, panel, button, complaints } = real;
  const settings = { command: puppet, workload: "echo" };
  await running.call("cluster.new", { kind: "program", nodes: 2, settings });
  const tell = (node: string, code: string) =>
    running.call("node.call", { node, request: { kind: "do", code } });
  for (const [node, other] of [
    ["n0", "n1"],
    ["n1", "n0"],
  ] as const) {
    const twice = `send("${other}", { type: "gossip" });`.repeat(2);
    await tell(node, `handlers.gossip = () => { seen.length = 0; ${twice} }`);
  }
  await tell("n0", "handlers.gossip()");
  // A storm takes over 100,000 messages, for which a busy machine needs minutes.
  await button("1 warning").waitFor({ timeout: 300_000 });
  await panel("details").getByText("A storm of messages").waitFor();
  expect(complaints).toEqual([]);
});
