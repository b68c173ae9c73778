/** Whether the processor time and the memory of an import grow no faster than its input. */
import { fork } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { SessionFile } from "../../main/sessions/file.ts";
import type { TransferJob } from "../../main/lab/transfer.ts";
import { transferWorkerEntry } from "../entries.ts";
import { type LargeInput, recordings, writeLarge } from "../main/transfer/large.ts";
import { report } from "./report.ts";

const names = ["otlp-lines.json", "jaeger.json", "zipkin.json", "messages.jsonl", "two-hosts.log"] as const;
/** An input of a few events shows what the start of the process costs. */
const startChars = 100;
const smallChars = 3e6;
const factor = 4;

const printUsage =
  "data:text/javascript,process.on('exit', () => console.log(JSON.stringify(process.resourceUsage())))";

interface Cost {
  readonly events: number;
  readonly ms: number;
  readonly megabytes: number;
}

/** From the file to the checked session, in the process that the lab and the command line start for it. */
async function costOf(input: LargeInput, chars: number): Promise<Cost> {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-bench-"));
  try {
    const path = join(folder, "input");
    await writeLarge(path, input, chars);
    const child = fork(transferWorkerEntry, { execArgv: ["--import", printUsage], silent: true });
    child.send({ kind: "import", paths: [path], folder, version: "0.0.0" } satisfies TransferJob);
    const [usage] = await Promise.all([json(child.stdout!), once(child, "exit")]);
    const { userCPUTime, systemCPUTime, maxRSS } = usage as NodeJS.ResourceUsage;
    const session = SessionFile.open(join(folder, "1.lightcone"), false);
    const events = session.last;
    session.close();
    return { events, ms: (userCPUTime + systemCPUTime) / 1_000, megabytes: maxRSS / 1_024 };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Reports what an event costs in a large input, as a multiple of what it costs in a small one. 1 is linear. */
export async function importGrowth(): Promise<void> {
  for (const name of names) {
    const start = await costOf(recordings[name], startChars);
    const small = await costOf(recordings[name], smallChars);
    const large = await costOf(recordings[name], factor * smallChars);
    for (const [what, measure] of [
      ["time", "ms"],
      ["memory", "megabytes"],
    ] as const) {
      const ofEvent = (cost: Cost) => (cost[measure] - start[measure]) / cost.events;
      report({
        bench: `import-${what}`,
        value: ofEvent(large) / ofEvent(small),
        unit: "times",
        target: 1.5,
        better: "lower",
        detail: {
          input: name,
          events: [start, small, large].map(({ events }) => events),
          [measure]: [start, small, large].map((cost) => Math.round(cost[measure])),
        },
      });
    }
  }
}
