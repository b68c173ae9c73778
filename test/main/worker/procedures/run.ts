/** Runs procedures on a new cluster, and judges what its clients were told and what its disks had. */
import { expect, onTestFailed, onTestFinished } from "vitest";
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
  const operator = await begin(setup);
  for (const procedure of procedures) await carryOut(operator, procedure, choose(operator.members));
  return anomaliesOf(operator);
}

/**
 * Runs procedures that need the same setup on one cluster, each on the next node. Each finds equal replicas, and is
 * judged before the next can hide what it has done.
 */
export async function expectEachSound(
  procedures: readonly (readonly [name: string, procedure: Procedure])[],
): Promise<void> {
  const [, setup] = procedures[0]!;
  const operator = await begin(setup);
  for (const [index, [name, procedure]] of procedures.entries()) {
    expect({ ...procedure, run: null }, `the setup of ${name}`).toEqual({ ...setup, run: null });
    if (index > 0) await operator.clients.renewCounters();
    const { members } = operator;
    await carryOut(operator, procedure, members[index % members.length]!);
    expect(await anomaliesOf(operator), name).toEqual([]);
  }
}

async function begin(setup: Partial<Setup>): Promise<Operator> {
  const whole = { ...usualSetup, ...setup };
  const operator = new Operator(whole);
  onTestFinished(() => operator.end());
  onTestFailed(() => void process.stderr.write(operator.output));

  await operator.add(whole.nodes);
  await operator.clients.round();
  await operator.clients.round();
  return operator;
}

async function carryOut(operator: Operator, { run }: Procedure, id: string): Promise<void> {
  await operator.untilReady();
  await run(operator, id);
  await operator.clients.readAll();
}

async function anomaliesOf(operator: Operator): Promise<string[]> {
  await operator.repair();
  await operator.clients.readAll("?r=all");
  return [...summarise(judge(operator.clients.record)), ...operator.valuesGone()];
}
