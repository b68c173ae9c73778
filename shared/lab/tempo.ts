/** The pace of a cluster and its load. They belong together, because the usual load depends on the pace. */
import type { LoadTargets, Pace } from "../contract/state.ts";
import { isAble } from "../node/features.ts";
import { Load, loadDetail, type LoadOptions, type LoadSettings, type LoadState } from "./load.ts";
import { type Pacer, usualLoad } from "./pacer.ts";
import type { LabRecorder } from "./types.ts";

export interface TempoOptions extends LoadOptions {
  /** Takes effect with `begin`. */
  readonly pace: Pace;
  /** Operations per second of the load. When absent, the usual load of the pace; when 0, none. */
  readonly opsPerSecond: number | undefined;
  readonly loadTo: LoadTargets | undefined;
  readonly pacer: Pacer;
  readonly recorder: LabRecorder;
  readonly onChange: () => void;
}

export class Tempo {
  readonly #options: TempoOptions;
  readonly #load: Load;
  /** The pace that was asked for; it takes effect as soon as the nodes can follow. */
  #pace: Pace;
  #isClosed = false;

  constructor(options: TempoOptions) {
    this.#options = options;
    this.#pace = options.pace;
    this.#load = new Load(options.opsPerSecond || usualLoad[options.pace], options);
  }

  get pace(): Pace {
    return this.#pace;
  }

  get load(): LoadState {
    return this.#load.state;
  }

  /** Call it when the cluster is ready, because a cluster forms at real speed and without a load. */
  async begin(): Promise<void> {
    if (this.#pace === "slow") await this.#keepPace();
    const { opsPerSecond = usualLoad[this.#pace], loadTo: to = "running" } = this.#options;
    const hasLoad = isAble(this.#options.backend.kind.state.features, "load");
    if (hasLoad && opsPerSecond > 0 && !this.#isClosed) this.setLoad({ running: true, opsPerSecond, to });
  }

  setLoad(settings: LoadSettings): void {
    this.#options.recorder.lab("load", loadDetail(settings));
    this.#load.set(settings);
    this.#options.onChange();
  }

  /** Changes the pace, and the load with it if that is the usual one. Resolves when every node follows the new pace. */
  async setPace(pace: Pace): Promise<void> {
    const isUsual = this.load.opsPerSecond === usualLoad[this.#pace];
    this.#pace = pace;
    if (isUsual) this.setLoad({ ...this.load, opsPerSecond: usualLoad[pace] });
    await this.#keepPace();
  }

  skipRepairs(isSkipped: boolean): Promise<void> {
    return this.#options.pacer.skipRepairs(isSkipped);
  }

  close(): void {
    this.#isClosed = true;
    this.#load.set({ ...this.load, running: false });
  }

  #keepPace(): Promise<void> {
    this.#options.recorder.lab("pace", { pace: this.#pace });
    return this.#options.pacer.set(this.#pace);
  }
}
