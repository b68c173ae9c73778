/** Simulated databases under the load of Maelstrom's workloads: ten keys in use, and up to four steps. */
import type { Random } from "../../../../shared/random.ts";
import type { Step, Txn } from "./twin.ts";

export interface Database {
  /**
   * "locks": runs a transaction at one moment, and only one that just reads may use an old snapshot.
   * "validation": reads a snapshot, and aborts a writer if a key that it read
   * has changed. "snapshots": aborts it if a key that it writes has changed. "latest": each
   * read sees the latest commit.
   */
  readonly way: "locks" | "validation" | "snapshots" | "latest";
  /** By how many commits a snapshot may be old. */
  readonly lag?: number;
  /** For so many commits at a time, half of the clients are cut off and keep their snapshot. */
  readonly partition?: number;
  /** By how many steps of the simulation the times of a client may be off: the order is then not that of real time. */
  readonly skew?: number;
  /** The share of transactions that commit without the check of their way. */
  readonly slips?: number;
}

export interface Load {
  readonly writing: "append" | "w";
  readonly count: number;
  readonly clients: number;
  readonly writesPerKey?: number;
}

class Store {
  commits = 0;
  readonly #versions = new Map<string, { readonly commit: number; readonly value: number }[]>();

  read(key: string, snapshot: number): number[] {
    return (this.#versions.get(key) ?? [])
      .filter(({ commit }) => commit <= snapshot)
      .map(({ value }) => value);
  }

  hasChanged(key: string, snapshot: number): boolean {
    return (this.#versions.get(key)?.at(-1)?.commit ?? 0) > snapshot;
  }

  commit(writes: readonly Step[]): void {
    this.commits += 1;
    for (const [, key, value] of writes) {
      if (!this.#versions.has(key)) this.#versions.set(key, []);
      this.#versions.get(key)!.push({ commit: this.commits, value: value as number });
    }
  }
}

function requests({ writing, writesPerKey = 16 }: Load, random: Random): () => Step[] {
  const slots = Array.from({ length: 10 }, (_, key) => ({ key, writes: 0 }));
  let keys = slots.length;
  const step = (): Step => {
    const slot = slots[Math.floor(-Math.log2(1 - random())) % slots.length]!;
    if (random() < 0.5) return ["r", String(slot.key), null];
    if (slot.writes === writesPerKey) Object.assign(slot, { key: keys++, writes: 0 });
    return [writing, String(slot.key), ++slot.writes];
  };
  return () => Array.from({ length: 1 + Math.floor(random() * 4) }, step);
}

/** One in twenty transactions gets no answer. Half of those commit, some of them long after their request. */
export function simulate(database: Database, load: Load, random: Random): Txn[] {
  const { way, lag = 0, partition = 0, skew = 0, slips = 0 } = database;
  const store = new Store();
  const request = requests(load, random);
  const txns: Txn[] = [];
  let [now, begun] = [0, 0];
  function* run(client: number, offset: number): Generator<void> {
    const [asked, invoked, fate] = [request(), now + offset, random()];
    for (let wait = fate < 0.005 ? 30 : 1; wait > 0; wait--) yield;
    const era = partition === 0 ? 0 : Math.floor(store.commits / partition);
    const isCutOff = era % 2 === 1 && client % 2 === 1;
    const old = isCutOff ? era * partition : store.commits - Math.floor(random() * (lag + 1));
    const snapshot = way === "locks" && asked.some(([kind]) => kind !== "r") ? store.commits : old;
    const steps: Step[] = [];
    for (const step of asked) {
      if (way !== "locks") yield;
      const [kind, key] = step;
      const own = steps
        .filter((other) => other[0] !== "r" && other[1] === key)
        .map((other) => other[2] as number);
      const list =
        kind === "r" ? [...store.read(key, way === "latest" ? store.commits : snapshot), ...own] : [];
      steps.push(kind !== "r" ? step : [kind, key, load.writing === "w" ? (list.at(-1) ?? null) : list]);
    }
    const writes = steps.filter(([kind]) => kind !== "r");
    const reads = steps.filter(([kind]) => kind === "r");
    // A list that was read with an own append cannot grow before that append any more, as if it were locked.
    const locked =
      load.writing === "w" ? [] : reads.filter(([, key]) => writes.some((write) => write[1] === key));
    const checked = { locks: [], validation: reads, snapshots: writes, latest: locked }[way];
    const isAborted =
      writes.length > 0 && random() >= slips && checked.some(([, key]) => store.hasChanged(key, snapshot));
    if (!isAborted && (fate < 0.025 || fate >= 0.05)) store.commit(writes);
    yield;
    const outcome = fate < 0.05 ? "unknown" : isAborted ? "fail" : "ok";
    txns.push({ process: String(client), steps, invoked, returned: now + offset, outcome });
  }
  function* work(client: number): Generator<void> {
    const offset = random() * skew;
    while (begun++ < load.count) {
      yield* run(client, offset);
      yield;
    }
  }
  const clients = Array.from({ length: load.clients }, (_, client) => work(client));
  for (; clients.length > 0; now++) {
    const at = Math.floor(random() * clients.length);
    if (clients[at]!.next().done === true) clients.splice(at, 1);
  }
  return txns;
}
