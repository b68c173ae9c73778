/** The runs of one experiment. Every column gets its first seed before any gets its second, so a table can be shown early. */
import {
  type Experiment,
  experimentLimits,
  type ExperimentPlan,
  type ExperimentState,
  type SeedFigures,
} from "../../../contract/experiment.ts";
import type { Scenario } from "../../../scenario/schema.ts";
import { messageOf } from "../../../text/phrases.ts";
import { withoutAbsent } from "../../../fields.ts";
import type { RunFigures } from "../../../trace/outline/run-figures.ts";
import type { Column } from "./columns.ts";
import { hotKeyNotes } from "./hot-key.ts";
import type { Planned } from "./plan.ts";

/** Simulates one run at a time: in a thread, or in slices. */
export interface Simulator {
  figures(scenario: Scenario, seed: number, onShare: (share: number) => void): Promise<SeedFigures>;
  /** Makes what is under way reject. */
  close(): Promise<void>;
}

interface Trial {
  readonly column: Column;
  readonly seed: number;
  share: number;
  figures?: SeedFigures;
}

/** A run of Raft takes longest. If it began last, the other threads would wait for it. */
const cost = ({ column }: Trial): number =>
  Number(column.scenario.cluster.replication?.consistency === "strong");

export class Trials {
  readonly plan: ExperimentPlan;
  readonly columns: readonly Column[];
  /** The latest run of a column on real processes. */
  readonly realRuns = new Map<Column, RunFigures>();
  readonly #measured: Planned["measured"];
  readonly #trials: readonly Trial[];
  #simulators: readonly Simulator[] = [];
  #outcome: Pick<ExperimentState, "status" | "error"> = { status: "running", error: null };

  constructor(
    { plan, measured }: Pick<Planned, "plan" | "measured">,
    columns: readonly Column[],
    seeds: number = experimentLimits.seeds,
  ) {
    this.plan = {
      ...plan,
      leftOut: [...hotKeyNotes(columns.map(({ scenario }) => scenario)), ...plan.leftOut],
    };
    this.#measured = measured;
    this.columns = columns;
    this.#trials = Array.from({ length: seeds }, (_, index) =>
      columns.map((column) => ({ column, seed: index + 1, share: 0 })),
    ).flat();
  }

  get state(): ExperimentState {
    const trials = this.#trials;
    return {
      ...this.#outcome,
      done: trials.filter(({ figures }) => figures !== undefined).length,
      of: trials.length,
      share: trials.reduce((sum, { share }) => sum + share, 0) / trials.length,
    };
  }

  get result(): Experiment {
    const columns = this.columns.map((column) => ({
      change: column.change,
      label: column.label,
      runs: this.#trials.flatMap((trial) => (trial.column === column ? (trial.figures ?? []) : [])),
      ...withoutAbsent({ isRedrawn: column.isRedrawn, real: this.realRuns.get(column) }),
    }));
    const seeds = this.#trials.length / columns.length;
    return { ...this.plan, seeds, columns, ...withoutAbsent({ measured: this.#measured }) };
  }

  /** It closes the simulators, and never rejects: a failure is in the state. */
  async play(simulators: readonly Simulator[], onChange: () => void): Promise<void> {
    this.#simulators = simulators;
    const waiting = this.#trials.toSorted(
      (a, b) => a.seed - b.seed || (simulators.length > 1 ? cost(b) - cost(a) : 0),
    );
    await Promise.all(
      simulators.map(async (simulator) => {
        while (waiting.length > 0 && this.#outcome.status === "running")
          await this.#try(waiting.shift()!, simulator, onChange);
      }),
    );
    await this.#end("over");
    onChange();
  }

  cancel(): Promise<void> {
    return this.#end("cancelled");
  }

  async #try(trial: Trial, simulator: Simulator, onChange: () => void): Promise<void> {
    const { column, seed } = trial;
    const onShare = (share: number): void => {
      trial.share = share;
      onChange();
    };
    try {
      trial.figures = await simulator.figures(column.scenario, seed, onShare);
      onShare(1);
    } catch (error) {
      await this.#end(
        "failed",
        `The run with ${column.label} and seed ${seed} ended early. ${messageOf(error)}`,
      );
    }
  }

  async #end(status: ExperimentState["status"], error: string | null = null): Promise<void> {
    if (this.#outcome.status === "running") this.#outcome = { status, error };
    await Promise.all(this.#simulators.map((simulator) => simulator.close()));
  }
}
