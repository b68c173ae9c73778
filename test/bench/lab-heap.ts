/**
 * The heap that the lab's index of a live session takes, over ten times the duration. With `BASE`, the folder of another
 * checkout, that one is measured too. The events are those of a real cluster at the highest load, repeated.
 */
import { execFile } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { openLab } from "../../main/lab/lab.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { workerEntry } from "../entries.ts";
import { eventually } from "../eventually.ts";
import { report } from "./report.ts";

const counts = [300_000, 1_500_000, 3_000_000];
const opsPerSecond = 500;

const growth = (heaps: readonly number[]): number => heaps.at(-1)! / heaps[0]!;

const until = (isReached: () => boolean): Promise<void> =>
  eventually(() => {
    if (!isReached()) throw new Error("The load has not come to its end.");
  });

async function recordLoad(dataDir: string, consistency: string): Promise<RecordedEvent[]> {
  const lab = openLab({ dataDir, nodes: 3, consistency, autoCleanup: true, workerEntry, version: "bench" });
  const all: RecordedEvent[] = [];
  lab.on("events", ({ events }) => all.push(...events));
  const countOf = (name: string): number => all.filter((event) => event.name === name).length;
  try {
    await lab.begin();
    await lab.dispatch("load.set", { running: true, opsPerSecond });
    await until(() => all.length >= 25_000);
    await lab.dispatch("load.set", { running: false });
    await until(() => countOf("reply") >= countOf("request"));
    return all;
  } finally {
    await lab.close();
  }
}

/** In MB, at each of the counts. */
async function heapsOf(checkout: string, events: string): Promise<number[]> {
  const feeder = join(import.meta.dirname, "lab-heap-feeder.ts");
  const words = ["--expose-gc", feeder, checkout, events, ...[opsPerSecond, ...counts].map(String)];
  return (await promisify(execFile)(process.execPath, words)).stdout.trim().split("\n").map(Number);
}

export async function labHeap(): Promise<void> {
  const { BASE: base } = process.env;
  for (const consistency of ["eventual", "strong"]) {
    const folder = mkdtempSync(join(tmpdir(), "lightcone-bench-"));
    try {
      const events = join(folder, "events.json");
      writeFileSync(events, JSON.stringify(await recordLoad(folder, consistency)));
      const [own, peer] = await Promise.all([
        heapsOf(join(import.meta.dirname, "..", ".."), events),
        base === undefined ? undefined : heapsOf(base, events),
      ]);
      report({
        bench: `lab-heap-${consistency}`,
        value: growth(own),
        unit: "times",
        target: 1.2,
        better: "lower",
        ...(peer && { peer: { name: "BASE", value: growth(peer) } }),
        detail: { events: counts, megabytes: own, peerMegabytes: peer },
      });
    } finally {
      rmSync(folder, { recursive: true });
    }
  }
}
