/** A session on real processes, whose views are compared with the tables that the running nodes serve. */
import { setTimeout as sleep } from "node:timers/promises";
import type { NodeState } from "../../../../shared/contract/contract.ts";
import { type Draw, drawFrom } from "../../../../shared/draw.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { clockFlaws } from "../../../shared/improvised/clocks/check.ts";
import { falsehoods } from "../../../shared/improvised/replicas/compare.ts";
import {
  clusterFor,
  drawStep,
  type Driver,
  type StepName,
  stepNames,
  takeStep,
} from "../../../shared/improvised/replicas/steps.ts";
import { sentFalsehoods } from "../../../shared/improvised/replicas/trees.ts";
import { type NodeTruth, type TableRow, truthOf } from "../../../shared/improvised/replicas/truth.ts";
import { RunningLab } from "../running-lab.ts";
import { builtRanges, servedRanges } from "./real-trees.ts";

/** Events and tables cannot be read in one moment. So a difference counts when it lasts for this many readings. */
const readingsMax = 60;

export const truthAt = ({ id, address }: NodeState): Promise<NodeTruth> =>
  truthOf(id, async (module, table) => {
    const answer = await fetch(`http://${address}/api/v1/tables/${module}/${table}?limit=1000`);
    if (!answer.ok) throw new Error(await answer.text());
    return ((await answer.json()) as { rows: TableRow[] }).rows;
  });

async function readOnce(lab: RunningLab): Promise<string[]> {
  const running = (await lab.state()).nodes.filter(({ status }) => status === "running");
  const truths = await Promise.all(running.map(truthAt));
  const served = await Promise.all(running.map((node) => servedRanges(node)));
  const eventLog = EventLog.of(await lab.recorded());
  const ofTrees = running.flatMap(({ id }, index) => {
    const built = builtRanges(eventLog, id);
    return built === served[index] ? [] : `Merkle trees: ${id} has ${served[index]}, not ${built}`;
  });
  return [...falsehoods(eventLog, truths), ...ofTrees];
}

export async function lastingFalsehoods(lab: RunningLab): Promise<string[]> {
  for (let reading = 1; ; reading++) {
    // A node may end while it is asked.
    const found = await readOnce(lab).catch((error: unknown) => [`not read: ${String(error)}`]);
    if (found.length === 0 || reading === readingsMax) return found;
    await sleep(100);
  }
}

export const takeRealStep = (lab: RunningLab, draw: Draw, name: StepName): Promise<string | null> => {
  const driver: Driver = {
    call: (command, params) => lab.call(command, params),
    nodes: async () => (await lab.state()).nodes,
  };
  return takeStep(driver, draw, name);
};

/** Returns the first falsehoods, and the steps that the lab has carried out. */
export async function playReal(
  seed: number,
  stepCount: number,
): Promise<{ findings: string[]; done: StepName[] }> {
  const draw = drawFrom(seed);
  const lab = await RunningLab.start({ nodes: 1 });
  const done: StepName[] = [];
  try {
    const storage = {
      log: draw.one(["sqlite", "file"] as const),
      ...(draw.chance(0.4) && { sync: "off" as const }),
    };
    await lab.call("cluster.new", { ...clusterFor(draw, 4), storage });
    for (let step = 1; step <= stepCount; step++) {
      const name = drawStep(draw, stepNames);
      if ((await takeRealStep(lab, draw, name)) === null) done.push(name);
      const findings = (await lastingFalsehoods(lab)).map((text) => `${text}, after step ${step} (${name})`);
      if (findings.length > 0) return { findings, done };
    }
    const events = await lab.recorded();
    return { findings: [...clockFlaws({ seed, events }), ...sentFalsehoods(EventLog.of(events))], done };
  } finally {
    await lab.close();
  }
}
