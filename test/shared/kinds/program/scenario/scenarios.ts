/** Scenarios of programs, and their interpreter on virtual time with answers that a test chooses. */
import { parseScenario } from "../../../../../shared/scenario/parse.ts";
import { ScenarioRun } from "../../../../../shared/scenario/run.ts";
import type {
  CallAnswer,
  ClientCall,
  FaultAction,
  RunInput,
} from "../../../../../shared/scenario/run.types.ts";
import type { Scenario } from "../../../../../shared/scenario/schema.ts";

export const textOf = (workload: string, nodes: number | string, rest = ""): string => `name: x
cluster:
  kind: program
  nodes: ${nodes}
  settings: { command: [./node.py], workload: ${workload} }
${rest}`;

export const scenarioOf = (...parts: Parameters<typeof textOf>): Scenario =>
  parseScenario(textOf(...parts), "x.yaml");

export const answered: CallAnswer = { ok: true, values: [], result: null };

interface World {
  readonly seed?: number;
  readonly answerMs?: (call: ClientCall, now: number) => number;
  readonly answer?: (call: ClientCall) => CallAnswer;
  /** Timers fire only at multiples of this, as real ones do. */
  readonly tickMs?: number;
}

export function played(scenario: Scenario, world: World = {}) {
  const { seed = 1, answerMs = () => 1, answer = () => answered, tickMs = 1 } = world;
  const run = new ScenarioRun(scenario, seed);
  const faults: { at: number; action: FaultAction }[] = [];
  const due: { at: number; input: RunInput }[] = [{ at: 0, input: { kind: "tick" } }];
  let now = 0;
  while (!run.isOver) {
    const tickAt = Math.ceil((run.deadline ?? Infinity) / tickMs) * tickMs;
    due.sort((a, b) => a.at - b.at);
    const next = due[0] !== undefined && due[0].at <= tickAt ? due.shift()! : null;
    now = Math.max(now, next?.at ?? tickAt);
    if (now === Infinity) throw new Error("The run waits for nothing.");
    for (const output of run.step(next?.input ?? { kind: "tick" }, now)) {
      if (output.kind === "call") {
        const { call } = output;
        const input = { kind: "returned", call: call.id, answer: answer(call) } as const;
        due.push({ at: now + answerMs(call, now), input });
      } else if (output.kind === "fault") {
        faults.push({ at: now, action: output.action });
        due.push({ at: now, input: { kind: "done", id: output.id } });
      } else if (output.kind === "observe")
        due.push({ at: now, input: { kind: "observed", id: output.id, views: [] } });
    }
  }
  return { run, calls: run.calls, faults, endedAt: now };
}
