/** The commands `experiment.*`, for the installed lab and for that of the site. A lab has one experiment at a time. */
import { badInput, LabError } from "../../../contract/errors.ts";
import type { ExperimentResults, ExperimentSource, ExperimentState } from "../../../contract/experiment.ts";
import type { Handlers } from "../../../contract/handlers.ts";
import { type Column, columnsOf, offerOf } from "./columns.ts";
import type { ColumnFile } from "./file.ts";
import type { Planned } from "./plan.ts";
import { type Simulator, Trials } from "./trials.ts";

/** Does the long work, so that the lab goes on meanwhile. */
export interface ExperimentHost {
  plan(from: ExperimentSource): Promise<Planned>;
  simulators(): Simulator[];
  file(column: Column, leftOut: readonly string[]): Promise<ColumnFile>;
  /** Returns the id of a new recording. */
  record(column: Column, leftOut: readonly string[]): Promise<string>;
  hasRecording(session: string): boolean;
  /** Makes the plans and recordings that are under way reject. */
  cancel(): Promise<void>;
  onChange(): void;
}

export const cancelled = (): LabError => new LabError("wrong_state", "The experiment was cancelled.");

export class Experiments {
  readonly #host: ExperimentHost;
  readonly #recordings = new WeakMap<Column, string>();
  #trials: Trials | undefined;
  /** Counts starts and cancellations. Each of them overrules a start that is still planning. */
  #turn = 0;

  constructor(host: ExperimentHost) {
    this.#host = host;
  }

  get state(): { readonly experiment?: ExperimentState } {
    return this.#trials === undefined ? {} : { experiment: this.#trials.state };
  }

  readonly handlers: Pick<Handlers, keyof ExperimentResults> = {
    "experiment.plan": async ({ from }) => offerOf(await this.#host.plan(from)),
    "experiment.start": async ({ from, settings }) => {
      const [host, turn] = [this.#host, ++this.#turn];
      const planned = await host.plan(from);
      if (turn !== this.#turn) throw cancelled();
      const trials = new Trials(planned.plan, columnsOf(planned, settings));
      void this.#trials?.cancel();
      this.#trials = trials;
      void trials.play(host.simulators(), () => host.onChange());
      host.onChange();
      return trials.result;
    },
    "experiment.result": () => this.#started.result,
    "experiment.cancel": () => this.cancel(),
    "experiment.scenario": ({ column }) => this.#host.file(this.#column(column), this.#started.plan.leftOut),
    "experiment.record": async ({ column: index }) => {
      const column = this.#column(index);
      const known = this.#recordings.get(column);
      if (known !== undefined && this.#host.hasRecording(known)) return { session: known };
      const session = await this.#host.record(column, this.#started.plan.leftOut);
      this.#recordings.set(column, session);
      return { session };
    },
  };

  async cancel(): Promise<void> {
    this.#turn += 1;
    await Promise.all([this.#trials?.cancel(), this.#host.cancel()]);
  }

  get #started(): Trials {
    if (this.#trials !== undefined) return this.#trials;
    throw new LabError("wrong_state", "There is no experiment yet: start one first.");
  }

  #column(index: number): Column {
    const { columns } = this.#started;
    if (index < columns.length) return columns[index]!;
    throw badInput(`There is no column ${index}: choose one from 0 to ${columns.length - 1}.`);
  }
}
