/** Sessions of any length: 16 nodes that write and read keys on each other, with full clocks that are right. */
import { existsSync, mkdtempSync, readdirSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { SessionFile } from "../../main/sessions/file.ts";
import { Sessions } from "../../main/sessions/sessions.ts";
import { asKey, asMessageId, asNodeId, asRequestId, type TimeMs } from "../../shared/ids.ts";
import { labLane, type TraceEvent } from "../../shared/events/event.ts";

const nodes = Array.from({ length: 16 }, (_, index) => asNodeId(`node-${index + 1}`));
const start = 1_700_000_000_000;
/** Events a second at a lab's default load. */
export const usualRate = 160;

type Deed = Pick<TraceEvent, "type" | "op" | "name"> & Partial<TraceEvent>;

export class Traffic {
  readonly #start: TimeMs;
  readonly #stepMs: number;
  readonly #clocks = nodes.map(() => Object.fromEntries(nodes.map((node) => [node, 1])));
  #batch: TraceEvent[];
  #requests = 0;
  count = 0;

  constructor(from: TimeMs, eventsPerSecond: number) {
    this.#start = from;
    this.#stepMs = 1_000 / eventsPerSecond;
    const detail = { name: "Long", preset: "lab", n: 3, r: 2, w: 2, virtualNodes: 150, nodes };
    this.#batch = [
      {
        node: labLane,
        life: 1,
        seq: 1,
        at: from,
        type: "local",
        op: "lab",
        name: "cluster",
        clock: null,
        detail,
      },
    ];
    for (const node of nodes.keys())
      this.#add(node, { type: "local", op: "internal", name: "start", detail: { clock: "new", keys: 0 } });
  }

  /** The next events: whole requests, at least `count` events. */
  next(count: number): TraceEvent[] {
    while (this.#batch.length < count) this.#request(this.#requests++);
    return this.#batch.splice(0);
  }

  #request(number: number): void {
    const from = number % 16;
    const to = (from + 1 + (number % 15)) % 16;
    const op = number % 7 < 4 ? "put" : "get";
    const about = { op, key: asKey(`key-${number % 500}`), request: asRequestId(`r${number}`) } as const;
    const dot = `${nodes[from]!}:${number}`;
    this.#add(from, {
      type: "local",
      name: "request",
      ...about,
      detail: { value: `v${number}`, client: "c1" },
    });
    this.#message(from, to, { name: op === "put" ? "REPLICATE" : "READ", ...about });
    if (op === "put")
      this.#add(to, { type: "local", name: "stored", ...about, detail: { dot, dots: [dot], siblings: 1 } });
    this.#message(to, from, { name: op === "put" ? "REPLICATE_ACK" : "READ_REPLY", ...about });
    this.#add(from, { type: "local", name: "reply", ...about, detail: { ok: true } });
  }

  #message(from: number, to: number, about: Omit<Deed, "type">): void {
    const message = asMessageId(`m${this.count}`);
    this.#add(from, { type: "send", peer: nodes[to]!, message, ...about });
    const [sent, own] = [this.#clocks[from]!, this.#clocks[to]!];
    for (const node of nodes) own[node] = Math.max(own[node]!, sent[node]!);
    this.#add(to, { type: "receive", peer: nodes[from]!, message, ...about });
  }

  #add(index: number, deed: Deed): void {
    const [node, clock] = [nodes[index]!, this.#clocks[index]!];
    const seq = clock[node]!++;
    this.#batch.push({
      node,
      life: 1,
      seq,
      at: this.#start + this.count++ * this.#stepMs,
      clock: { ...clock },
      ...deed,
    });
  }
}

function recordLongSession(folder: string, count: number): void {
  const path = join(folder, "long.lightcone");
  const file = SessionFile.create(path, { id: "long", name: "Long", createdAt: start, recordedBy: "bench" });
  const traffic = new Traffic(start, usualRate);
  while (file.last < count) file.append(traffic.next(Math.min(10_000, count - file.last)));
  file.close();
}

/**
 * The files of a long session with its index, as a lab of this version leaves them. They are kept in the temporary
 * folder for the next run: half a gigabyte for a million events.
 */
export async function keptLongSession(count: number, version: string): Promise<readonly string[]> {
  const folder = join(tmpdir(), `lightcone-bench-session-${count}`);
  if (!existsSync(folder)) {
    const unfinished = mkdtempSync(`${folder}-`);
    try {
      recordLongSession(unfinished, count);
      renameSync(unfinished, folder);
    } finally {
      rmSync(unfinished, { recursive: true, force: true });
    }
  }
  const sessions = new Sessions(folder, version);
  await sessions.density("long");
  sessions.close();
  return readdirSync(folder).map((name) => join(folder, name));
}
