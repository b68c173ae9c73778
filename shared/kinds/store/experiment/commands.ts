/** The commands `experiment.*`, for the installed lab and for that of the site. A lab has one experiment at a time. */
import { badInput, LabError } from "../../../contract/errors.ts";
import type {
  ExperimentResults,
  ExperimentSource,
  ExperimentState,
  RealRunState,
} from "../../../contract/experiment.ts";
import { messageOf } from "../../../text/phrases.ts";
import type { RunFigures } from "../../../trace/outline/run-figures.ts";
import type { Handlers } from "../../../contract/handlers.ts";
import { type Column, columnsOf, offerOf } from "./columns.ts";
import type { ColumnFile } from "./file.ts";
import type { Planned } from "./plan.ts";
import { type Simulator, Trials } from "./trials.ts";

interface Measuring {
  readonly figures: Promise<RunFigures>;
  /** Makes `figures` reject, when the processes have ended. */
  cancel(): void;
}

/** Does the long work, so that the lab goes on meanwhile. */
export interface ExperimentHost {
  /** `isMeasured`: with the measurements of the recording itself. */
  plan(from: ExperimentSource, isMeasured: boolean): Promise<Planned>;
  /** Plays a column on real processes. Absent where there are none. */
  measure?(column: Column, onShare: (share: number) => void): Measuring;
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
  #realRun: { state: RealRunState; readonly end: () => Promise<void> } | undefined;

  constructor(host: ExperimentHost) {
    this.#host = host;
  }

  get state(): { readonly experiment?: ExperimentState } {
    if (this.#trials === undefined) return {};
    return { experiment: { ...this.#trials.state, ...(this.#realRun && { real: this.#realRun.state }) } };
  }

  readonly handlers: Pick<Handlers, keyof ExperimentResults> = {
    "experiment.plan": async ({ from }) => offerOf(await this.#host.plan(from, false)),
    "experiment.start": async ({ from, settings }) => {
      const [host, turn] = [this.#host, ++this.#turn];
      const planned = await host.plan(from, true);
      const trials = new Trials(planned, columnsOf(planned, settings));
      if (turn === this.#turn) await this.#realRun?.end();
      if (turn !== this.#turn) throw cancelled();
      this.#realRun = undefined;
      void this.#trials?.cancel();
      this.#trials = trials;
      void trials.play(host.simulators(), () => host.onChange());
      host.onChange();
      return trials.result;
    },
    "experiment.result": () => this.#started.result,
    "experiment.cancel": () => this.cancel(),
    "experiment.run": ({ column }) => this.#runOnProcesses(column),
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
    await Promise.all([this.#trials?.cancel(), this.#host.cancel(), this.#realRun?.end()]);
  }

  #runOnProcesses(index: number): void {
    const [host, trials, column] = [this.#host, this.#started, this.#column(index)];
    if (host.measure === undefined)
      throw new LabError(
        "refused",
        "A web page cannot start processes: install Lightcone to run a column on them.",
      );
    // Either would take CPU time from the nodes, and so distort their latencies.
    if (trials.state.status === "running" || this.#realRun?.state.status === "running")
      throw new LabError("wrong_state", "The experiment is still running: wait for its end, or cancel it.");
    let isCancelled = false;
    const change = (changes: Partial<RealRunState>): void => {
      run.state = { ...run.state, ...changes };
      host.onChange();
    };
    const measuring = host.measure(column, (share) => change({ share }));
    const over = measuring.figures
      .then((figures) => {
        trials.realRuns.set(column, figures);
        return change({ status: "over", share: 1 });
      })
      .catch((error: unknown) =>
        change(isCancelled ? { status: "cancelled" } : { status: "failed", error: messageOf(error) }),
      );
    const end = (): Promise<void> => {
      isCancelled = true;
      measuring.cancel();
      return over;
    };
    const state: RealRunState = { column: index, status: "running", share: 0, error: null };
    const run = (this.#realRun = { state, end });
    host.onChange();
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
