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
import type { Generator } from "../../workloads/types.ts";
import type { Acts } from "../run/acts.ts";
import type { CallRecord } from "../run.types.ts";
import type { Scenario } from "../schema.ts";
import type { Client } from "./client.ts";
import { generatorOf } from "./generator.ts";

/** A turn may be taken this late. Timers and answers are never punctual, and a high rate would not be reached. */
const lateMs = 50;

const hasTimedOut = ({ answer }: CallRecord): boolean => answer?.ok === false && answer.code === "timeout";

export class FreeLoad {
  readonly #scenario: Scenario;
  readonly #load: NonNullable<Scenario["load"]>;
  readonly #client: Client;
  readonly #acts: Acts;
  /** Draws the intervals and the clients. */
  readonly #random: Random;
  readonly #generator: Generator;
  /** In the order of their numbers, so that the choice does not depend on the order of their answers. */
  readonly #free: number[];
  #turnAt: TimeMs;
  /** How many operations must still begin, even after the load's time. */
  #required: number;
  #hasTimer = false;
  #isStopped = false;

  constructor(scenario: Scenario, seed: number, client: Client, acts: Acts) {
    [this.#scenario, this.#load, this.#client, this.#acts] = [scenario, scenario.load!, client, acts];
    this.#random = createRandom(seed);
    let written = 0;
    // The requests have their own source, so that their order does not depend on the turns that were given up.
    const draw = drawFrom(Math.floor(this.#random() * 2 ** 32));
    this.#generator = generatorOf(scenario, client, draw, () => String(++written));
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
    const all = this.#scenario.cluster.nodes;
    const nodes = this.#client.locations?.(all) ?? all;
    const invocation = this.#generator.next(number);
    const name = `c${number + 1}`;
    this.#required -= 1;
    const returned = () => {
      // A silent node would cost a time-out for each operation that is still required.
      if (this.#required > 0 && hasTimedOut(this.#acts.calls.lastOf(name))) this.#required = 0;
      const meaning =
        this.#generator.completed && this.#client.decode(this.#acts.calls.lastOf(name), invocation.type);
      if (meaning) this.#generator.completed!(meaning);
      this.#free.splice(this.#free.findLastIndex((other) => other < number) + 1, 0, number);
      this.#takeTurns();
    };
    this.#acts.perform(this.#client.encode(invocation, nodes[number % nodes.length]!), returned, name);
  }
}
