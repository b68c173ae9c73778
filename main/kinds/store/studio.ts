/** The measurement of one node against several that a lab runs beside its cluster, one at a time. */
import { LabError } from "../../../shared/contract/errors.ts";
import type { SpeedPlan, SpeedState } from "../../../shared/contract/speed.ts";
import type { StudioTools } from "../../lab/studio.ts";
import { measureSpeed } from "./speed/measure.ts";
import type { Handlers } from "../../../shared/contract/handlers.ts";

export class Speeds {
  state: SpeedState | null = null;
  readonly #tools: StudioTools;
  readonly #workerEntry: string;
  #cancel = new AbortController();
  #ended: Promise<unknown> = Promise.resolve();

  constructor(tools: StudioTools, workerEntry: string) {
    this.#tools = tools;
    this.#workerEntry = workerEntry;
  }

  get handlers(): Pick<Handlers, "speed.start" | "speed.cancel"> {
    return { "speed.start": (plan) => this.#start(plan), "speed.cancel": () => this.cancel() };
  }

  #start(plan: SpeedPlan): void {
    if (this.state?.status === "running")
      throw new LabError("wrong_state", "A measurement is running: wait for it, or cancel it.");
    this.#cancel = new AbortController();
    this.#ended = measureSpeed(this.#workerEntry, plan, this.#cancel.signal, (state) => {
      this.state = state;
      this.#tools.onChange();
    });
  }

  /** Resolves when its processes have ended. */
  async cancel(): Promise<void> {
    this.#cancel.abort();
    await this.#ended;
  }
}
