/**
 * `node --expose-gc lab-heap-feeder.ts CHECKOUT EVENTS RATE COUNT…`: repeats the load of a recording at RATE requests a
 * second for the index that the checkout's lab keeps, and prints the heap in MB after a collection at each COUNT of events.
 */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type * as own from "../../main/sessions/sessions.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";

const [checkout = "", path = "", rate, ...counts] = process.argv.slice(2);
const { Sessions } = (await import(
  pathToFileURL(join(checkout, "main/sessions/sessions.ts")).href
)) as typeof own;
const folder = mkdtempSync(join(tmpdir(), "lightcone-bench-"));
const index = new Sessions(folder, "bench").begin("Bench").index!;

/** Indexes the start of the cluster, and returns the load in batches of JSON, which are kept outside the heap. */
function begin(): { batches: Buffer[]; id: number; from: number; lengthMs: number; roundMs: number } {
  const all = JSON.parse(readFileSync(path, "utf8")) as RecordedEvent[];
  const id = all.findIndex(({ name }) => name === "load") + 1;
  index.take(all.slice(0, id));
  const load = all.slice(id).filter(({ name }) => name !== "load");
  const from = all[id - 1]!.at;
  const batches = [...Map.groupBy(load, (_, place) => Math.floor(place / 100)).values()];
  return {
    batches: batches.map((batch) => Buffer.from(JSON.stringify(batch))),
    id,
    from,
    lengthMs: load.reduce((last, { at }) => Math.max(last, at), from) - from,
    roundMs: (1_000 * load.filter(({ name }) => name === "request").length) / Number(rate),
  };
}

const { batches, from, lengthMs, roundMs, id: begun } = begin();

/** Each round has later times, higher counters in its clocks and dots, and other ids of requests and messages. */
function inRound(round: number, batch: string): RecordedEvent[] {
  const later = (at: number): number => from + roundMs * (round + (at - from) / lengthMs);
  const text = batch
    .replaceAll(/(?<="(?:at|sentAt)":)[\d.]+/g, (at) => String(later(Number(at))))
    .replaceAll(
      /("node-\d"?:|"seq":)(\d+)/g,
      (_, name: string, count: string) => name + (Number(count) + round * 1e5),
    )
    .replaceAll(/"node-\d\./g, `$&${round}`);
  return JSON.parse(text) as RecordedEvent[];
}

for (let [id, number] = [begun, 0]; counts.length > 0; number++) {
  const events = inRound(Math.floor(number / batches.length), batches[number % batches.length]!.toString());
  index.take(events.map((event) => Object.assign(event, { id: ++id })));
  // As an open window does.
  if (number % 100 === 0) index.outlineSince(0);
  if (id < Number(counts[0])) continue;
  counts.shift();
  globalThis.gc!();
  process.stdout.write(`${(process.memoryUsage().heapUsed / 1e6).toFixed(1)}\n`);
}
rmSync(folder, { recursive: true });
