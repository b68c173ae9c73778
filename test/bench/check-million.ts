/** `lightcone check` of a million operations. `TRANSACTIONS` sets another count of transactions, and `BASE` their peer. */
import { createWriteStream } from "node:fs";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import { createRandom } from "../../shared/random.ts";
import { baseLightcone, costOf, inScratchFolder, ownLightcone } from "./command-cost.ts";
import { report } from "./report.ts";

const count = Number(process.env["TRANSACTIONS"] ?? 1_000_000);
/** It stands in for a missing `BASE`. */
const usualBaseSeconds = 65;

/** Ten clients each read one list and append to one. One late read is stale, and all lists are read at the end. */
function* historyLines(): Generator<string> {
  const random = createRandom(1);
  const lists = Array.from({ length: count / 20 + 5 }, (): number[] => []);
  const open = new Map<number, { readKey: number; append: ["append", number, number] }>();
  let time = 0;
  let begun = 0;
  let hasStaleRead = false;
  const drawKey = () => Math.floor(begun / 20) + Math.floor(5 * random());
  const line = (process: number, type: string, ...value: unknown[]) =>
    `${JSON.stringify({ process, type, f: "txn", value, time: (time += 50_000) })}\n`;
  while (begun < count || open.size > 0) {
    const client = Math.floor(10 * random());
    if (open.has(client)) {
      const { readKey, append } = open.get(client)!;
      const list = lists[readKey]!;
      const isStale: boolean = !hasStaleRead && begun > 0.9 * count && list.length > 12;
      hasStaleRead ||= isStale;
      yield line(client, "ok", ["r", readKey, isStale ? list.slice(0, 1) : list], append);
      lists[append[1]]!.push(append[2]);
      open.delete(client);
    } else if (begun < count) {
      open.set(client, { readKey: drawKey(), append: ["append", drawKey(), ++begun] });
      const { readKey, append } = open.get(client)!;
      yield line(client, "invoke", ["r", readKey, null], append);
    }
  }
  for (const [key, list] of lists.entries())
    yield line(0, "invoke", ["r", key, null]) + line(0, "ok", ["r", key, list]);
}

export const checkMillion = (): Promise<void> =>
  inScratchFolder(async (folder) => {
    await pipeline(historyLines(), createWriteStream(join(folder, "history.jsonl")));
    const words = ["check", "history.jsonl", "--model", "txn-list-append", "--time", "1h"];
    const start = performance.now();
    const own = costOf([...ownLightcone, ...words], folder, /^invalid/);
    const elapsedSeconds = Math.round((performance.now() - start) / 1_000);
    // Without the flag, 0.5.0 refuses so large a file.
    const base = baseLightcone && costOf([...baseLightcone, ...words, "--memory", "1G"], folder, /^invalid/);
    report({
      bench: "check-million",
      value: own.seconds,
      unit: "s",
      target: Math.round(10 * (base?.seconds ?? usualBaseSeconds)) / 20,
      better: "lower",
      ...(base && { peer: { name: "BASE", value: base.seconds } }),
      detail: { transactions: count, elapsedSeconds },
    });
    report({
      bench: "check-million-memory",
      value: own.megabytes,
      unit: "MB",
      target: 1_500,
      better: "lower",
      ...(base && { peer: { name: "BASE", value: base.megabytes } }),
    });
  });

/** Ten clients read and write five keys at a time, each about 200 times. One late read returns its key's first value. */
function* keyValueLines(operations: number): Generator<string> {
  const random = createRandom(1);
  const written = Array.from({ length: operations / 200 + 5 }, (): number[] => []);
  const open = new Map<number, { f: "read" | "write"; key: number; value: number | null }>();
  let begun = 0;
  let hasStaleRead = false;
  while (begun < operations || open.size > 0) {
    const process = Math.floor(10 * random());
    const request = open.get(process);
    if (request !== undefined) {
      const values = written[request.key]!;
      if (request.value !== null) values.push(request.value);
      const isStale: boolean =
        !hasStaleRead && request.f === "read" && begun > 0.9 * operations && values.length > 50;
      hasStaleRead ||= isStale;
      const value = values.at(isStale ? 0 : -1) ?? null;
      yield `${JSON.stringify({ process, type: "ok", ...request, value })}\n`;
      open.delete(process);
    } else if (begun < operations) {
      const key = Math.floor(begun++ / 200) + Math.floor(5 * random());
      open.set(process, random() < 0.5 ? { f: "read", key, value: null } : { f: "write", key, value: begun });
      yield `${JSON.stringify({ process, type: "invoke", ...open.get(process) })}\n`;
    }
  }
}

export const checkMillionKeyValue = (): Promise<void> =>
  inScratchFolder(async (folder) => {
    for (const { operations, memory } of [
      { operations: 100_000, memory: "64M" },
      { operations: 1_000_000, memory: "700M" },
    ]) {
      await pipeline(keyValueLines(operations), createWriteStream(join(folder, "history.jsonl")));
      const words = ["check", "history.jsonl", "--model", "lin-kv", "--time", "1h", "--memory", memory];
      const { seconds, megabytes } = costOf([...ownLightcone, ...words], folder, /^invalid/);
      const detail = { operations, memory, peakMB: Math.round(megabytes) };
      report({ bench: "check-million-kv", value: seconds, unit: "s", better: "lower", detail });
    }
  });
