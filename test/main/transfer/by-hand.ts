/** Sessions that are made by hand in a real lab, saved as scenarios, and played again by the command line. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import type { Pace } from "../../../shared/contract/state.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { paste } from "../../docs/paste.ts";
import { eventually, RunningLab } from "../lab/running-lab.ts";

interface ByHand {
  readonly play: (lab: RunningLab) => Promise<void>;
  /** The expectation about the last read, as the file must have it. */
  readonly read: string;
}

const nodes = (...numbers: number[]) => numbers.map((number) => `node-${number}`);
const key = "cart";

/** Waits until so many nodes have had such an event. */
const until = (lab: RunningLab, count: number, isWanted: (event: RecordedEvent) => boolean) =>
  eventually(() => {
    expect(new Set(lab.pushed.filter(isWanted).map(({ node }) => node)).size).toBeGreaterThanOrEqual(count);
  });
const untilOfKey = (lab: RunningLab, count: number, name: string) =>
  until(lab, count, (event) => event.name === name && event.key === key);
const untilDead = (lab: RunningLab, node: string) =>
  until(
    lab,
    1,
    ({ name, detail }) => name === "member" && detail?.["about"] === node && detail["status"] === "dead",
  );

export const twoConcurrentWrites: ByHand = {
  read: "as: read cart, values: [milk, eggs]",
  async play(lab) {
    await lab.call("data.put", { node: "node-1", key, value: "bread", w: 1 });
    await untilOfKey(lab, 3, "stored");
    await lab.call("partition.make", { kind: "custom", groups: [nodes(1, 2, 3), nodes(4, 5)] });
    await lab.call("data.put", { node: "node-1", key, value: "milk", w: 1 });
    const { address } = await lab.node("node-5");
    const put = await fetch(`http://${address}/api/v1/data/${key}?w=1`, {
      method: "PUT",
      body: '{"value":"eggs"}',
    });
    expect(put.status).toBe(200);
    await until(lab, 1, ({ name, key: of }) => name === "hint-kept" && of === key);
    await lab.call("node.kill", { node: "node-2" });
    await untilDead(lab, "node-2");
    await lab.call("partition.heal", {});
    await untilOfKey(lab, 2, "conflict");
    await lab.untilAlive(nodes(1, 3, 4, 5));
    await lab.call("data.get", { node: "node-1", key });
  },
};

export const faultsOfEveryKind: ByHand = {
  read: "as: read cart, values: [milk]",
  async play(lab) {
    await lab.call("partition.make", { kind: "halves" });
    await lab.call("node.kill", { node: "node-3" });
    await lab.call("data.put", { node: "node-1", key, value: "milk" });
    await untilDead(lab, "node-3");
    await lab.call("partition.heal", {});
    await lab.call("node.restart", { node: "node-3" });
    await lab.untilAlive(nodes(1, 2, 3, 4, 5));
    await lab.call("link.set", { from: "node-2", to: "node-4", settings: { blocked: true } });
    await lab.call("disk.fault", { node: "node-5", fault: { kind: "slow", ms: 20 } });
    await lab.call("node.add", {});
    // Not `untilAlive`: node-4 may wait for an answer of node-2 for as long as the link is cut.
    await until(
      lab,
      1,
      ({ node, name, detail }) => node === "node-6" && name === "move" && detail?.["phase"] === "done",
    );
    // A node leaves only when all in reach have confirmed it, and node-2 is in reach through the others.
    await expect(lab.call("node.remove", { node: "node-4" })).rejects.toThrow(
      /node-4 has not left the cluster: .*node-2.*repeat the command to remove it/,
    );
    await lab.call("node.remove", { node: "node-4" });
    await lab.untilAlive(nodes(1, 2, 3, 5, 6));
    await lab.call("data.get", { node: "node-1", key });
  },
};

/**
 * The saved file must hold in `simulate`, `run` and `hunt`, and fail in each when the value of its read is edited.
 * `isQuick`: the edited file is not run on real processes.
 */
export async function expectRepeatable({ play, read }: ByHand, pace: Pace, isQuick = false): Promise<void> {
  const lab = await RunningLab.start({ nodes: 5, pace, opsPerSecond: 2 });
  const lightcone = (words: string) => {
    const { status, stdout, stderr } = paste(`lightcone ${words}`, lab.dataDir);
    return { code: status, output: stdout + stderr };
  };
  try {
    await until(lab, 1, ({ detail }) => detail?.["load"] === true);
    await play(lab);
    await until(lab, 1, ({ name, op, key: of }) => name === "reply" && op === "get" && of === key);
    const { session } = await lab.state();
    await lab.call("session.export", { session: session.id, path: join(lab.dataDir, "mine.lightcone") });
    await lab.lab.close();
    const exported = lightcone("export mine.lightcone --output mine.yaml");
    expect(exported).toEqual({ code: 0, output: "The background load is left out: --load includes it.\n" });
    const text = readFileSync(join(lab.dataDir, "mine.yaml"), "utf8");
    expect(text).toContain(read);
    writeFileSync(join(lab.dataDir, "edited.yaml"), text.replace(read, read.replace("milk", "tea")));
    for (const command of ["simulate", "run", "hunt --seeds 13..22 --jobs 1 --minimise 0"]) {
      const saved = lightcone(`${command} mine.yaml`);
      expect(saved.code, `${command}\n${text}${saved.output}`).toBe(0);
      if (command === "run" && isQuick) continue;
      const edited = lightcone(`${command} edited.yaml`);
      expect(edited).toEqual({ code: 1, output: expect.stringContaining('reads exactly "tea"') });
    }
  } finally {
    await lab.close();
  }
}
