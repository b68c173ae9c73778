/**
 * A light load: a few clients that put, get and delete a handful of keys through any running node, so that there is
 * something to see. A kind with a workload gets the requests of that instead.
 *
 * There are few keys on purpose: they show up again and again, and both sides of a partition soon write the same one.
 * The load is limited: when the cluster does not answer, requests are skipped and not queued.
 */
import { LabError } from "../contract/errors.ts";
import { type Draw, drawOf } from "../draw.ts";
import { type Mix, mixGenerator } from "../workloads/mix.ts";
import type { Generator } from "../workloads/types.ts";
import { type Sender, sendRequest } from "./requests.ts";
import type { LabWorkload } from "./types.ts";

const baskets: Mix = {
  mix: { put: 4, get: 5, delete: 1 },
  prefixes: ["cart:", "profile:", "score:", "lamp:"],
  keys: ["ada", "alan", "barbara", "edsger", "grace"],
};
const goods = ["tea", "bread", "apples", "rice", "lemons", "honey", "coffee", "pears"];
export const inFlightMax = 32;
/** Shortest interval of the timer. At a high rate, several operations are sent each time. */
const beatMsMin = 10;

export interface LoadState {
  readonly running: boolean;
  readonly opsPerSecond: number;
  readonly ok: number;
  readonly failed: number;
}

export interface LoadOptions extends Sender {
  readonly workload?: LabWorkload | undefined;
  /** The load rests while messages are delivered by hand. */
  readonly hand?: { readonly isOn: boolean } | null;
  /** Returns random numbers in [0, 1). */
  readonly random: () => number;
  /** Calls `beat` at this interval, until the returned function is called. */
  readonly every: (ms: number, beat: () => void) => () => void;
}

export class Load {
  readonly #options: LoadOptions;
  readonly #draw: Draw;
  readonly #generator: Generator;
  #running = false;
  #opsPerSecond: number;
  #ok = 0;
  #failed = 0;
  #inFlight = 0;
  #due = 0;
  #endBeat: (() => void) | null = null;

  constructor(opsPerSecond: number, options: LoadOptions) {
    this.#opsPerSecond = opsPerSecond;
    this.#options = options;
    const draw = (this.#draw = drawOf(options.random));
    this.#generator = mixGenerator(baskets, draw, () => `${draw.between(1, 9)} ${draw.one(goods)}`);
  }

  get state(): LoadState {
    return { running: this.#running, opsPerSecond: this.#opsPerSecond, ok: this.#ok, failed: this.#failed };
  }

  set(running: boolean, opsPerSecond = this.#opsPerSecond): void {
    this.#running = running;
    this.#opsPerSecond = opsPerSecond;
    this.#endBeat?.();
    this.#endBeat = null;
    this.#due = 0;
    if (!running) return;
    const beatMs = Math.max(beatMsMin, 1000 / opsPerSecond);
    this.#endBeat = this.#options.every(beatMs, () => {
      this.#due += (opsPerSecond * beatMs) / 1000;
      for (; this.#due >= 1; this.#due -= 1) void this.#operate();
    });
  }

  async #operate(): Promise<void> {
    const { supervisor, workload, hand } = this.#options;
    const targets = supervisor.all().filter(({ status }) => status === "running");
    if (targets.length === 0 || this.#inFlight >= inFlightMax || hand?.isOn === true) return;
    this.#inFlight += 1;
    try {
      const { id } = this.#draw.one(targets);
      const isOk = await (workload?.operate(id) ?? this.#useKey(id));
      if (isOk === true) this.#ok += 1;
      else if (isOk === false) this.#failed += 1;
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      this.#failed += 1;
    } finally {
      this.#inFlight -= 1;
    }
  }

  async #useKey(node: string): Promise<true> {
    const { f, key, value } = this.#generator.next(0);
    const op = f === "write" ? "put" : f === "read" ? "get" : "delete";
    const written = typeof value === "string" && { value };
    await sendRequest(this.#options, node, { op, key: String(key), isLoad: true, ...written });
    return true;
  }
}

/** Requests a second with which the lab starts a program or real servers. One can be followed before the next begins. */
export const calmRate = 1;
