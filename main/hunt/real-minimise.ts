/**
 * Minimises a failure on real processes: plays the cuts of the search (shared/scenario/smaller), and then measures how
 * often the smallest one fails. If it does not always, steadier and larger ones are measured too.
 *
 * The runs that chose a reduction have failed by definition, so the rate is measured with new ones. The search leaves them
 * their share of the budget and of the time.
 */
import { onlyExpectation } from "../../shared/scenario/workload/defaults.ts";
import type { Mutable } from "../../shared/mutable.ts";
import type { Scenario } from "../../shared/scenario/schema.ts";
import { type Contender, leaderOf, nextOf, rivalsOf } from "../../shared/scenario/smaller/contest.ts";
import { fewOperations, type Seen } from "../../shared/scenario/smaller/operations.ts";
import { distance, type Reduction, Reducible } from "../../shared/scenario/smaller/reduction.ts";
import { type Sighting, smallerCuts } from "../../shared/scenario/smaller/search.ts";
import { delayFor, type Searched } from "../../shared/scenario/smaller/steady.ts";
import type { SmallestPlan } from "./ledger-file.ts";
import type { FoundFailure, RealSigns, UnjudgedReason } from "../scenario/failure/schema.ts";
import { whyUnjudged, withReasons } from "../scenario/failure/unjudged.ts";
import { loadOf, type Played, ruleOf, signsOf, wayOrSentence } from "../scenario/failure/signs.ts";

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
  onTrial(trial: Trial, outcome: TrialOutcome, result: Result): void;
}

export interface RealMinimised<Result> {
  readonly plan: Omit<SmallestPlan, "hasRun">;
  readonly scenario: Scenario;
  readonly faultsBefore: number;
  /** A run of the smallest reduction that has failed. */
  readonly run: Result | null;
}

const measuredMax = 5;
/** Under the constant delay, an operation may take this share of its time-out. A mended system may be slower. */
const slowestShare = 2 / 3;
const tooSlow = "The delay that the hunt added brought an operation close to its timeout.";

type Rate = Pick<SmallestPlan, "runs" | "failed" | "failedOtherwise" | "unjudged">;
const unmeasured: Rate = { runs: 0, failed: 0, failedOtherwise: 0, unjudged: 0 };

const counted = ({ runs, failed, failedOtherwise, unjudged }: Rate, outcome: TrialOutcome): Rate => ({
  runs: runs + 1,
  failed: failed + Number(outcome === "same"),
  failedOtherwise: failedOtherwise + Number(outcome === "other"),
  unjudged: unjudged + Number(outcome === "unknown"),
});

export const minimiseReal = <Result extends Played>(
  options: RealMinimiseOptions<Result>,
): Promise<RealMinimised<Result>> => new RealMinimiser(options).run();

interface Measured<Result> extends Contender {
  hasFailed: boolean;
  rate: Rate;
  unjudgedReasons: readonly UnjudgedReason[];
  /** One of its runs that has failed. */
  run: Result | null;
}

class RealMinimiser<Result extends Played> {
  readonly #options: RealMinimiseOptions<Result>;
  readonly #reducible: Reducible;
  readonly #searched: Mutable<Searched>;
  /** Number of runs that measure the rate of one reduction. */
  readonly #measuring: number;
  /** The reductions that have failed, the smallest last. */
  readonly #found: Measured<Result>[];
  /** The load of the smallest one's failed run. */
  #load: readonly Seen[] | undefined;
  #tried: number;
  /** Of the search, and of the plans that an earlier process has left. */
  #otherReasons: readonly UnjudgedReason[];

  constructor(options: RealMinimiseOptions<Result>) {
    const { scenario, failure, earlier, budget } = options;
    // A shorter load may violate the others, also after the bug is mended.
    const expect =
      failure.expectation === null ? scenario.expect : onlyExpectation(scenario, failure.expectation);
    this.#options = options;
    this.#reducible = new Reducible({ ...scenario, expect }, failure.seed);
    const { faults, canBeginLater, canDelay, timeoutMs, whole } = this.#reducible;
    this.#searched = { faults, canBeginLater, delayMs: canDelay ? delayFor(timeoutMs) : undefined };
    this.#measuring = Math.min(measuredMax, Math.ceil(budget / 2));
    this.#tried = earlier?.tried ?? 0;
    // The load of the first run is not that of a smaller plan which an earlier process has found.
    this.#load = earlier?.cut.operations === undefined ? options.load : undefined;
    const { runs, failed, failedOtherwise, unjudged } = earlier ?? unmeasured;
    const rate = { runs, failed, failedOtherwise, unjudged };
    const unjudgedReasons = earlier?.unjudgedReasons ?? [];
    this.#otherReasons = earlier?.otherUnjudgedReasons ?? [];
    this.#found = [{ cut: earlier?.cut ?? whole, hasFailed: true, rate, unjudgedReasons, run: null }];
  }

  async run(): Promise<RealMinimised<Result>> {
    const searchEnd = await this.#search();
    const contenders = this.#contenders();
    const isCutShort = !(await this.#measure(contenders));
    const leader = leaderOf(contenders);
    const { cut, rate, unjudgedReasons, run } = leader;
    const others = [...new Set([...this.#found, ...contenders])].filter((each) => each !== leader);
    const otherUnjudgedReasons = withReasons(
      this.#otherReasons,
      ...others.map((each) => each.unjudgedReasons),
    );
    const otherRuns = this.#runsOf(contenders) - rate.runs;
    return {
      plan: {
        cut: { ...cut, faults: [...cut.faults] },
        loadMs: [this.#reducible.whole.to, cut.to - cut.from],
        tried: this.#tried,
        searchEnd,
        ...rate,
        ...(unjudgedReasons.length > 0 && { unjudgedReasons: [...unjudgedReasons] }),
        ...(otherUnjudgedReasons.length > 0 && { otherUnjudgedReasons }),
        ...(otherRuns > 0 && { otherRuns }),
        isCutShort,
      },
      scenario: this.#reducible.scenarioOf(cut),
      faultsBefore: this.#reducible.faults.length,
      run,
    };
  }

  /** Where a failure is expected and missing, every other plan would lack it too. */
  get #canChange(): boolean {
    const { scenario, failure } = this.#options;
    const expected = scenario.expect[failure.expectation ?? -1];
    return !(expected !== undefined && "check" in expected && expected.check.is === "invalid");
  }

  async #search(): Promise<SmallestPlan["searchEnd"]> {
    const { failure, earlier, budget, jobs } = this.#options;
    if (earlier?.searchEnd === "done" || !this.#canChange) return "done";
    const [of, halfMs] = [budget - this.#measuring, this.#options.timeLeftMs() / 2];
    const first = { proof: failure.real.proof, load: this.#load };
    const search = smallerCuts(this.#searched, this.#found[0]!.cut, first);
    let runMs = failure.real.ms;
    for (let next = search.next(); !next.done;) {
      if (this.#tried >= of || this.#isSmallEnough(of)) return "budget";
      const measuringMs = Math.min(halfMs, Math.ceil(this.#measuring / jobs) * runMs);
      if (this.#options.timeLeftMs() < measuringMs + runMs) return "time";
      const cut = next.value;
      const played = await this.#play({ phase: "search", number: this.#tried + 1, of, cut });
      if (played === null) return "stopped";
      this.#tried += 1;
      const { outcome, result } = played;
      if (outcome === "unknown")
        this.#otherReasons = withReasons(this.#otherReasons, [
          { reason: whyUnjudged(result.verdict), runs: 1 },
        ]);
      const isTaken = !this.#refusesDelay(cut, result) && outcome === "same";
      const sighting = isTaken ? this.#sightingIn(result, cut) : null;
      if (sighting !== null) {
        this.#found.push({ cut, hasFailed: true, rate: unmeasured, unjudgedReasons: [], run: result });
        [this.#load, runMs] = [sighting.load, result.ms];
      }
      next = search.next(sighting);
    }
    return "done";
  }

  /** With few operations and faults left, the runs for a second measurement are worth more than a smaller plan. */
  #isSmallEnough(searchMax: number): boolean {
    const { operations, faults } = this.#found.at(-1)!.cut;
    const isSmall = operations !== undefined && operations.length <= fewOperations && faults.length <= 1;
    return isSmall && this.#tried >= Math.max(searchMax - this.#measuring - 1, this.#measuring);
  }

  /** True when a new delay has brought an operation near its time-out, without a fault. Later tries get a shorter one. */
  #refusesDelay(cut: Reduction, { record }: Result): boolean {
    if (cut.delayMs === undefined || this.#found.some((each) => each.cut.delayMs === cut.delayMs))
      return false;
    const { faults, timeoutMs } = this.#reducible;
    const isTooSlow = record.calls.some(({ invokedAt, returnedAt }) => {
      const span = { from: cut.from + invokedAt, to: cut.from + (returnedAt ?? invokedAt) };
      const isUndisturbed = cut.faults.every((index) => distance(faults[index]!, span) > timeoutMs);
      return isUndisturbed && span.to - span.from > slowestShare * timeoutMs;
    });
    if (isTooSlow) this.#searched.delayMs = Math.ceil(cut.delayMs / 4);
    return isTooSlow;
  }

  #sightingIn(result: Result, cut: Reduction): Sighting {
    const scenario = this.#reducible.scenarioOf(cut);
    const { proof } = signsOf(scenario, result)!;
    return {
      proof: proof && { from: proof.from + cut.from, to: proof.to + cut.from },
      load: loadOf(scenario, result, cut.from),
    };
  }

  #contenders(): Measured<Result>[] {
    const found = this.#found;
    if (!this.#canChange) return found;
    const cuts = found.map(({ cut }) => cut);
    return rivalsOf(this.#searched, cuts, this.#load ?? []).map(
      (cut) =>
        found.find((each) => each.cut === cut) ?? {
          cut,
          hasFailed: false,
          rate: unmeasured,
          unjudgedReasons: [],
          run: null,
        },
    );
  }

  /** The new runs of all reductions, also in earlier processes. */
  #runsOf(contenders: readonly Contender[]): number {
    return contenders.reduce((sum, { rate }) => sum + rate.runs, this.#options.earlier?.otherRuns ?? 0);
  }

  /** Returns false when the hunt or its time has ended first. */
  async #measure(contenders: readonly Measured<Result>[]): Promise<boolean> {
    const { budget, jobs } = this.#options;
    const of = this.#measuring;
    const [spent, first] = [this.#runsOf(contenders), leaderOf(contenders)];
    // An earlier process may have had a larger budget.
    const runsMax = Math.max(budget - this.#tried, spent + of - first.rate.runs);
    for (let runMs = this.#options.failure.real.ms; ;) {
      const inTime = jobs * Math.floor(this.#options.timeLeftMs() / runMs);
      const { runs } = leaderOf(contenders).rate;
      const left = Math.min(runsMax - this.#runsOf(contenders), Math.max(inTime, of - runs));
      const next = nextOf(contenders, of, left);
      if (next === undefined) return true;
      if (this.#options.timeLeftMs() <= 0) return false;
      let isOver = false;
      const measure = async (number: number) => {
        const played = await this.#play({ phase: "measure", number, of, cut: next.cut });
        if (played === null) return void (isOver = true);
        const isRefused = !next.hasFailed && this.#refusesDelay(next.cut, played.result);
        next.rate = counted(next.rate, isRefused ? "unknown" : played.outcome);
        if (isRefused || played.outcome === "unknown") {
          const reason = played.outcome === "unknown" ? whyUnjudged(played.result.verdict) : tooSlow;
          next.unjudgedReasons = withReasons(next.unjudgedReasons, [{ reason, runs: 1 }]);
        }
        runMs = Math.max(1, played.result.ms);
        if (played.outcome === "same" && !isRefused)
          [next.hasFailed, next.run] = [true, next.run ?? played.result];
      };
      const count = next.hasFailed ? Math.min(jobs, left, of - next.rate.runs) : 1;
      const begun = next.rate.runs;
      await allEnded(Array.from({ length: count }, (_, index) => measure(begun + index + 1)));
      if (isOver) return false;
    }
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
        (real.rule === undefined ? wayOrSentence(each) === real.way : ruleOf(each) === real.rule),
    );
    const outcome = verdict !== "violated" ? verdict : isSame ? "same" : "other";
    this.#options.onTrial(trial, outcome, result);
    return { outcome, result };
  }
}

/** All runs must have ended their processes before an error is passed on. */
export async function allEnded(works: readonly Promise<void>[]): Promise<void> {
  for (const end of await Promise.allSettled(works)) if (end.status === "rejected") throw end.reason;
}
