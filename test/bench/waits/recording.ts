/** The recordings of the benchmark: five simulated nodes under load, with a partition, a kill and a pause. */
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { cliEntry } from "../../entries.ts";

/** A request makes about 15 events. A short recording has the load of the guides. */
const scenarioOf = (events: number): string => {
  const rate = events > 20_000 ? 100 : 20;
  const seconds = Math.ceil(events / (rate * 14.5 + 100));
  const fault = (share: number, begin: string, end: string): string => {
    const at = Math.round(seconds * share);
    const length = Math.min(15, Math.ceil(seconds / 8));
    return `  - { at: ${at}s, do: [{ ${begin} }] }\n  - { at: ${at + length}s, do: [{ ${end} }] }\n`;
  };
  return `name: Waits
rarePaths: false
cluster: { nodes: 5 }
load: { rate: ${rate}, for: ${seconds}s, keys: 100, clients: 50 }
steps:
${fault(0.15, "partition: { groups: [[node-1, node-2, node-3], [node-4, node-5]] }", "heal: cuts")}\
${fault(0.45, "kill: node-2", "restart: node-2")}\
${fault(0.75, "pause: node-4", "resume: node-4")}\
expect: [{ operations: { outcome: ok, at-least: 1 } }]
`;
};

/** It is kept in the temporary folder for the next run. */
export function keptRecording(events: number): string {
  const path = join(tmpdir(), `lightcone-bench-waits-${events}.lightcone`);
  if (existsSync(path)) return path;
  const folder = `${path}-${process.pid}`;
  mkdirSync(folder);
  try {
    writeFileSync(join(folder, "waits.yaml"), scenarioOf(events));
    execFileSync(process.execPath, [cliEntry, "simulate", "waits.yaml", "--out", "run"], {
      cwd: folder,
      stdio: ["ignore", "ignore", "inherit"],
    });
    renameSync(join(folder, "run", "session.lightcone"), path);
  } finally {
    rmSync(folder, { recursive: true });
  }
  return path;
}
