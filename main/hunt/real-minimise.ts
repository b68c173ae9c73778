/**
 * Minimises a failure on real processes: plays the cuts of the search (shared/scenario/smaller), and then measures how
 * often the smallest one fails.
 *
 * The runs that chose a reduction have failed by definition, so the rate is measured with new ones. The search leaves them
 * their share of the budget and of the time.
 */
import { clientOf } from "../../shared/kinds/dialects.ts";
import type { RunVerdict } from "../../shared/scenario/run.types.ts";
import type { Scenario } from "../../shared/scenario/schema.ts";
import { type Seen, seenIn } from "../../shared/scenario/smaller/operations.ts";
import { type Reduction, Reducible } from "../../shared/scenario/smaller/reduction.ts";
import { type Sighting, smallerCuts } from "../../shared/scenario/smaller/search.ts";
import { showsFailure } from "../../shared/scenario/verdict-events.ts";
import type { RealRunResult } from "../scenario/real-run.ts";
import { firstSentenceMasked } from "./groups.ts";
import type { FoundFailure, RealSigns, SmallestPlan } from "./ledger-file.ts";

export type Played = Pick<RealRunResult, "verdict" | "record" | "ms">;

/** "other": an expectation was violated, but not this one, or not its check. */
export type TrialOutcome = "same" | "other" | "holds" | "unknown";

export interface Trial {
  readonly phase: "search" | "measure";
  /** Counts from 1 in each phase. The search may end before `of`. */
  readonly number: number;
  readonly of: number;
  readonly cut: Reduction;
}

export interface RealMinimiseOptions<Result extends Played> {
  readonly scenario: Scenario;
  readonly failure: FoundFailure & { readonly real: RealSigns };
  /** The load of the failed run. After --resume it is unknown until a run fails again. */
  readonly load?: readonly Seen[] | undefined;
  /** How far an earlier process has come. */
  readonly earlier?: SmallestPlan | undefined;
  readonly budget: number;
  readonly jobs: number;
  /** The milliseconds that are left for this failure. No run begins after them. */
  timeLeftMs(): number;
  /** Null when the hunt has ended, before or during the run. */
  play(scenario: Scenario): Promise<Result | null>;
  onTrial(trial: Trial, outcome: TrialOutcome, ms: number): void;
}

export interface RealMinimised<Result> {
  readonly plan: Omit<SmallestPlan, "hasRun">;
  readonly scenario: Scenario;
  readonly faultsBefore: number;
  /** A run of the smallest reduction that has failed. */
  readonly run: Result | null;
}

const measuredMax = 5;

type Rate = Pick<SmallestPlan, "runs" | "failed" | "failedOtherwise" | "unjudged">;
const unmeasured: Rate = { runs: 0, failed: 0, failedOtherwise: 0, unjudged: 0 };

const counted = ({ runs, failed, failedOtherwise, unjudged }: Rate, outcome: TrialOutcome): Rate => ({
  runs: runs + 1,
  failed: failed + Number(outcome === "same"),
  failedOtherwise: failedOtherwise + Number(outcome === "other"),
  unjudged: unjudged + Number(outcome === "unknown"),
});

/** The kind of anomaly, where the checker names one. Its sentence differs with the nodes and numbers of a run. */
function wayOf({ refuted, found }: RunVerdict["results"][number]): string {
  const anomaly = refuted?.counterExample?.anomaly;
  return anomaly ? `${anomaly.kind} ${anomaly.name ?? ""}`.trim() : firstSentenceMasked(found);
}

const ruleOf = ({ refuted }: RunVerdict["results"][number]): string | undefined =>
  refuted?.counterExample?.check ?? refuted?.checker;

/** The load of a violated run that began at `offsetMs`, if a part of it can be replayed. */
export function loadOf(
  { load, cluster, expect }: Scenario,
  { verdict, record }: Played,
  offsetMs = 0,
): Seen[] | undefined {
  const cited = verdict.results.find((each) => each.verdict === "violated")?.refuted?.counterExample
    ?.operations;
  // A correct program may fail the few operations that are left, and so miss a demand for successes.
  const countsSuccesses = expect.some(
    (each) =>
      "workload" in each && (each.workload.availability !== undefined || each.workload.maelstromRules),
  );
  if (cited === undefined || countsSuccesses) return undefined;
  return (load?.workload ?? clientOf(cluster).own) ? seenIn(record, cited, offsetMs) : undefined;
}

/** What minimising must know of a violated run. */
export function signsOf({ load }: Scenario, { verdict, record, ms }: Played): RealSigns | undefined {
  const result = verdict.results.find((each) => each.verdict === "violated");
  if (result === undefined) return undefined;
  const ids = new Set(result.proof);
  const loadMs = load?.for ?? 0;
  // The final reads come after any load, so they tell nothing about when the failure happened.
  const times = record.events
    .filter(({ id }) => ids.has(id))
    .map(({ at }) => Math.max(0, Math.round(at - (record.span?.from ?? 0))))
    .filter((at) => at <= loadMs);
  const during = times.length > 0 ? { from: Math.min(...times), to: Math.max(...times) } : null;
  const proof = showsFailure(result) ? (during ?? { from: 0, to: loadMs }) : null;
  return {
    way: wayOf(result),
    rule: ruleOf(result),
    proof,
    operations: record.calls.length,
    ms: Math.round(ms),
  };
}

export const minimiseReal = <Result extends Played>(
  options: RealMinimiseOptions<Result>,
): Promise<RealMinimised<Result>> => new RealMinimiser(options).run();

class RealMinimiser<Result extends Played> {
  readonly #options: RealMinimiseOptions<Result>;
  readonly #reducible: Reducible;
  /** Number of runs that measure the rate. */
  readonly #measuring: number;
  #best: Reduction;
  #run: Result | null = null;
  #tried: number;
  /** The new runs of the smallest reduction so far. */
  #rate: Rate;

  constructor(options: RealMinimiseOptions<Result>) {
    const { scenario, failure, earlier, budget } = options;
    // A shorter load may violate the others, also after the bug is mended.
    const expect = failure.expectation === null ? scenario.expect : [scenario.expect[failure.expectation]!];
    this.#options = options;
    this.#reducible = new Reducible({ ...scenario, expect }, failure.seed);
    this.#measuring = Math.min(measuredMax, Math.ceil(budget / 2));
    this.#best = earlier?.cut ?? this.#reducible.whole;
    this.#tried = earlier?.tried ?? 0;
    const { runs, failed, failedOtherwise, unjudged } = earlier ?? unmeasured;
    this.#rate = { runs, failed, failedOtherwise, unjudged };
  }

  async run(): Promise<RealMinimised<Result>> {
    const searchEnd = await this.#search();
    await this.#measure();
    return {
      plan: {
        cut: { ...this.#best, faults: [...this.#best.faults] },
        loadMs: [this.#reducible.whole.to, this.#best.to - this.#best.from],
        tried: this.#tried,
        searchEnd,
        ...this.#rate,
        isCutShort: this.#rate.runs < this.#measuring,
      },
      scenario: this.#reducible.scenarioOf(this.#best),
      faultsBefore: this.#reducible.faults.length,
      run: this.#run,
    };
  }

  async #search(): Promise<SmallestPlan["searchEnd"]> {
    const { scenario, failure, earlier, budget, jobs, load } = this.#options;
    if (earlier?.searchEnd === "done") return "done";
    // Where a failure is expected and missing, every smaller plan would lack it too.
    const expected = scenario.expect[failure.expectation ?? -1];
    if (expected !== undefined && "check" in expected && expected.check.is === "invalid") return "done";
    const [of, halfMs] = [budget - this.#measuring, this.#options.timeLeftMs() / 2];
    const search = smallerCuts(this.#reducible, this.#best, { proof: failure.real.proof, load });
    let runMs = failure.real.ms;
    for (let next = search.next(); !next.done;) {
      if (this.#tried >= of) return "budget";
      const measuringMs = Math.min(halfMs, Math.ceil(this.#measuring / jobs) * runMs);
      if (this.#options.timeLeftMs() < measuringMs + runMs) return "time";
      const cut = next.value;
      const played = await this.#play({ phase: "search", number: this.#tried + 1, of, cut });
      if (played === null) return "stopped";
      this.#tried += 1;
      const { outcome, result } = played;
      if (outcome === "same")
        [this.#best, this.#run, this.#rate, runMs] = [cut, result, unmeasured, result.ms];
      next = search.next(outcome === "same" ? this.#sightingIn(result, cut) : null);
    }
    return "done";
  }

  #sightingIn(result: Result, cut: Reduction): Sighting {
    const scenario = this.#reducible.scenarioOf(cut);
    const { proof } = signsOf(scenario, result)!;
    return {
      proof: proof && { from: proof.from + cut.from, to: proof.to + cut.from },
      load: loadOf(scenario, result, cut.from),
    };
  }

  async #measure(): Promise<void> {
    const of = this.#measuring;
    let begun = this.#rate.runs;
    const work = async () => {
      while (begun < of && this.#options.timeLeftMs() > 0) {
        const played = await this.#play({ phase: "measure", number: ++begun, of, cut: this.#best });
        if (played === null) return;
        this.#rate = counted(this.#rate, played.outcome);
        if (played.outcome === "same") this.#run ??= played.result;
      }
    };
    await allEnded(Array.from({ length: this.#options.jobs }, work));
  }

  async #play(trial: Trial): Promise<{ outcome: TrialOutcome; result: Result } | null> {
    const result = await this.#options.play(this.#reducible.scenarioOf(trial.cut));
    if (result === null) return null;
    const { words, real } = this.#options.failure;
    const { verdict, results } = result.verdict;
    const isSame = results.some(
      (each) =>
        each.verdict === "violated" &&
        each.words === words &&
        (real.rule === undefined ? wayOf(each) === real.way : ruleOf(each) === real.rule),
    );
    const outcome = verdict !== "violated" ? verdict : isSame ? "same" : "other";
    this.#options.onTrial(trial, outcome, result.ms);
    return { outcome, result };
  }
}

/** All runs must have ended their processes before an error is passed on. */
export async function allEnded(works: readonly Promise<void>[]): Promise<void> {
  for (const end of await Promise.allSettled(works)) if (end.status === "rejected") throw end.reason;
}
