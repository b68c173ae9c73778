/** Two instances of a tiny application in front of a real database, and what must hold for any database. */
import { join } from "node:path";
import { expect } from "vitest";
import type { AnswerLoss } from "../../../../../../shared/faults/connections.ts";
import type { SystemCluster } from "../cluster.ts";

export const applicationOn = (database: "postgres" | "redis" | "etcd"): string =>
  join(import.meta.dirname, `${database}.yaml`);

export const add = (cluster: SystemCluster, node: string, value: number) =>
  cluster.backend.invoke(node, "client", { f: "add", value });

export async function numbersAt(cluster: SystemCluster, node: string): Promise<number[]> {
  const { value } = await cluster.backend.invokeAs("client", node, { f: "read" });
  return (value as number[]).toSorted((a, b) => a - b);
}

/** A cut in either direction between an instance and the node "db" stops that instance, and not the other. */
export async function expectCutsToReach(cluster: SystemCluster): Promise<void> {
  const { network, supervisor } = cluster.lab;
  for (const isOutward of [true, false])
    for (const [cutOff, other] of [
      ["app-1", "app-2"],
      ["app-2", "app-1"],
    ] as const) {
      network.setLinks([isOutward ? [cutOff, "db"] : ["db", cutOff]], { blocked: true });
      await supervisor.fence();
      const reads = [cutOff, other].map((node) => cluster.backend.invoke(node, node, { f: "read" }));
      expect((await Promise.all(reads)).map(({ ok }) => ok)).toEqual([false, true]);
      network.heal(true);
      await supervisor.fence();
    }
}

/** The write at app-1 fails, the lab records one lost answer like `lost`, and the write has happened all the same. */
export async function expectDoneButUnanswered(
  cluster: SystemCluster,
  loss: AnswerLoss,
  value: number,
  lost: { readonly node: string; readonly detail: object },
): Promise<void> {
  const before = (await cluster.recorded("answer-lost")).length;
  cluster.loseAnswers(loss);
  expect(await numbersAt(cluster, "app-1")).not.toContain(value);
  expect(await add(cluster, "app-1", value)).toMatchObject({ ok: false, definite: false });
  cluster.lab.network.heal(true);
  expect(await numbersAt(cluster, "app-2")).toContain(value);
  expect(await add(cluster, "app-1", value + 1)).toMatchObject({ ok: true });
  expect((await cluster.recorded("answer-lost")).slice(before)).toMatchObject([lost]);
}
