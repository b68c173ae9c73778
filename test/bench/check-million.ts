/** `lightcone check` of a million transactions, or of `TRANSACTIONS`, beside the checkout in `BASE`. */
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
