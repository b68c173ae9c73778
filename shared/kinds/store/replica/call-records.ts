/**
 * The idempotency records of calls on node-local tables. A record is saved in the step of its call, so after a crash the
 * node has both or neither.
 *
 * A record expires by the node's running time, which continues from the newest record after a restart. So a wrong wall
 * clock cannot end a record early. Records count against the node's memory like all rows.
 */
import { idempotencyWindow } from "../../../clock/dotted.ts";
import type { TimeMs } from "../../../ids.ts";
import type { Mutation, Row } from "../../../node/tables/types.ts";
import type { CallOutcome } from "../tables/runtime.ts";
import type { StoreOutbox } from "./outbox.ts";

/** A row of `node.calls`, by its idempotency key. */
export interface CallRecord {
  /** The node's running time at the call. */
  readonly age: TimeMs;
  readonly digest: string;
  readonly outcome: CallOutcome;
  /** Whether the node's tables had been taken over before the call. */
  readonly isAfterTakeOver: boolean;
}

/** Most records that one step deletes. */
const expiredAtOnce = 64;

export class CallRecords {
  /** Oldest first. */
  readonly #records: Map<string, CallRecord>;
  readonly #out: StoreOutbox;
  /** The running time, minus the time of this life's timers. */
  readonly #offset: TimeMs;

  constructor(saved: Iterable<Mutation>, out: StoreOutbox) {
    const records = Array.from(saved, ({ key, row }) => [key, row as unknown as CallRecord] as const);
    records.sort(([, a], [, b]) => a.age - b.age);
    this.#records = new Map(records);
    this.#out = out;
    this.#offset = (records.at(-1)?.[1].age ?? 0) - out.now;
  }

  get(token: string): CallRecord | undefined {
    return this.#records.get(token);
  }

  add(token: string, call: Omit<CallRecord, "age">): void {
    const record = { age: this.#age, ...call };
    this.#records.set(token, record);
    this.#save(token, record);
  }

  expire(): void {
    if (this.#records.size === 0) return;
    for (const [token, { age }] of this.#records.entries().take(expiredAtOnce)) {
      if (age + idempotencyWindow >= this.#age) return;
      this.#records.delete(token);
      this.#save(token, undefined);
    }
  }

  get #age(): TimeMs {
    return Math.round(this.#out.now + this.#offset);
  }

  #save(key: string, record: CallRecord | undefined): void {
    this.#out.save({ module: "node", table: "calls", key, row: record as unknown as Row | undefined });
  }
}
