/**
 * The load on programs and real servers: `rate` turns a second at random intervals. A free client takes each turn, and
 * sends the next request to its node.
 *
 * Requests are not planned ahead, as those of ./planned-load.ts are. They would pile up behind a client that waits for a
 * time-out, and then arrive in a burst. Here, a turn that finds no free client soon is given up.
 */
import { drawFrom } from "../../draw.ts";
import type { TimeMs } from "../../ids.ts";
import { createRandom, type Random } from "../../random.ts";
import type { Acts } from "../run/acts.ts";
import type { CallRecord } from "../run.types.ts";
import type { Scenario } from "../schema.ts";
import type { Client } from "./client.ts";
import { LoadClients } from "./load-clients.ts";

/** A turn may be taken this late. Timers and answers are never punctual, and a high rate would not be reached. */
const lateMs = 50;

const hasTimedOut = ({ answer }: CallRecord): boolean => answer?.ok === false && answer.code === "timeout";

export class FreeLoad {
  readonly clients: LoadClients;
  readonly #load: NonNullable<Scenario["load"]>;
  readonly #acts: Acts;
  /** Draws the intervals and the clients. */
  readonly #random: Random;
  /** In the order of their numbers, so that the choice does not depend on the order of their answers. */
  readonly #free: number[];
  #turnAt: TimeMs;
  /** How many operations must still begin, even after the load's time. */
  #required: number;
  #hasTimer = false;
  #isStopped = false;

  constructor(scenario: Scenario, seed: number, client: Client, acts: Acts) {
    [this.#load, this.#acts] = [scenario.load!, acts];
    this.#random = createRandom(seed);
    // The requests have their own source, so that their order does not depend on the turns that were given up.
    const draw = drawFrom(Math.floor(this.#random() * 2 ** 32));
    this.clients = new LoadClients(scenario, draw, client, acts);
    this.#free = Array.from({ length: this.#load.clients }, (_, number) => number);
    this.#required = this.#load.minOperations ?? 0;
    this.#turnAt = this.#load.rate === 0 ? Infinity : this.#interval();
  }

  /** True when no new request will begin. */
  get isOver(): boolean {
    return this.#isStopped || this.#isOverAt(this.#acts.timers.now);
  }

  start(): void {
    // The run looks at `isOver` only when something happens.
    this.#acts.timers.set(this.#load.for, () => {});
    this.#takeTurns();
  }

  /** Ends the load before its time. */
  stop(): void {
    this.#isStopped = true;
  }

  #isOverAt(time: TimeMs): boolean {
    return time >= this.#load.for && this.#required <= 0;
  }

  #interval(): TimeMs {
    return (this.#random() * 2_000) / this.#load.rate;
  }

  #takeTurns(): void {
    const { timers } = this.#acts;
    if (this.isOver) return;
    this.#turnAt = Math.max(this.#turnAt, timers.now - lateMs);
    while (this.#free.length > 0 && this.#turnAt <= timers.now) {
      const [number] = this.#free.splice(Math.floor(this.#random() * this.#free.length), 1) as [number];
      this.#turnAt += this.#interval();
      this.#send(number);
    }
    if (this.#free.length === 0 || this.#hasTimer || this.#isOverAt(this.#turnAt)) return;
    this.#hasTimer = true;
    timers.set(this.#turnAt, () => {
      this.#hasTimer = false;
      this.#takeTurns();
    });
  }

  #send(number: number): void {
    const { generator, sent } = this.clients;
    const invocation = generator.next(number);
    this.#required -= 1;
    const returned = (call: CallRecord) => {
      // A silent node would cost a time-out for each operation that is still required.
      if (this.#required > 0 && hasTimedOut(call)) this.#required = 0;
      this.#free.splice(this.#free.findLastIndex((other) => other < number) + 1, 0, number);
      this.#takeTurns();
    };
    this.clients.send(
      invocation,
      { id: sent.length + 1, client: number + 1, ...generator.origin?.() },
      returned,
    );
  }
}
