/** The procedures in which a node's disk has the last copies, or lacks a record of what has happened. */
import { cpSync, renameSync } from "node:fs";
import { expect } from "vitest";
import { untilFrozen } from "../../../../main/lab/processes/process-host.ts";
import type { Operator } from "./operator.ts";
import { backUp, type Procedure, recover } from "./procedures.ts";

/** With small segments, the log ends soon before the snapshots. */
const smallSegments = ["--segment-size=16KiB"];

/** Leaves the node stopped. Its keys are in its snapshots, and one later write is damaged. */
async function damageOneWrite(operator: Operator, id: string): Promise<void> {
  const { clients } = operator;
  await clients.create(60);
  for (let round = 0; round < 2; round++) {
    await clients.round();
    await operator.node(id).request("POST", "/api/v1/snapshot");
  }
  await operator.repair();
  const mark = await operator.markLog(id);
  clients.lose(clients.record.length - 1);
  await operator.markLog(id);
  await operator.kill(id);
  operator.damage(id, mark);
}

async function expectWarning(operator: Operator, id: string): Promise<void> {
  const { warnings } = JSON.parse(await operator.command(id, "cluster", "status", "--json"));
  expect
    .soft(warnings)
    .toContainEqual(expect.stringMatching(`^${id} .*recent writes or deletes may be missing`));
}

/** Evicts the removed nodes one after the other, and replaces them. */
async function replace(operator: Operator, id: string, gone: readonly string[]): Promise<void> {
  const said: string[] = [];
  for (const peer of gone) said.push(await operator.evict(peer));
  expect
    .soft(said)
    .toEqual([expect.stringContaining(`evict ${gone[1]} too`), expect.not.stringContaining("re-replicat")]);
  await operator.untilReady();
  await operator.clients.readAll("?r=1");
  for (const _ of gone) await operator.add(1, "--existing-cluster");
  await expectWarning(operator, id);
}

export const onlyReplica: Procedure = {
  n: 1,
  hasStrongKeys: false,
  flags: smallSegments,
  async run(operator, id) {
    await damageOneWrite(operator, id);
    await recover(operator, id, "rebuild");
  },
};

export const lastCopies = {
  "a rebuild with N = 1": {
    ...onlyReplica,
    async run(operator, id) {
      await onlyReplica.run(operator, id);
      await expectWarning(operator, id);
    },
  },
  "a rebuild whose peers are gone for good": {
    hasStrongKeys: false,
    flags: smallSegments,
    async run(operator, id) {
      const gone = operator.others(id);
      await damageOneWrite(operator, id);
      for (const peer of gone) await operator.remove(peer);
      await operator.spawn(id).ready();
      await replace(operator, id, gone);
    },
  },
  "a restore whose peers die during the resync": {
    hasStrongKeys: false,
    hasPurges: true,
    async run(operator, id) {
      const gone = operator.others(id);
      // More than the one batch that the resync will get from each peer.
      await operator.clients.create(200);
      await operator.repair();
      const restore = await backUp(operator, [id]);
      await operator.purge(await operator.clients.create(20));
      await operator.stop(id);
      await restore(id);
      const node = operator.spawnWithout(id, "HANDOVER_ACK");
      await expect.poll(() => node.stderr).toContain("has set aside the keys");
      for (const peer of gone) await operator.remove(peer);
      node.tell({ kind: "rules", rules: [] });
      await replace(operator, id, gone);
    },
  },
  "a power cut with --sync off": {
    hasStrongKeys: false,
    flags: ["--sync=off"],
    async run(operator, id) {
      const { process, dataDir } = operator.node(id);
      // The copy is what the operating system has flushed when the power fails.
      const flushed = operator.newBackupPath();
      process.kill("SIGSTOP");
      await untilFrozen(process.pid!, true);
      cpSync(dataDir, flushed, { recursive: true });
      process.kill("SIGCONT");
      await operator.clients.round();
      await operator.repair();
      await operator.kill(id);
      operator.wipe(id);
      renameSync(flushed, dataDir);
      await operator.clients.during(() => operator.start([id]));
    },
  },
} satisfies Record<string, Procedure>;
