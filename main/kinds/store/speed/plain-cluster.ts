/**
 * A cluster for measurements: nodes as people start them by hand. A lab's nodes record every event, and that would be
 * measured too. The processes and their folder are gone afterwards, even when this process is killed.
 */
import { spawn } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { join } from "node:path";
import { LabError } from "../../../../shared/contract/errors.ts";
import { assertInstalled, nodeProgram } from "../../../files/installation.ts";
import { scratchDir } from "../../../files/scratch.ts";
import { Guard } from "../../../lab/processes/guard.ts";
import { reservePorts, loopback } from "../../../lab/processes/ports.ts";
import { newSecret } from "../../../lab/processes/supervisor.ts";
import { withoutOwnVariables } from "../../../terminal/environment.ts";
import { withoutNotices } from "../../../terminal/notices.ts";

const copiesIn = (nodes: number): number => Math.min(3, nodes);

/** `use` is called before the nodes serve. Its signal is aborted, with the reason, when one of them ends. */
export async function withPlainCluster(
  workerEntry: string,
  count: number,
  use: (ports: readonly number[], ended: AbortSignal) => Promise<void>,
): Promise<void> {
  assertInstalled(workerEntry);
  const folder = await mkdtemp(join(scratchDir(), "lightcone-speed-"));
  const reserved = await reservePorts(count);
  const ports = reserved.map(({ port }) => port);
  const guard = new Guard(folder);
  const ended = new AbortController();
  const env = {
    ...withoutOwnVariables(process.env),
    ELECTRON_RUN_AS_NODE: "1",
    LIGHTCONE_SECRET: newSecret(),
  };
  const quorum = Math.floor(copiesIn(count) / 2) + 1;
  const nodes = ports.map((port, index) => {
    const id = `node-${index + 1}`;
    const flags = {
      "node-id": id,
      host: loopback,
      port,
      "data-dir": join(folder, id),
      n: copiesIn(count),
      r: quorum,
      w: quorum,
    };
    const args = [
      ...Object.entries(flags).map(([name, value]) => `--${name}=${value}`),
      ...ports.filter((other) => other !== port).map((other) => `--seed-node=${loopback}:${other}`),
    ];
    const child = spawn(nodeProgram(process.platform), [workerEntry, ...args], {
      env,
      stdio: ["ignore", "ignore", "pipe"],
      windowsHide: true,
    });
    let said = "";
    child.stderr.setEncoding("utf8").on("data", (text: string) => (said = withoutNotices(text) || said));
    child.on("error", (error) => (said = error.message));
    child.once("close", () =>
      ended.abort(new LabError("node_failed", `${id} ended during the measurement. ${said}`.trim())),
    );
    return { child, closed: new Promise((resolve) => child.once("close", resolve)) };
  });
  guard.watch(nodes.flatMap(({ child }) => child.pid ?? []));
  try {
    await use(ports, ended.signal);
  } finally {
    for (const { child } of nodes) child.kill("SIGKILL");
    await Promise.all(nodes.map(({ closed }) => closed));
    for (const port of reserved) port.release();
    guard.close();
    await rm(folder, { recursive: true, force: true, maxRetries: 10 });
  }
}
