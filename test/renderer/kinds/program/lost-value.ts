/** A run in which a broadcast without retries loses a value at a partition. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { inProcess } from "../../../command/in-process.ts";

const command = [process.execPath, join(import.meta.dirname, "../../../programs/wrong/broadcast-flood.mjs")];

const scenario = `name: broadcast without retries
cluster:
  kind: program
  nodes: [n0, n1, n2]
  settings: { command: ${JSON.stringify(command)}, workload: broadcast, topology: line }
steps:
  - do: { call: { node: n2, request: { kind: broadcast, message: 16 } } }
  - { after: 300ms, do: { partition: { groups: [[n0, n1], [n2]] } } }
  - do: { call: { node: n0, client: c1, request: { kind: broadcast, message: 17 } } }
  - { after: 1s, do: { heal: all } }
calm: 1s
`;

/** One file of the run's folder. */
export function lostValueFile(name: string): Buffer {
  const cwd = mkdtempSync(join(tmpdir(), "lost-value-"));
  try {
    writeFileSync(join(cwd, "lost.yaml"), scenario);
    inProcess(["run", "lost.yaml", "--allow-code", "--out", "run"], { cwd });
    return readFileSync(join(cwd, "run", name));
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
