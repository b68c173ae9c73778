/**
 * A light load: a few clients that put, get and delete a handful of keys through random nodes, so that there is
 * something to see. A kind with a workload gets the requests of that instead.
 *
 * There are few keys on purpose: they show up again and again, and both sides of a partition soon write the same one.
 * The load is limited: when the cluster does not answer, requests are skipped and not queued. A load that asks all
 * nodes has this limit for each node, or the requests that wait for one paused node would starve the others.
 */
import { LabError } from "../contract/errors.ts";
import type { LoadTargets } from "../contract/state.ts";
import { type Draw, drawOf } from "../draw.ts";
import type { LabEventDetails } from "../events/names.ts";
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
const recordEveryMs = 1_000;

export interface LoadSettings {
  readonly running: boolean;
  readonly opsPerSecond: number;
  /** Absent means "running". */
  readonly to?: LoadTargets;
}

/** The settings as they are shown and recorded: `to` stands only where it has an effect. */
export const loadDetail = ({ running, opsPerSecond, to }: LoadSettings): LabEventDetails["load"] => ({
  running,
  opsPerSecond,
  ...(running && to === "all" && { to }),
});

export interface LoadState extends LoadSettings {
  readonly skipped?: number;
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
  /** The numbers of open requests, by node. */
  readonly #inFlightAt = new Map<string, number>();
  #settings: LoadSettings;
  #skipped = 0;
  #unrecordedSkips = 0;
  #ok = 0;
  #failed = 0;
  #inFlight = 0;
  #due = 0;
  #endBeat: (() => void) | null = null;

  constructor(opsPerSecond: number, options: LoadOptions) {
    this.#settings = { running: false, opsPerSecond };
    this.#options = options;
    const draw = (this.#draw = drawOf(options.random));
    this.#generator = mixGenerator(baskets, draw, () => `${draw.between(1, 9)} ${draw.one(goods)}`);
  }

  get state(): LoadState {
    const skipped = this.#skipped;
    return { ...this.#settings, ok: this.#ok, failed: this.#failed, ...(skipped > 0 && { skipped }) };
  }

  set(settings: LoadSettings): void {
    this.#recordSkips();
    const { running, opsPerSecond } = (this.#settings = loadDetail(settings));
    this.#endBeat?.();
    this.#endBeat = null;
    this.#due = 0;
    if (!running) return;
    const beatMs = Math.max(beatMsMin, 1000 / opsPerSecond);
    let beats = 0;
    this.#endBeat = this.#options.every(beatMs, () => {
      this.#due += (opsPerSecond * beatMs) / 1000;
      for (; this.#due >= 1; this.#due -= 1) void this.#operate();
      if (++beats % Math.ceil(recordEveryMs / beatMs) === 0) this.#recordSkips();
    });
  }

  /** Null when the request must be skipped. It does not go to another node, which would change that node's load. */
  #nextNode(): string | null {
    const { supervisor, workload } = this.#options;
    const asksAll = this.#settings.to === "all";
    const nodes = supervisor.all().flatMap(({ id, status }) => (asksAll || status === "running" ? id : []));
    const targets = workload?.serving?.(nodes) ?? nodes;
    if (targets.length === 0 || (!asksAll && this.#inFlight >= inFlightMax)) return null;
    const id = this.#draw.one(targets);
    return (this.#inFlightAt.get(id) ?? 0) < inFlightMax ? id : null;
  }

  #countInFlight(node: string, change: 1 | -1): void {
    this.#inFlight += change;
    this.#inFlightAt.set(node, (this.#inFlightAt.get(node) ?? 0) + change);
  }

  #skip(): void {
    this.#skipped += 1;
    if (this.#settings.to === "all") this.#unrecordedSkips += 1;
  }

  #recordSkips(): void {
    if (this.#unrecordedSkips > 0)
      this.#options.recorder.lab("load-skipped", { count: this.#unrecordedSkips });
    this.#unrecordedSkips = 0;
  }

  async #operate(): Promise<void> {
    const { workload, hand } = this.#options;
    if (hand?.isOn === true) return;
    const id = this.#nextNode();
    if (id === null) return this.#skip();
    this.#countInFlight(id, 1);
    try {
      const isOk = await (workload?.operate(id) ?? this.#useKey(id));
      if (isOk === true) this.#ok += 1;
      else if (isOk === false) this.#failed += 1;
      else this.#skip();
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      this.#failed += 1;
    } finally {
      this.#countInFlight(id, -1);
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
