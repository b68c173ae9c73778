/**
 * The clients of a run. Each has one request under way, and later ones wait for their turn. All requests are recorded.
 */
import type { NodeId, TimeMs } from "../../ids.ts";
import type { CallAnswer, CallRecord, ClientCall } from "../run.types.ts";
import type { Route } from "../workload/members.ts";
import { lowerBound } from "../../trace/event-log.ts";

/** A request that a client must make. */
export interface Wanted {
  readonly client: string;
  readonly node: NodeId;
  /** May choose another node when the request's turn has come. */
  readonly route?: Route | undefined;
  readonly as: string | null;
  readonly origin?: CallRecord["origin"];
  /**
   * Called when the request's turn has come, because it may depend on the previous answer. Returns a text when the
   * request cannot be made.
   */
  readonly make: () => Made | string;
  /** Called once, when the answer has come or the request could not be made. */
  readonly returned: (error?: string, answer?: CallAnswer) => void;
}

export interface Made {
  readonly request: ClientCall["request"];
  /** See {@link CallRecord.basis}. */
  readonly basis?: number | undefined;
  /** Gets the answer before the client makes its next request. */
  readonly answered?: (answer: CallAnswer) => void;
}

export class Calls {
  readonly #send: (call: ClientCall) => void;
  readonly #records: CallRecord[] = [];
  /** By id of the call: the functions that are called with the answer. */
  readonly #open = new Map<number, readonly [Made["answered"], Wanted["returned"]]>();
  /** Waiting requests by client. A client without a request under way has no entry. */
  readonly #queues = new Map<string, Wanted[]>();
  /** The latest answered call for each name. */
  readonly #named = new Map<string, number>();
  #position = 0;

  constructor(send: (call: ClientCall) => void) {
    this.#send = send;
  }

  get records(): readonly CallRecord[] {
    return this.#records;
  }

  get underWay(): number {
    return this.#open.size;
  }

  /** The latest answered call with this name. */
  answered(name: string): CallRecord | undefined {
    const id = this.#named.get(name);
    return id === undefined ? undefined : this.#records[id - 1];
  }

  /** The latest call of a client that has made one. */
  lastOf(client: string): CallRecord {
    return this.#records.findLast(({ call }) => call.client === client)!;
  }

  /** The call that was invoked at this position. */
  at(position: number): CallRecord {
    return this.#records[lowerBound(this.#records, ({ invoked }) => invoked < position)]!;
  }

  ask(wanted: Wanted, now: TimeMs): void {
    const queue = this.#queues.get(wanted.client);
    if (queue !== undefined) {
      queue.push(wanted);
      return;
    }
    this.#queues.set(wanted.client, [wanted]);
    this.#goOn(wanted.client, now);
  }

  /** Throws a RangeError when the call is not under way, because a world must answer each call only once. */
  returned(id: number, answer: CallAnswer, now: TimeMs): void {
    const [answered, returned] = this.#open.get(id) ?? [];
    const record = this.#records[id - 1];
    if (returned === undefined || record === undefined)
      throw new RangeError(`Call ${id} is not in flight, but got a response.`);
    this.#open.delete(id);
    this.#position += 1;
    const { call, as, origin, basis, invokedAt, invoked } = record;
    this.#records[id - 1] = {
      call,
      as,
      origin,
      basis,
      invokedAt,
      invoked,
      returned: this.#position,
      returnedAt: now,
      outcome: answer.ok ? "ok" : answer.definite ? "fail" : "unknown",
      answer,
    };
    if (as !== null) this.#named.set(as, id);
    answered?.(answer);
    this.#goOn(call.client, now);
    returned(undefined, answer);
  }

  /** Drops requests that have not begun. */
  dropWaiting(): void {
    for (const queue of this.#queues.values()) queue.length = 0;
  }

  /** Makes the client's next request. If that is not possible, the one after it gets its turn. */
  #goOn(client: string, now: TimeMs): void {
    const queue = this.#queues.get(client)!;
    for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
      const made = next.make();
      if (typeof made !== "string") return this.#invoke(next, made, now);
      next.returned(made);
    }
    this.#queues.delete(client);
  }

  #invoke(
    { client, node, route, as, origin, returned }: Wanted,
    { request, basis, answered }: Made,
    now: TimeMs,
  ): void {
    const id = this.#records.length + 1;
    const call: ClientCall = { id, client, node: route?.(node) ?? node, request };
    this.#position += 1;
    this.#records.push({
      call,
      as,
      origin,
      basis,
      invokedAt: now,
      invoked: this.#position,
      returned: Number.POSITIVE_INFINITY,
      returnedAt: null,
      outcome: "unknown",
      answer: null,
    });
    this.#open.set(call.id, [answered, returned]);
    this.#send(call);
  }
}
