/** The conditions of a running cluster: its pace, its load and its capacity. The usual load depends on the pace. */
import { LabError } from "../contract/errors.ts";
import type { LoadTargets, Pace } from "../contract/state.ts";
import { isAble } from "../node/features.ts";
import type { Capacity } from "../node/request-queue.ts";
import { Load, loadEvent, type LoadOptions, type LoadSettings, type LoadState } from "./load.ts";
import { type Pacer, usualLoad } from "./pacer.ts";
import type { LabRecorder } from "./types.ts";

export interface TempoOptions extends Omit<LoadOptions, "isSlow"> {
  /** Takes effect with `begin`. */
  readonly pace: Pace;
  /** Operations per second of the load; 0 for none. */
  readonly opsPerSecond: number;
  readonly loadTo: LoadTargets | undefined;
  readonly pacer: Pacer;
  /** Gives it to the nodes, also to those that start later. Resolves when the running ones have it. */
  readonly limit: (capacity: Capacity | null) => Promise<void>;
  readonly recorder: LabRecorder;
  /** Why no load may start now, and what to do; undefined when it may. */
  readonly loadObstacle?: () => string | undefined;
  readonly onChange: () => void;
}

export class Tempo {
  readonly #options: TempoOptions;
  readonly #load: Load;
  /** The pace that was asked for; it takes effect as soon as the nodes can follow. */
  #pace: Pace;
  #capacity: Capacity | null = null;
  #isClosed = false;

  constructor(options: TempoOptions) {
    this.#options = options;
    this.#pace = options.pace;
    this.#load = new Load(options.opsPerSecond || usualLoad[options.pace], {
      ...options,
      isSlow: () => this.#pace === "slow",
    });
  }

  get pace(): Pace {
    return this.#pace;
  }

  get load(): LoadState {
    return this.#load.state;
  }

  get isLoadIdle(): boolean {
    return this.#load.isIdle;
  }

  get capacity(): Capacity | null {
    return this.#capacity;
  }

  setCapacity(capacity: Capacity | null): Promise<void> {
    this.#capacity = capacity;
    this.#options.recorder.lab("capacity", { ...capacity });
    this.#options.onChange();
    return this.#options.limit(capacity);
  }

  /** Call it when the cluster is ready, because a cluster forms at real speed and without a load. */
  async begin(): Promise<void> {
    if (this.#pace === "slow") await this.#keepPace();
    const { opsPerSecond, loadTo: to = "running" } = this.#options;
    const hasLoad = isAble(this.#options.backend.kind.state.features, "load");
    const mayStart = !this.#isClosed && this.#options.loadObstacle?.() === undefined;
    if (hasLoad && opsPerSecond > 0 && mayStart) this.setLoad({ running: true, opsPerSecond, to });
  }

  /** `cause` is recorded with the change. Throws LabError when no load may start. */
  setLoad(settings: LoadSettings, cause: { readonly diskFree?: number } = {}): void {
    const obstacle = settings.running && !this.load.running ? this.#options.loadObstacle?.() : undefined;
    if (obstacle !== undefined) throw new LabError("refused", `The load cannot start. ${obstacle}`);
    this.#options.recorder.lab("load", { ...loadEvent(settings), ...cause });
    this.#load.set(settings);
    this.#options.onChange();
  }

  /** Changes the pace, and the load with it if that is the usual one. Resolves when every node follows the new pace. */
  async setPace(pace: Pace, origin: { readonly restored?: true } = {}): Promise<void> {
    const isUsual = this.load.opsPerSecond === usualLoad[this.#pace];
    this.#pace = pace;
    if (isUsual) this.setLoad({ ...this.load, opsPerSecond: usualLoad[pace] });
    await this.#keepPace(origin);
  }

  skipRepairs(isSkipped: boolean): Promise<void> {
    return this.#options.pacer.skipRepairs(isSkipped);
  }

  close(): void {
    this.#isClosed = true;
    this.#load.close();
  }

  #keepPace(origin: { readonly restored?: true } = {}): Promise<void> {
    this.#options.recorder.lab("pace", { pace: this.#pace, ...origin });
    return this.#options.pacer.set(this.#pace);
  }
}
