/** Runs procedures on a new cluster, and judges what its clients were told and what its disks had. */
import { onTestFailed, onTestFinished } from "vitest";
import { judge, summarise } from "./judge.ts";
import { Operator, type Setup } from "./operator.ts";
import type { Procedure } from "./procedures.ts";

export const usualSetup: Setup = { nodes: 3, hasStrongKeys: true, hasPurges: false, hasRepairs: false };

/** Returns the anomalies. `choose` picks the node of each procedure. */
export async function runProcedures(
  setup: Partial<Setup>,
  procedures: readonly Procedure[],
  choose = (members: readonly string[]): string => members[0]!,
): Promise<string[]> {
  const whole = { ...usualSetup, ...setup };
  const operator = new Operator(whole);
  const { clients } = operator;
  onTestFinished(() => operator.end());
  onTestFailed(() => void process.stderr.write(operator.output));

  await operator.add(whole.nodes);
  await clients.round();
  await clients.round();
  for (const { run } of procedures) {
    await operator.untilReady();
    await run(operator, choose(operator.members));
    await clients.readAll();
  }
  await operator.repair();
  await clients.readAll("?r=all");
  return [...summarise(judge(clients.record)), ...operator.valuesGone()];
}
