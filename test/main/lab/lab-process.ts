/**
 * A lab in a process of its own, to be ended from outside. Prints one line of JSON once node-2 is paused. With `--busy`,
 * it has also read the storage of the killed node-3 and begun a transfer, which both need a temporary folder.
 */
import type { LabState } from "../../../shared/contract/contract.ts";
import { startLab } from "./in-process.ts";

const [dataDir, workerEntry] = process.argv.slice(2);
const lab = await startLab({
  dataDir: dataDir!,
  nodes: 3,
  preset: "lab",
  opsPerSecond: 20,
  workerEntry: workerEntry!,
  version: "0.0.0",
});
await lab.dispatch("node.pause", { node: "node-2" });
if (process.argv.includes("--busy")) {
  await lab.dispatch("node.kill", { node: "node-3" });
  await lab.dispatch("node.storage", { node: "node-3" });
  await lab.dispatch("transfer.begin", {});
}
const { nodes, session } = (await lab.dispatch("lab.state", {})) as LabState;
process.stdout.write(
  `${JSON.stringify({ pids: nodes.flatMap(({ pid }) => pid ?? []), session: session.path })}\n`,
);
