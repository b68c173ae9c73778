/** A generated session in the simulator, whose views are compared with the nodes' tables after each step. */
import { setImmediate } from "node:timers/promises";
import type { CommandParams } from "../../../../shared/contract/contract.ts";
import { drawFrom } from "../../../../shared/draw.ts";
import { replicaOf } from "../../../../shared/kinds/store/simulation/adapter.ts";
import type { Tables } from "../../../../shared/node/tables/tables.ts";
import type { Machine } from "../../../../shared/simulation/machines.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { storedSession } from "../stored.ts";
import { falsehoods } from "./compare.ts";
import { type Reading, readMachines, recoveryFalsehoods, wordingFalsehoods } from "./recovery.ts";
import { clusterFor, drawStep, type Driver, stepNames, takeStep } from "./steps.ts";
import { ownTrees, sceneFalsehoods, sentFalsehoods, treeFalsehoods } from "./trees.ts";
import { type NodeTruth, truthOf } from "./truth.ts";

const stepCount = 30;

/** The state machines of Raft save their rows a little later, so those are read from the process. */
function tablesOf({ disk, process }: Machine, module: string): Tables[] {
  if (module !== "strong" || process === null) return [disk.tables];
  return replicaOf(process).strong.groups.map(({ machine }) => machine.tables);
}

export const truthAt = (node: string, machine: Machine): Promise<NodeTruth> =>
  truthOf(node, async (module, table) =>
    tablesOf(machine, module).flatMap((tables) => [...tables.rows(module, table)]),
  );

export function truthsIn(lab: DrivenLab): Promise<NodeTruth[]> {
  return Promise.all(lab.state().nodes.map(({ id }) => truthAt(id, lab.lab.machineOf(id))));
}

/** A process is ahead of its events while it commits. */
const isCommitting = (lab: DrivenLab): boolean =>
  lab
    .state()
    .nodes.some(({ id, status }) => status === "running" && lab.lab.machineOf(id).process?.isIdle === false);

/** Collects what the views of a session say wrongly. */
class Comparison {
  readonly #eventLog = new EventLog();
  readonly #findings: string[] = [];
  #before: Reading | undefined;

  async compare(lab: DrivenLab, moment: string): Promise<void> {
    const eventLog = this.#eventLog;
    await setImmediate();
    eventLog.append(lab.recorded().slice(eventLog.size));
    const truths = await truthsIn(lab);
    const now = readMachines(lab, truths);
    const ofTrees = [...treeFalsehoods(eventLog, ownTrees(lab)), ...sceneFalsehoods(eventLog, null)];
    for (const text of [
      ...falsehoods(eventLog, truths),
      ...recoveryFalsehoods(eventLog, this.#before, now),
      ...ofTrees,
    ])
      this.#findings.push(`${text}, ${moment}`);
    this.#before = now;
  }

  findings(): string[] {
    return [...this.#findings, ...wordingFalsehoods(this.#eventLog), ...sentFalsehoods(this.#eventLog)];
  }
}

/** Gives each write an idempotency key, and sends it again through the next node, whatever became of it. */
export function withRetries({ call, nodes }: Driver): Driver {
  let writes = 0;
  const retried = async (name: "data.put", params: CommandParams<"data.put">) => {
    if (!/^data\.(put|delete)$/.test(name)) return call(name, params);
    const write = { ...params, token: `write-${++writes}` };
    const ids = (await nodes()).map(({ id }) => id);
    await Promise.allSettled([call(name, write)]);
    return call(name, { ...write, node: ids[(ids.indexOf(write.node) + 1) % ids.length]! });
  };
  return { call: retried as Driver["call"], nodes };
}

/** The steps that match `leftOut` are not drawn. */
export async function playSimulated(
  seed: number,
  leftOut: RegExp | null = /^hand\./,
  wrap = (driver: Driver) => driver,
): Promise<{ lab: DrivenLab; findings: string[] }> {
  const draw = drawFrom(seed);
  const lab = new DrivenLab(draw.one(["slow", "real"]), seed);
  const driver = wrap({
    call: (name, params) => lab.send(name, params),
    nodes: async () => lab.state().nodes,
  });
  const offered = stepNames.filter((name) => name in lab.lab.handlers && leftOut?.test(name) !== true);
  const comparison = new Comparison();
  await lab.call("cluster.new", clusterFor(draw, 6));
  for (let step = 1; step <= stepCount; step++) {
    const name = drawStep(draw, offered);
    void takeStep(driver, draw, name);
    // A short wait puts the comparison and the next step into the middle of this one.
    await lab.pass(draw.chance(0.5) ? draw.between(10, 500) : draw.between(500, 3_000));
    for (let waited = 0; waited < 500 && isCommitting(lab); waited++) await lab.pass(10);
    await comparison.compare(lab, `after step ${step} (${name})`);
  }
  return { lab, findings: comparison.findings() };
}

/** The findings in a stored session, whose views are compared after each wait. */
export async function findingsInStored(name: string): Promise<string[]> {
  const comparison = new Comparison();
  await storedSession(name, async (lab) => {
    if (!isCommitting(lab)) await comparison.compare(lab, `after step ${lab.script.steps.length}`);
  });
  return comparison.findings();
}
