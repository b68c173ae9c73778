/**
 * A hunt on real servers or programs: plays one scenario under one seed after the other, a few side by side.
 *
 * It has the ledger of a simulated hunt, so it can be resumed, divided and merged. But a real run cannot be repeated. So
 * the folder of a failed run is kept as it is, and a run of its smallest plan (./real-minimise.ts) is kept beside it.
 *
 * Seeds and minimising take turns, because servers that share the cores with more runs fail in other ways. A hunt that
 * collects failures begins to minimise when its seeds are done or half of its time is over.
 */
import { basename, join } from "node:path";
import { badInput } from "../../shared/contract/errors.ts";
import { isUntestedPass } from "../../shared/scenario/expectations/idle-faults.ts";
import type { RunVerdict } from "../../shared/scenario/run.types.ts";
import type { Scenario } from "../../shared/scenario/schema.ts";
import type { Seen } from "../../shared/scenario/smaller/operations.ts";
import { scenarioToYaml } from "../../shared/scenario/write.ts";
import { isSameJson } from "../../shared/text/canonical.ts";
import { faultsIn } from "../../shared/trace/faults/cases.ts";
import type { ScenarioText } from "../scenario/kind-files.ts";
import { workloadSourceOf } from "../scenario/locate-code.ts";
import { type RealRunResult, runScenario } from "../scenario/real-run.ts";
import { leaveRun, realRun } from "../scenario/run-folder.ts";
import { checksIn, checksOf, withBatch } from "./checked.ts";
import { copyRun, type FailedRun, failureNotesOf } from "../scenario/failure/failed-run.ts";
import { failureOf } from "../scenario/failure/failure.ts";
import { groupFailures } from "./groups.ts";
import type { CommonOptions, HuntOptions, HuntProgress } from "./hunt.ts";
import { scenarioHash, untestedIn } from "./ledger-file.ts";
import type { FoundFailure, RealSigns } from "../scenario/failure/schema.ts";
import { Ledger } from "./ledger.ts";
import {
  allEnded,
  minimiseReal,
  type RealMinimised,
  type Trial,
  type TrialOutcome,
} from "./real-minimise.ts";
import { loadOf, signsOf } from "../scenario/failure/signs.ts";
import { SeedQueue } from "./seeds.ts";

type Violation = FoundFailure & { readonly real: RealSigns };

export interface RealHuntOptions extends CommonOptions, Pick<HuntOptions, "minimiseMax" | "minimiseBudget"> {
  readonly scenario: Scenario;
  /** A run of the hunt's only seed. It counts as found, so the seed is not played again. */
  readonly failed?: FailedRun | undefined;
  /** After so many milliseconds, `signal` ends the hunt. */
  readonly timeMs?: number | undefined;
  /** For the report of a violated run: the command that writes it as a test. */
  keepOf?(run: { seed: number; folder: string }): string | null;
  /** What the run of this seed, or of a smaller plan of it, does now. */
  onPhase(seed: number, words: string): void;
  onTrial(
    seed: number,
    trial: Trial,
    outcome: TrialOutcome,
    result: Pick<RealRunResult, "verdict" | "ms">,
  ): void;
  onRun(seed: number, result: Pick<RealRunResult, "verdict" | "ms">, progress: HuntProgress): void;
}

/** A hunt that collects failures keeps the folders of so many. */
const keptMax = 20;
/** When the first runs all have no verdict, something is wrong that no other seed mends. */
const unjudgedMax = 3;

/** Resolves when all seeds are done, at the first violation if that was requested, or on `signal`. Rejects with LabError. */
export async function realHunt(options: RealHuntOptions): Promise<HuntProgress> {
  const { name, version, code, from, to, shard, file, text, array, folder, resume } = options;
  const source = workloadSourceOf(options.scenario);
  const identity = { scenario: scenarioHash(text, source), code, name, version, from, to, shard };
  const ledger = new Ledger(folder, identity, resume, { file, text, source, array });
  try {
    return await new RealHunt(options, ledger).run();
  } finally {
    ledger.close();
  }
}

class RealHunt {
  readonly #options: RealHuntOptions;
  readonly #ledger: Ledger;
  readonly #queue: SeedQueue;
  readonly #startedAt = performance.now();
  /** The seeds that this process has minimised, as far as it got. */
  readonly #attempted = new Set<number>();
  /** The loads of the failed runs that this process has kept, by seed. */
  readonly #loads = new Map<number, Seen[] | undefined>();
  #done: number;
  #untested: number;
  #checked: HuntProgress["checked"];
  /** The verdicts of this process's runs. */
  readonly #verdicts: RunVerdict["verdict"][] = [];

  constructor(options: RealHuntOptions, ledger: Ledger) {
    this.#options = options;
    this.#ledger = ledger;
    this.#queue = new SeedQueue(options, ledger.batches);
    this.#done = ledger.batches.reduce((sum, { runs }) => sum + runs, 0);
    this.#untested = untestedIn(ledger.batches);
    this.#checked = checksIn(ledger.batches);
    if (options.failed !== undefined) this.#adopt(options.failed);
  }

  /** A hunt that is resumed has the failure already, and another run may have replaced it in its folder since. */
  #adopt({ folder, failure, load }: FailedRun): void {
    const { seed } = failure;
    if (!this.#ledger.failures.has(seed)) {
      copyRun(folder, this.#ledger.draftOf(seed));
      this.#ledger.keep(seed);
      this.#ledger.failure(failure);
    }
    if (isSameJson(this.#ledger.failures.get(seed), failure)) this.#loads.set(seed, load && [...load]);
    if (this.#done > 0) return;
    this.#ledger.done({ first: seed, last: seed, runs: 1, reached: {} });
    this.#done = 1;
  }

  async run(): Promise<HuntProgress> {
    for (;;) {
      await this.#runSeeds();
      const waiting = this.#toMinimise.filter(({ seed }) => !this.#attempted.has(seed));
      if (waiting.length === 0 || this.#options.signal.aborted) return this.#progress();
      for (const [index, failure] of waiting.entries()) await this.#minimise(failure, waiting.length - index);
    }
  }

  async #runSeeds(): Promise<void> {
    // It ends the runs that are under way. They do not count.
    const ending = new AbortController();
    const signal = AbortSignal.any([this.#options.signal, ending.signal]);
    const work = async () => {
      try {
        await this.#work(signal);
        if (this.#hasFound) ending.abort();
      } catch (error) {
        ending.abort();
        throw error;
      }
    };
    await allEnded(Array.from({ length: this.#options.jobs }, work));
  }

  get #timeLeftMs(): number {
    return (this.#options.timeMs ?? Infinity) - (performance.now() - this.#startedAt);
  }

  /** One violation of each group, unless its minimising has come to its end. */
  get #toMinimise(): Violation[] {
    const { scenario, minimiseMax, stopAtFirst } = this.#options;
    const { failures, minimised } = this.#ledger;
    // In the order in which they were found, because the runs of the first ones are kept.
    const violations = [...failures.values()].filter((each): each is Violation => each.real !== undefined);
    const groups = groupFailures(violations, [], scenario.cluster);
    const firsts = new Set(groups.map(({ seeds }) => violations.find(({ seed }) => seeds.includes(seed))));
    return violations
      .filter((each) => firsts.has(each))
      .slice(0, Math.min(minimiseMax, stopAtFirst ? 1 : keptMax))
      .filter(({ seed }) => minimised.get(seed)?.real?.isCutShort !== false);
  }

  get #isTimeToMinimise(): boolean {
    const isLate = this.#timeLeftMs < (this.#options.timeMs ?? 0) / 2;
    return isLate && this.#toMinimise.some(({ seed }) => !this.#attempted.has(seed));
  }

  get #failures(): FoundFailure[] {
    return [...this.#ledger.failures.values()].toSorted((a, b) => a.seed - b.seed);
  }

  get #hasFound(): boolean {
    return this.#options.stopAtFirst && this.#failures.some(({ verdict }) => verdict === "violated");
  }

  async #work(signal: AbortSignal): Promise<void> {
    while (!signal.aborted && !this.#hasFound && !this.#isTimeToMinimise) {
      const [seed] = this.#queue.take(1);
      if (seed === undefined) return;
      const result = await this.#play(this.#options.scenario, seed, signal);
      if (result !== null) this.#record(seed, result);
    }
  }

  /** Null when the signal has cut the run short. A violation is never lost in that way. */
  async #play(scenario: Scenario, seed: number, signal: AbortSignal): Promise<RealRunResult | null> {
    const { version } = this.#options;
    const onProgress = ({ words }: { words: string }) => this.#options.onPhase(seed, words);
    // Neither real servers nor programs use the node program.
    const result = await runScenario({ scenario, seed, version, signal, onProgress, workerEntry: "" });
    const { broken, verdict } = result.verdict;
    return signal.aborted && broken !== null && verdict !== "violated" ? null : result;
  }

  #record(seed: number, result: RealRunResult): void {
    const { scenario, name, text, stopAtFirst } = this.#options;
    const failure = failureOf(scenario, seed, result.verdict);
    if (failure !== null) {
      const alike = this.#failures.filter(({ verdict }) => verdict === failure.verdict);
      if (alike.length < (stopAtFirst ? 1 : keptMax)) {
        this.#leave(this.#ledger.draftOf(seed), `${name}, seed ${seed}`, { text, scenario }, seed, result);
        this.#ledger.keep(seed);
        this.#loads.set(seed, loadOf(scenario, result));
      }
      const real = signsOf(scenario, result);
      this.#ledger.failure({ ...failure, ...(real && { real }) });
    }
    const untested = Number(isUntestedPass(faultsIn(result.record), result.verdict));
    const isFirstWhole = result.verdict.broken === null && (this.#checked?.expectations.length ?? 0) === 0;
    const batch = {
      first: seed,
      last: seed,
      runs: 1,
      reached: {},
      operations: result.record.calls.length,
      ...(isFirstWhole && { checks: checksOf(scenario, result.verdict) }),
      ...(untested > 0 && { untested }),
    };
    this.#ledger.done(batch);
    this.#checked = withBatch(this.#checked, batch);
    this.#untested += untested;
    this.#done += 1;
    this.#verdicts.push(result.verdict.verdict);
    this.#options.onRun(seed, result, this.#progress());
    this.#assertJudged();
  }

  #leave(
    folder: string,
    name: string,
    { text, scenario }: ScenarioText,
    seed: number,
    result: RealRunResult,
  ): void {
    const { file, version, rendererDir } = this.#options;
    const failure = failureNotesOf(scenario, seed, result, this.#options.failed?.file ?? file);
    const place = join(this.#options.folder, basename(folder));
    const keep = (failure && this.#options.keepOf?.({ seed, folder: place })) ?? undefined;
    leaveRun(folder, realRun(name, text, { seed, version, failure, ...result }), {
      file,
      rendererDir,
      hasCode: true,
      keep,
    });
  }

  /** `sharing` failures, this one included, get equal shares of the time that is left. */
  async #minimise(failure: Violation, sharing: number): Promise<void> {
    const { scenario, signal, jobs, minimiseBudget: budget } = this.#options;
    if (signal.aborted) return;
    const { seed } = failure;
    this.#attempted.add(seed);
    const endsAt = performance.now() + this.#timeLeftMs / sharing;
    const small = await minimiseReal({
      scenario,
      failure,
      load: this.#loads.get(seed),
      earlier: this.#ledger.minimised.get(seed)?.real,
      budget,
      jobs,
      timeLeftMs: () => endsAt - performance.now(),
      play: async (candidate) => {
        const result = signal.aborted ? null : await this.#play(candidate, seed, signal);
        // To count only those runs that have failed before the signal would raise the rate.
        return signal.aborted && result?.verdict.broken !== null ? null : result;
      },
      onTrial: (trial, outcome, result) => this.#options.onTrial(seed, trial, outcome, result),
    });
    this.#recordSmallest(failure, small);
  }

  #recordSmallest({ seed, real }: Violation, small: RealMinimised<RealRunResult>): void {
    const { plan, scenario, run, faultsBefore } = small;
    if (plan.tried + plan.runs === 0) return;
    const earlier = this.#ledger.minimised.get(seed);
    const nodes = scenario.cluster.nodes.length;
    const operations = run?.record.calls.length ?? earlier?.after.operations ?? real.operations;
    const proof = run?.verdict.results.find(({ verdict }) => verdict === "violated")?.proof[0];
    const minimised = {
      seed,
      folder: "",
      before: { nodes, faults: faultsBefore, operations: real.operations },
      after: { nodes, faults: plan.cut.faults.length, operations },
      isMinimal: false,
      proof: (run === null ? earlier?.proof : proof) ?? null,
      real: {
        ...plan,
        hasRun: run !== null || earlier?.real?.hasRun === true,
      },
    };
    if (run !== null) {
      const about = `The smallest plan that was seen to fail like seed ${seed}. Real runs differ, so it may not fail every time.`;
      const text = scenarioToYaml({ ...scenario, about, seed });
      this.#leave(
        this.#ledger.draftOfSmaller(minimised),
        `${scenario.name}, seed ${seed}, smallest plan`,
        { text, scenario },
        seed,
        run,
      );
    }
    this.#ledger.smaller(minimised, run !== null);
  }

  #assertJudged(): void {
    const verdicts = this.#verdicts;
    if (verdicts.length !== unjudgedMax || verdicts.some((verdict) => verdict !== "unknown")) return;
    if (!this.#options.stopAtFirst || this.#done === this.#queue.total) return;
    const { seed, found } = this.#failures[0]!;
    throw badInput(
      `The first ${unjudgedMax} runs had no verdict, so the hunt ends: look at the run in ${this.#options.folder}, or continue with --collect.\nSeed ${seed}: ${found}`,
    );
  }

  #progress(): HuntProgress {
    const { total } = this.#queue;
    const [done, failures] = [this.#done, this.#failures];
    const isFinished = (done === total || this.#hasFound) && this.#toMinimise.length === 0;
    return {
      total,
      done,
      failures,
      isFinished,
      events: 0,
      virtualMs: 0,
      minimised: this.#ledger.minimised,
      reached: {},
      untested: this.#untested,
      saw: null,
      checked: this.#checked,
      minimising: null,
    };
  }
}
