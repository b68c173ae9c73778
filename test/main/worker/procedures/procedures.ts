/**
 * The procedures of docs/recovery.md and docs/clusters.md. A procedure calls `clients.lose` for the losses that the
 * manual names, and the judge allows no others.
 *
 * They run on real processes while clients write, delete and read, and anti-entropy runs only at the end. Add each new
 * procedure of the manual here. `test:real` runs each once, and `test:long` draws 30 pairs (./pairs.long.test.ts).
 */
import { expect } from "vitest";
import type { Operator, Setup } from "./operator.ts";

export interface Procedure extends Partial<Setup> {
  /** `id` is the node to which it is done. All members are ready before and after. */
  readonly run: (operator: Operator, id: string) => Promise<void>;
}

/** A round that this node misses. Its keys then have only W copies, so a quorum that counts a wrong replica is stale. */
async function roundWithout(operator: Operator, id: string): Promise<void> {
  await operator.stop(id);
  await operator.clients.round();
  await operator.start([id]);
}

/** Leaves the node stopped, with a round of acknowledged writes in the damaged part. */
async function damageLog(operator: Operator, id: string): Promise<void> {
  const mark = await operator.markLog(id);
  await roundWithout(operator, operator.others(id)[0]!);
  const lastMark = await operator.markLog(id);
  // Damage in the last record would count as an unfinished write.
  await operator.markLog(id);
  await operator.kill(id);
  operator.damage(id, mark, lastMark);
}

export async function recover(operator: Operator, id: string, mode: string): Promise<void> {
  await operator.clients.during(() => operator.start([id], `--recovery=${mode}`));
  // A snapshot after the damage would have made the procedure an ordinary restart.
  expect(operator.node(id).stderr).toContain("The node goes on with");
}

const damagedLog = (mode: string): Procedure => ({
  async run(operator, id) {
    await damageLog(operator, id);
    await recover(operator, id, mode);
  },
});

/** Stops the nodes, backs them up and starts them again. Returns the function that restores one of them. */
export async function backUp(
  operator: Operator,
  ids: readonly string[],
): Promise<(id: string) => Promise<void>> {
  await operator.stop(...ids);
  const files = ids.map((id) => operator.backUp(id));
  await operator.start(ids);
  return (id) => operator.restore(id, files[ids.indexOf(id)]!);
}

async function restoreAllTogether(operator: Operator, id: string): Promise<void> {
  const { clients, members } = operator;
  const restore = await backUp(operator, members);
  const backedUp = clients.record.length;
  await clients.round();
  await operator.stop(...members);
  await Promise.all(members.map(restore));
  clients.lose(backedUp);
  await clients.during(async () => {
    await Promise.all(members.map((member) => operator.spawn(member).ready()));
    await operator.recoverRaft(id);
    await operator.untilReady();
  });
}

async function joinAndCleanUp(operator: Operator, id: string): Promise<void> {
  await operator.clients.during(() => operator.add(1, "--existing-cluster"));
  await operator.clients.during(() => operator.command(id, "cluster", "cleanup"));
}

async function changeSettings(operator: Operator, change: Partial<Operator["settings"]>): Promise<void> {
  await operator.stop(...operator.members);
  Object.assign(operator.settings, change);
  await operator.clients.during(() => operator.start(operator.members));
}

/** These work on any cluster with at least `nodes` members, so one can follow another. Each removes at most one. */
export const combinable = {
  "a damaged log, with truncate": damagedLog("truncate"),
  "a damaged log, with salvage": damagedLog("salvage"),
  "a damaged log, with strict and then rebuild": {
    async run(operator, id) {
      await damageLog(operator, id);
      expect((await operator.spawn(id, "--recovery=strict").exit).code).toBe(1);
      await recover(operator, id, "rebuild");
    },
  },
  "the restore of one node": {
    async run(operator, id) {
      const restore = await backUp(operator, [id]);
      await roundWithout(operator, operator.others(id)[0]!);
      await operator.stop(id);
      await restore(id);
      await operator.clients.during(() => operator.start([id]));
    },
  },
  "the restore of a backup that is older than a purge": {
    hasPurges: true,
    async run(operator, id) {
      const keys = await operator.clients.create(20);
      const restore = await backUp(operator, [id]);
      await operator.purge(keys);
      await operator.stop(id);
      await restore(id);
      await operator.clients.during(() => operator.start([id]));
    },
  },
  "a start on a copy of the directory that is older than a purge": {
    hasPurges: true,
    async run(operator, id) {
      const keys = await operator.clients.create(20);
      await operator.stop(id);
      const putBack = operator.copyDirectory(id);
      await operator.start([id]);
      await operator.purge(keys);
      await operator.stop(id);
      putBack();
      await operator.clients.during(() => operator.start([id]));
    },
  },
  "the restore of another node's backup into an empty directory": {
    hasPurges: true,
    async run(operator, id) {
      const [keys, other] = [await operator.clients.create(20), operator.others(id)[0]!];
      await operator.stop(other);
      const file = operator.backUp(other);
      await operator.start([other]);
      await operator.purge(keys);
      await operator.stop(id);
      operator.wipe(id);
      await operator.restore(id, file, `--node-id=${id}`);
      await operator.clients.during(() => operator.start([id]));
    },
  },
  "the restore of all nodes in turn": {
    nodes: 6,
    async run(operator) {
      const restore = await backUp(operator, operator.members);
      await operator.clients.round();
      await operator.clients.during(async () => {
        for (const id of operator.members) {
          await operator.stop(id);
          await restore(id);
          await operator.start([id]);
        }
      });
    },
  },
  "the restore of a cluster snapshot": {
    async run(operator, id) {
      const { clients } = operator;
      const [backup, backedUp] = [operator.newBackupPath(), clients.record.length];
      const taken = JSON.parse(await operator.command(id, "cluster-snapshot", "take", "--json")) as {
        id: number;
      };
      await operator.command(id, "cluster-snapshot", "collect", String(taken.id), `--out=${backup}`);
      await clients.round();
      await operator.command(id, "cluster-snapshot", "restore", backup);
      clients.lose(backedUp);
      await clients.round();
    },
  },
  "a replaced disk": {
    async run(operator, id) {
      await roundWithout(operator, operator.others(id)[0]!);
      await operator.stop(id);
      operator.wipe(id);
      await operator.clients.during(() => operator.start([id], "--existing-cluster"));
    },
  },
  "a change of --virtual-nodes": {
    nodes: 6,
    run: (operator) => changeSettings(operator, { virtualNodes: (operator.settings.virtualNodes ?? 0) + 4 }),
  },
  "the adoption of zones": {
    nodes: 6,
    async run(operator, id) {
      await roundWithout(operator, id);
      await changeSettings(operator, { zones: 3 });
    },
  },
  "a lower and a higher --n": {
    nodes: 4,
    async run(operator, id) {
      await roundWithout(operator, id);
      await changeSettings(operator, { n: 1 });
      await changeSettings(operator, { n: 3 });
    },
  },
  "a join and a cleanup": {
    async run(operator, id) {
      await roundWithout(operator, id);
      await joinAndCleanUp(operator, id);
    },
  },
  "a leave and a return": {
    nodes: 4,
    async run(operator, id) {
      await operator.clients.during(async () => expect((await operator.node(id).leave()).code).toBe(0));
      await operator.clients.during(() => operator.start([id]));
    },
  },
  "a decommission": {
    nodes: 4,
    async run(operator, id) {
      await roundWithout(operator, operator.others(id)[0]!);
      await operator.clients.during(async () => {
        await operator.command(id, "cluster", "decommission");
        await operator.remove(id);
      });
    },
  },
  "an eviction": {
    nodes: 4,
    async run(operator, id) {
      await roundWithout(operator, operator.others(id)[0]!);
      await operator.remove(id);
      await operator.clients.during(() => operator.evict(id));
    },
  },
} satisfies Record<string, Procedure>;

const damagedSingleNode = (mode: "truncate" | "salvage"): Procedure => ({
  nodes: 1,
  hasStrongKeys: false,
  async run(operator, id) {
    const { clients } = operator;
    const damaged = clients.record.length;
    const mark = await operator.markLog(id);
    await clients.round();
    await operator.kill(id);
    operator.damage(id, mark);
    clients.lose(damaged, mode === "salvage" ? damaged + 1 : undefined);
    await recover(operator, id, mode);
  },
});

/** Those that are added here need a new cluster. Where a majority loses data, strong keys have no promise. */
export const procedures = {
  ...combinable,
  "a single node, with truncate": damagedSingleNode("truncate"),
  "a single node, with salvage": damagedSingleNode("salvage"),
  "the restore of a single node": { nodes: 1, run: restoreAllTogether },
  "the restore of all nodes together": { nodes: 6, run: restoreAllTogether },
  "a truncated node that has the last copy": {
    hasStrongKeys: false,
    async run(operator, id) {
      const [behind, wiped] = operator.others(id) as [string, string];
      await roundWithout(operator, behind);
      const mark = await operator.markLog(id);
      await operator.clients.create(3);
      await operator.kill(id, wiped);
      operator.damage(id, mark);
      operator.wipe(wiped);
      operator.spawn(wiped, "--existing-cluster");
      await recover(operator, id, "truncate");
    },
  },
  "a truncated node whose peers are gone for good": {
    hasStrongKeys: false,
    async run(operator, id) {
      const [{ clients }, gone] = [operator, operator.others(id)];
      await operator.repair();
      const damaged = clients.record.length;
      const mark = await operator.markLog(id);
      await clients.round();
      await operator.kill(id);
      for (const peer of gone) await operator.remove(peer);
      operator.damage(id, mark);
      clients.lose(damaged);
      await operator.spawn(id, "--recovery=truncate").ready();
      await Promise.all(gone.map((peer) => operator.evict(peer)));
      await operator.untilReady();
      await clients.readAll("?r=1");
      for (const _ of gone) await operator.add(1, "--existing-cluster");
      await clients.round();
    },
  },
  "a damaged record of a cleanup, with salvage": {
    hasPurges: true,
    async run(operator, id) {
      const keys = await operator.clients.create(20);
      await joinAndCleanUp(operator, id);
      await operator.purge(keys);
      await operator.kill(id);
      operator.damage(id, "cleanup");
      await recover(operator, id, "salvage");
    },
  },
  "the adoption of zones between cleanups": {
    nodes: 4,
    async run(operator, id) {
      await joinAndCleanUp(operator, id);
      await changeSettings(operator, { zones: 3 });
      await operator.clients.during(() => operator.command(id, "cluster", "cleanup"));
      // The others then write the keys that they have cleaned up, with zones and without.
      await combinable["a decommission"].run(operator, operator.members.at(-1)!);
    },
  },
  "a rolling restart after a cleanup": {
    async run(operator, id) {
      await joinAndCleanUp(operator, id);
      for (const member of operator.members) {
        await operator.clients.during(async () => {
          await operator.stop(member);
          await operator.start([member]);
        });
      }
      // The first nodes then write the keys that they have cleaned up.
      await combinable["a decommission"].run(operator, operator.members.at(-1)!);
    },
  },
} satisfies Record<string, Procedure>;
