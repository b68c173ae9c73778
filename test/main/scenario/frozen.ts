import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import type { RunVerdict } from "../../../shared/scenario/run.types.ts";
import type { Standstill } from "../../../shared/trace/standstills.ts";

interface Printed {
  readonly verdict: RunVerdict;
  readonly warnings: readonly string[];
  readonly standstills: readonly Standstill[];
  readonly loadEndedAt: number;
  readonly finalReadAt: number;
}

export const calmMs = 1_000;

/** One node of a correct broadcast, so that no verdict depends on the machine's speed. See ./frozen-run.ts. */
export async function runHeldUpBy(shellCommand: string): Promise<Printed> {
  const command = [process.execPath, join(import.meta.dirname, "../../programs/broadcast.mjs")];
  const scenario = {
    name: "frozen",
    cluster: { kind: "program", nodes: 1, settings: { command, workload: "broadcast" } },
    steps: [{ do: { call: { node: "n0", request: { kind: "broadcast", message: 1 } } } }],
    calm: calmMs,
  };
  const args = [join(import.meta.dirname, "frozen-run.ts"), JSON.stringify(scenario), shellCommand];
  return JSON.parse((await promisify(execFile)(process.execPath, args)).stdout) as Printed;
}

/** The standstills of a process that is held up before its watch's thread has started. */
export async function noticedAtOnce(shellCommand: string): Promise<Standstill[]> {
  const args = [join(import.meta.dirname, "frozen-at-once.ts"), shellCommand];
  return JSON.parse((await promisify(execFile)(process.execPath, args)).stdout) as Standstill[];
}
