/** One life of a single node by itself: its real core, its real store, and what a host does between the two. */
import { join } from "node:path";
import { expect } from "vitest";
import { FileClockStore } from "../../../main/storage/clocks/file-clock-store.ts";
import { VectorClockStoreError } from "../../../main/storage/clocks/vector-clock-store.ts";
import type { FaultyDisk } from "../../../main/storage/disk/faulty-disk.ts";
import { NodeStoreError } from "../../../main/storage/node-store-error.ts";
import { type Batch, NodeStore } from "../../../main/storage/node-store.ts";
import { asKey, asRequestId } from "../../../shared/ids.ts";
import { membershipPresets } from "../../../shared/kinds/store/membership/presets.ts";
import { Replica } from "../../../shared/kinds/store/replica/replica.ts";
import type { Input } from "../../../shared/kinds/store/replica/types.ts";
import type { Transaction } from "../../../shared/node/tables/types.ts";
import type { TraceEvent } from "../../../shared/events/event.ts";
import { node } from "./entries.ts";
import { accounts, balanceAtFirst, type Ledger } from "./every-io-ledger.ts";
import { restoredOf, storeOptions } from "./store-options.ts";

/** Where everything lies: in node.db, or in files beside it, the clock as well. */
export type Kind = "sqlite" | "file";

/** So small that both happen all the time. */
const limits = { segmentBytes: 4_096, snapshotLogBytesMin: 6_000 };

/** One step of the workload, by its number. */
function inputOf(number: number): Input {
  const id = asRequestId(`request ${number}`);
  const call = (module: string, reducer: string, args: unknown): Input => ({
    kind: "request",
    id,
    request: { kind: "call", module, reducer, args },
  });
  const ask = (op: "put" | "get" | "delete", value?: string): Input => ({
    kind: "request",
    id,
    request: { kind: "data", op, key: asKey(`key ${number % 7}`), ...(value !== undefined && { value }) },
  });
  const [account, other] = [accounts[number % 4]!, accounts[(number + 1) % 4]!];
  if (number < 4) return call("bank", "open", { account, balance: balanceAtFirst });
  switch (number % 10) {
    case 3:
    case 7:
      return call("bank", "transfer", { from: account, to: other, amount: 1 + (number % 5) });
    case 4:
      return ask("get");
    case 6:
      return call("counter", "increment", { name: "steps" });
    case 8:
      return ask("delete");
    default:
      return ask("put", `${number} `.repeat(20));
  }
}

export class NodeLife {
  readonly #ledger: Ledger;
  readonly #store: NodeStore;
  readonly #clocks: FileClockStore | null;
  readonly #replica: Replica;
  readonly #life: number;
  #seq = 0;

  /** Throws what a start throws, with everything closed. `judge`: of a healthy start. */
  constructor(kind: Kind, dataDir: string, disk: FaultyDisk, ledger: Ledger, judge?: { isCut: boolean }) {
    this.#ledger = ledger;
    ledger.now += 1_000;
    const now = () => ledger.now;
    const store = new NodeStore(
      // Strict: whatever would be called damage is a fault of this disk's user.
      storeOptions(dataDir, { log: kind, snapshots: kind, recovery: "strict", disk, now, ...limits }),
    );
    this.#store = store;
    try {
      this.#clocks =
        kind === "sqlite"
          ? null
          : new FileClockStore(join(dataDir, "clocks"), {
              disk,
              onCorrupt: "leave",
              lock: () => ({ release: () => undefined }),
            });
      const clock = (this.#clocks ?? store.clocks).load(node);
      if (clock instanceof Promise) throw new Error("a clock that is loaded later");
      if (judge !== undefined) ledger.judgeStarted(store, clock, judge.isCut);
      this.#life = store.beginLife(ledger.now);
      this.#replica = this.#newReplica(clock);
      this.#commit([{ kind: "tick" }]);
    } catch (error) {
      this.#abandon();
      throw error;
    }
  }

  /** Goes through these steps. False: it stopped on the way. */
  async work(from: number, to: number): Promise<boolean> {
    for (let number = from; number < to; number += 1) {
      const isPair = number % 8 === 6 && number + 1 < to;
      const inputs = isPair ? [inputOf(number), inputOf(++number)] : [inputOf(number)];
      try {
        await this.#commitAsync(inputs);
      } catch (error) {
        this.#judgeStopped(error);
        return false;
      }
      // A snapshot that is being written goes on.
      await new Promise(setImmediate);
    }
    return true;
  }

  close(): void {
    this.#clocks?.close();
    this.#store.close();
  }

  #newReplica(clock: ReturnType<FileClockStore["load"]>): Replica {
    const config = {
      node,
      address: "localhost:1",
      life: this.#life,
      seeds: [],
      gossip: false,
      virtualNodes: 10,
      membership: membershipPresets.lab,
      replication: { n: 1, r: 1, w: 1, requestTimeout: 1_000 },
      seed: 5,
    };
    return new Replica(config, restoredOf(this.#store, clock), this.#ledger.now);
  }

  /** As the host does: clock, log, and only then is anything acknowledged. */
  async #commitAsync(inputs: readonly Input[]): Promise<void> {
    const batch = this.#stepped(inputs);
    await this.#store.commitAsync(batch);
    this.#acknowledge(batch);
  }

  #commit(inputs: readonly Input[]): void {
    const batch = this.#stepped(inputs);
    this.#store.commit(batch);
    this.#acknowledge(batch);
  }

  #acknowledge({ transactions }: Batch): void {
    this.#ledger.acknowledge(this.#replica.clock, transactions.length > 0 || this.#clocks !== null);
  }

  #stepped(inputs: readonly Input[]): Batch {
    const transactions: Transaction[] = [];
    const events: TraceEvent[] = [];
    for (const input of inputs) {
      const at = (this.#ledger.now += 10);
      const output = this.#replica.step(input, at);
      for (const event of output.events) events.push({ node, life: this.#life, seq: ++this.#seq, ...event });
      const { mutations } = output;
      const { clock } = this.#replica;
      if (mutations.length > 0) transactions.push({ clock, at, mutations });
    }
    const { clock } = this.#replica;
    this.#ledger.attempt(transactions);
    this.#clocks?.save(node, clock);
    return { transactions, events, operations: [], clock: this.#clocks === null ? clock : null };
  }

  /** It says so, and acknowledges nothing more, also when the disk is well again. */
  #judgeStopped(error: unknown): void {
    this.#ledger.judgeRunning(this.#store.tables);
    if (error instanceof VectorClockStoreError) {
      expect(error.message).toMatch(/cannot be saved/);
      return;
    }
    expect(error).toBeInstanceOf(NodeStoreError);
    expect((error as NodeStoreError).message).toMatch(
      /nothing more is acknowledged|closed because a commit failed/,
    );
    const again = () =>
      this.#store.commit({ transactions: [], events: [], operations: [], clock: this.#replica.clock });
    expect(again).toThrow(/closed because a commit failed; restart the node/);
  }

  #abandon(): void {
    this.#clocks?.close();
    try {
      this.#store.close();
    } catch (error) {
      expect(error, "a disk that still fails").toBeInstanceOf(NodeStoreError);
    }
  }
}
