/**
 * A light load: a few clients that put, get and delete a handful of keys through random nodes, so that there is
 * something to see. A kind with a workload gets the requests of that instead.
 *
 * There are few keys on purpose: they show up again and again, and both sides of a partition soon write the same one.
 * The load is limited: when the cluster does not answer, requests are skipped and not queued. A load that asks all
 * nodes has this limit for each node, or the requests that wait for one paused node would starve the others.
 *
 * With a configured client the load is open: requests keep their rate, up to a much larger limit that only protects the lab.
 */
import { LabError } from "../contract/errors.ts";
import type { LoadTargets } from "../contract/state.ts";
import { type Draw, drawOf } from "../draw.ts";
import type { LabEventDetails } from "../events/names.ts";
import { type ClientSettings, inSlowMotion } from "../overload/client-settings.ts";
import { type Mix, mixGenerator } from "../workloads/mix.ts";
import type { Generator } from "../workloads/types.ts";
import { LoadClient, type LoadClientOptions } from "./load-client.ts";
import { inFlightMax, openRequestsMax } from "./load-limits.ts";
import { MergedKeys } from "./merged-keys.ts";
import { sendRequest } from "./requests.ts";
import type { LabWorkload } from "./types.ts";

const baskets: Mix = {
  mix: { put: 4, get: 5, delete: 1 },
  prefixes: ["cart:", "profile:", "score:", "lamp:"],
  keys: ["ada", "alan", "barbara", "edsger", "grace"],
};
const goods = ["tea", "bread", "apples", "rice", "lemons", "honey", "coffee", "pears"];
/** After the lab itself has stood still, it makes up for at most this much time. It skips the other requests. */
const catchUpMsMax = 1_000;
/** Shortest interval of the timer. At a high rate, several operations are sent each time. */
const beatMsMin = 10;
const recordEveryMs = 1_000;

export interface LoadSettings {
  readonly running: boolean;
  readonly opsPerSecond: number;
  /** Absent means "running". */
  readonly to?: LoadTargets;
  /** Absent for the simple client. */
  readonly client?: ClientSettings | undefined;
}

/** The settings as they are shown: `to` stands only where it has an effect. */
export const loadDetail = ({ running, opsPerSecond, to, client }: LoadSettings): LoadSettings => ({
  running,
  opsPerSecond,
  ...(running && to === "all" && { to }),
  ...(client && { client }),
});

export const loadEvent = ({ running, opsPerSecond, to, client }: LoadSettings): LabEventDetails["load"] => ({
  running,
  opsPerSecond,
  ...(running && to === "all" && { to }),
  ...(client && { clientSettings: { ...client } }),
});

export interface LoadState extends LoadSettings {
  readonly skipped?: number;
  readonly ok: number;
  readonly failed: number;
}

export interface LoadOptions extends LoadClientOptions {
  readonly workload?: LabWorkload | undefined;
  /** The load rests while messages are delivered by hand. */
  readonly hand?: { readonly isOn: boolean } | null;
  readonly isSlow: () => boolean;
}

export class Load {
  readonly #options: LoadOptions;
  readonly #draw: Draw;
  readonly #merged = new MergedKeys();
  #generator: Generator;
  #client: LoadClient | undefined;
  /** The numbers of open requests, by node. */
  readonly #inFlightAt = new Map<string, number>();
  #settings: LoadSettings;
  #skipped = 0;
  #unrecordedSkips = 0;
  #ok = 0;
  #failed = 0;
  #inFlight = 0;
  /** The number in the latest value, as in "37 pears". It only grows, so no value repeats and hides a lost write. */
  #amount = 0;
  #due = 0;
  #endBeat: (() => void) | null = null;

  constructor(opsPerSecond: number, options: LoadOptions) {
    this.#settings = { running: false, opsPerSecond };
    this.#options = options;
    this.#draw = drawOf(options.random);
    this.#generator = this.#newGenerator();
  }

  get state(): LoadState {
    const skipped = this.#skipped;
    return { ...this.#settings, ok: this.#ok, failed: this.#failed, ...(skipped > 0 && { skipped }) };
  }

  /** True when none of its requests is open. */
  get isIdle(): boolean {
    return this.#inFlight === 0;
  }

  set(settings: LoadSettings): void {
    this.#recordSkips();
    const { running, opsPerSecond, client } = (this.#settings = loadDetail(settings));
    this.#generator = this.#newGenerator();
    this.#endBeat?.();
    this.#endBeat = null;
    this.#due = 0;
    if (!running) return;
    const beatMs = Math.max(beatMsMin, 1000 / opsPerSecond);
    let beats = 0;
    // Timers of a busy lab are late, which must not lower the rate of an open load.
    const sinceLastBeat = client === undefined ? () => beatMs : this.#stopwatch();
    this.#endBeat = this.#options.every(beatMs, () => {
      this.#due += (opsPerSecond * sinceLastBeat()) / 1000;
      const missed = Math.max(0, Math.floor(this.#due - (opsPerSecond * (beatMs + catchUpMsMax)) / 1000));
      this.#due -= missed;
      if (this.#options.hand?.isOn !== true) this.#skip(missed);
      for (; this.#due >= 1; this.#due -= 1) void this.#operate();
      if (++beats % Math.ceil(recordEveryMs / beatMs) === 0) this.#recordSkips();
    });
  }

  close(): void {
    this.set({ ...this.#settings, running: false });
    this.#client?.close();
  }

  #newGenerator(): Generator {
    const draw = this.#draw;
    const mix = { ...baskets, client: this.#settings.client };
    return mixGenerator(mix, draw, () => `${(this.#amount += draw.between(1, 9))} ${draw.one(goods)}`);
  }

  /** The result returns the time since its last call. */
  #stopwatch(): () => number {
    const { backend } = this.#options;
    let last = backend.now!();
    return () => {
      const before = last;
      last = backend.now!();
      return last - before;
    };
  }

  #targets(): readonly string[] {
    const { supervisor, workload, hand } = this.#options;
    if (hand?.isOn === true) return [];
    const asksAll = this.#settings.to === "all";
    const nodes = supervisor.all().flatMap(({ id, status }) => (asksAll || status === "running" ? id : []));
    return workload?.serving?.(nodes) ?? nodes;
  }

  /** Null when the request must be skipped. It does not go to another node, which would change that node's load. */
  #nextNode(): string | null {
    const [{ to, client }, targets] = [this.#settings, this.#targets()];
    if (targets.length === 0) return null;
    if (client !== undefined) return this.#inFlight < openRequestsMax ? this.#draw.one(targets) : null;
    if (to !== "all" && this.#inFlight >= inFlightMax) return null;
    const id = this.#draw.one(targets);
    return (this.#inFlightAt.get(id) ?? 0) < inFlightMax ? id : null;
  }

  #countInFlight(node: string, change: 1 | -1): void {
    this.#inFlight += change;
    this.#inFlightAt.set(node, (this.#inFlightAt.get(node) ?? 0) + change);
  }

  #skip(count = 1): void {
    this.#skipped += count;
    if (this.#settings.to === "all" || this.#settings.client !== undefined) this.#unrecordedSkips += count;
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

  async #useKey(node: string): Promise<boolean> {
    const { f, key, value } = this.#generator.next(0);
    const op = f === "write" ? "put" : f === "read" ? "get" : "delete";
    const written = typeof value === "string" && { value };
    const { client } = this.#settings;
    if (client !== undefined) {
      this.#client ??= new LoadClient(this.#options, () => this.#targets(), this.#merged);
      const policy = this.#options.isSlow() ? inSlowMotion(client) : client;
      return this.#client.request(policy, { node, op, key: String(key), ...written });
    }
    await this.#merged.send({ op, key: String(key), isLoad: true, ...written }, (request) =>
      sendRequest(this.#options, node, request),
    );
    return true;
  }
}

/** Requests a second with which the lab starts a program or real servers. One can be followed before the next begins. */
export const calmRate = 1;
