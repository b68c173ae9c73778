/**
 * A hunt: runs one scenario under many seeds, on all cores, until a seed fails or all were tried.
 *
 * Each worker gets a few seeds at a time, and more when they turn out to be quick, so that a kill loses about half a
 * second of work. Results are written to the ledger before anything else is done with them. A hunt that stops at the
 * first failure still runs every lower seed: so the first failure does not depend on the number of cores, or on a kill.
 */
import { badInput, LabError } from "../../shared/contract/errors.ts";
import { CodeError } from "../../shared/guard/types.ts";
import { plural } from "../../shared/text/phrases.ts";
import type { HuntChecks } from "../../shared/text/hunt-checks.ts";
import { withBatch } from "./checked.ts";
import { groupFailures, signatureOf } from "./groups.ts";
import { type FinishedBatch, type HuntOrigin, type MinimisedFailure, scenarioHash } from "./ledger-file.ts";
import type { FoundFailure } from "../scenario/failure/schema.ts";
import { Ledger, type Resume } from "./ledger.ts";
import type { FromWorker, ToWorker } from "./messages.ts";
import { startWorker, type WorkerSetup } from "../scenario/thread/start.ts";
import type { ScenarioWorker } from "../scenario/thread/kind-hunt.ts";
import { type Saw, sawIn } from "./saw.ts";
import { SeedQueue, type SeedRange } from "./seeds.ts";

export interface HuntOptions extends SeedRange, Pick<WorkerSetup, "source"> {
  /** The scenario's text, and the name of its file for messages. */
  readonly text: string;
  readonly file: string;
  readonly name: string;
  readonly version: string;
  /** See ./code-hash. A hunt that is never resumed or merged needs none. */
  readonly code?: string | undefined;
  /** Folder for the ledger and for the failures. */
  readonly folder: string;
  readonly resume: Resume;
  /** How a Slurm array numbers the shards. */
  readonly array?: HuntOrigin["array"];
  readonly jobs: number;
  /** Ends at the lowest seed that violates an expectation, and minimises only that one. */
  readonly stopAtFirst: boolean;
  /** Number of failures to minimise at most; the others are only recorded. */
  readonly minimiseMax: number;
  /** A failure whose group has a minimised one waits until all seeds are run, so that other groups get their turn. */
  readonly minimisesGroupsFirst?: boolean;
  /** Number of runs to spend on minimising one failure. */
  readonly minimiseBudget: number;
  /** hunt-worker.js of a build, or main/hunt/worker.ts. */
  readonly workerEntry: string;
  /** The folder of the built window, for the pages of failures. */
  readonly rendererDir?: string;
  readonly signal: AbortSignal;
  /** Called now and then. The last call has the final state. */
  onProgress(progress: HuntProgress): void;
}

/** What a hunt on real processes takes too. */
export type CommonOptions = Omit<HuntOptions, "source" | "workerEntry" | "onProgress" | `minimise${string}`>;

export interface HuntProgress {
  readonly total: number;
  /** Number of finished seeds, earlier runs of this hunt included. */
  readonly done: number;
  readonly events: number;
  readonly virtualMs: number;
  readonly failures: readonly FoundFailure[];
  readonly minimised: ReadonlyMap<number, MinimisedFailure>;
  /** Number of runs that reached each rare path. */
  readonly reached: Readonly<Record<string, number>>;
  /** Number of runs on real processes that held although none of their faults tested anything. */
  readonly untested?: number;
  /** What the runs of an algorithm have reached. Before the final state, it may lack the latest runs. */
  readonly saw: Saw | null;
  /** Absent before the first run. */
  readonly checked?: HuntChecks | undefined;
  /** Describes the failure that is being minimised; null when there is none. */
  readonly minimising: string | null;
  /** True when no seed is left to run and no failure to minimise. */
  readonly isFinished: boolean;
}

const batchMs = 500;
const batchMax = 1_000;
const progressMs = 100;

/**
 * Resolves when all seeds are done, at the first failure if that was requested, or on `signal`. Rejects with LabError.
 */
export async function hunt(options: HuntOptions): Promise<HuntProgress> {
  const running = new Hunt(options);
  try {
    return await running.run();
  } finally {
    await running.close();
  }
}

interface Thread {
  readonly worker: ScenarioWorker<ToWorker>;
  /** Number of seeds to give it next. */
  batch: number;
  work: ToWorker | null;
  startedAt: number;
}

class Hunt {
  readonly #options: HuntOptions;
  readonly #ledger: Ledger;
  readonly #queue: SeedQueue;
  readonly #threads = new Set<Thread>();
  readonly #reached: Record<string, number> = {};
  /** Violations in the order in which they were found. */
  readonly #toMinimise: FoundFailure[] = [];
  /** One violation of each signature: a minimised one, or else the first. They have the same groups as all. */
  readonly #samples = new Map<string, FoundFailure>();
  /** The batches that have coverage. */
  readonly #sighted: FinishedBatch[] = [];
  #lastSum: { readonly batches: number; readonly saw: Saw | null } = { batches: 0, saw: null };
  /** Seeds that are minimised or being minimised. */
  readonly #minimisedSeeds: Set<number>;
  /** The failure with the lowest seed. */
  #first: FoundFailure | null = null;
  #done = 0;
  #events = 0;
  #checked: HuntChecks | undefined;
  #virtualMs = 0;
  #minimising: string | null = null;
  #isFinished = false;
  #progressTimer: NodeJS.Timeout | null = null;
  #finish!: () => void;
  #fail!: (error: Error) => void;
  readonly #ended: Promise<void>;

  constructor(options: HuntOptions) {
    this.#options = options;
    const { name, version, code, from, to, shard, file, text, source, array } = options;
    const scenario = scenarioHash(text, source);
    this.#ended = new Promise((resolve, reject) => {
      this.#finish = resolve;
      this.#fail = reject;
    });
    const identity = { scenario, code, name, version, from, to, shard };
    this.#ledger = new Ledger(options.folder, identity, options.resume, { file, text, source, array });
    this.#queue = new SeedQueue(options, this.#ledger.batches);
    for (const batch of this.#ledger.batches) this.#count(batch);
    this.#minimisedSeeds = new Set(this.#ledger.minimised.keys());
    for (const failure of this.#ledger.failures.values()) this.#note(failure);
  }

  async run(): Promise<HuntProgress> {
    const { jobs, signal } = this.#options;
    signal.addEventListener("abort", this.#finish);
    if (!signal.aborted) {
      this.#scheduleProgress();
      for (let i = 0; i < jobs; i++) this.#startThread();
      this.#finishIfIdle();
      await this.#ended;
    }
    return { ...this.#progress(), saw: sawIn(this.#sighted) };
  }

  async close(): Promise<void> {
    this.#options.signal.removeEventListener("abort", this.#finish);
    // The caller already knows the reason, so threads that are ended now need not be reported.
    this.#ended.catch(() => {});
    if (this.#progressTimer !== null) clearTimeout(this.#progressTimer);
    await Promise.all([...this.#threads].map(({ worker }) => worker.terminate()));
    this.#ledger.close();
  }

  get #isIdle(): boolean {
    return this.#threads.values().every(({ work }) => work === null);
  }

  /** A thread takes memory and time to start, so none is started without work for it. */
  #startThread(): void {
    const work = this.#workOf(1);
    if (work === null) return;
    const { text, file, source, version, workerEntry, rendererDir } = this.#options;
    const thread: Thread = {
      worker: startWorker(workerEntry, { text, file, source, version, rendererDir }),
      batch: 1,
      work: null,
      startedAt: 0,
    };
    this.#threads.add(thread);
    thread.worker.on("message", (message: FromWorker) => this.#receive(thread, message));
    thread.worker.on("error", (error: Error) =>
      error instanceof CodeError ? this.#codeFailed(thread, error) : this.#threadDied(thread, error.message),
    );
    thread.worker.on("exit", () => this.#threadDied(thread, "it exited unexpectedly"));
    this.#assign(thread, work);
  }

  #assign(thread: Thread, work: ToWorker | null): void {
    thread.work = work;
    if (work === null) return;
    thread.startedAt = performance.now();
    thread.worker.postMessage(work);
  }

  #workOf(batch: number): ToWorker | null {
    const { stopAtFirst, minimisesGroupsFirst } = this.#options;
    if (!stopAtFirst) {
      const urgent = minimisesGroupsFirst === true ? this.#examplesToMinimise() : this.#toMinimise;
      return this.#minimiseOneOf(urgent) ?? this.#seeds(batch) ?? this.#minimiseOneOf(this.#toMinimise);
    }
    // Only when all lower seeds are done, a failure is certainly the first.
    return (
      this.#seeds(batch, this.#first?.seed) ?? (this.#isIdle ? this.#minimiseOneOf([this.#first]) : null)
    );
  }

  /** One of each group that has no minimised run. */
  *#examplesToMinimise(): Generator<FoundFailure> {
    for (const { seeds, example } of groupFailures(this.#samples.values(), []))
      if (!seeds.some((seed) => this.#minimisedSeeds.has(seed))) yield example;
  }

  #seeds(batch: number, to?: number): ToWorker | null {
    const seeds = this.#queue.take(batch, to);
    return seeds.length > 0 ? { kind: "run", seeds } : null;
  }

  #minimiseOneOf(failures: Iterable<FoundFailure | null>): ToWorker | null {
    if (this.#minimisedSeeds.size >= this.#options.minimiseMax) return null;
    for (const failure of failures)
      if (failure !== null && !this.#minimisedSeeds.has(failure.seed)) return this.#minimise(failure);
    return null;
  }

  #minimise({ seed, expectation }: FoundFailure): ToWorker {
    this.#minimisedSeeds.add(seed);
    this.#minimising = `seed ${seed}`;
    const folder = this.#ledger.draftOf(seed);
    return {
      kind: "minimise",
      seed,
      expectation,
      folder,
      budget: this.#options.minimiseBudget,
    };
  }

  /** An error here, such as a full disk, ends the hunt and not the process. */
  #receive(thread: Thread, message: FromWorker): void {
    try {
      this.#handle(thread, message);
    } catch (error) {
      this.#fail(error as Error);
    }
  }

  #handle(thread: Thread, message: FromWorker): void {
    switch (message.kind) {
      case "failure":
        this.#ledger.failure(message.failure);
        this.#note(message.failure);
        break;
      case "smaller": {
        const { seed, tried, sizes } = message;
        this.#minimising = `seed ${seed}: ${plural(tried, "run")}, ${plural(sizes.nodes, "node")}, ${plural(sizes.faults, "fault")}, ${plural(sizes.operations, "operation")}`;
        break;
      }
      case "minimised":
        this.#ledger.smaller(message.minimised);
        this.#minimising = null;
        this.#assignIdle(thread);
        break;
      case "batch": {
        const { batch, events, virtualMs } = message;
        this.#ledger.done(batch);
        this.#count(batch);
        this.#events += events;
        this.#virtualMs += virtualMs;
        const took = performance.now() - thread.startedAt;
        const fitting = Math.ceil((batch.runs * batchMs) / Math.max(1, took));
        thread.batch = Math.max(1, Math.min(batchMax, thread.batch * 4, fitting));
        this.#assignIdle(thread);
        break;
      }
    }
    this.#scheduleProgress();
  }

  /** This worker is free, and there may be new work for others that were idle. */
  #assignIdle(thread: Thread): void {
    thread.work = null;
    for (const other of this.#threads)
      if (other.work === null) this.#assign(other, this.#workOf(other.batch));
    this.#finishIfIdle();
  }

  #finishIfIdle(): void {
    this.#isFinished = this.#isIdle;
    if (this.#isFinished) this.#finish();
  }

  /** The user's file cannot be loaded, hangs, or does not repeat a run. No retry mends that. */
  #codeFailed({ work }: Thread, { message }: CodeError): void {
    this.#fail(badInput(`${message} The hunt ended ${describeWork(work)}.`));
  }

  #threadDied({ work }: Thread, why: string): void {
    this.#fail(
      new LabError(
        "internal",
        `A thread of the hunt died ${describeWork(work)} (${why.replace(/\.$/, "")}). The results so far are kept in ${this.#options.folder}. Continue with --resume, and use fewer --jobs if memory ran out.`,
      ),
    );
  }

  /** A run that could not be judged neither ends the hunt nor is minimised. */
  #note(failure: FoundFailure): void {
    if (failure.verdict !== "violated") return;
    if (this.#first === null || failure.seed < this.#first.seed) this.#first = failure;
    this.#toMinimise.push(failure);
    const signature = signatureOf(failure);
    if (this.#minimisedSeeds.has(failure.seed) || !this.#samples.has(signature))
      this.#samples.set(signature, failure);
  }

  #count(batch: FinishedBatch): void {
    const { runs, reached, saw } = batch;
    this.#done += runs;
    this.#checked = withBatch(this.#checked, batch);
    if (saw !== undefined) this.#sighted.push(batch);
    for (const [path, count] of Object.entries(reached)) {
      this.#reached[path] = (this.#reached[path] ?? 0) + count;
    }
  }

  #scheduleProgress(): void {
    this.#progressTimer ??= setTimeout(() => {
      this.#progressTimer = null;
      try {
        this.#options.onProgress(this.#progress());
      } catch (error) {
        this.#fail(error as Error);
      }
    }, progressMs);
  }

  /** Adding up takes a pass over all batches, so it is repeated only when they have grown by a twentieth. */
  #sawSoFar(): Saw | null {
    const batches = this.#sighted.length;
    if (batches > 1.05 * this.#lastSum.batches) this.#lastSum = { batches, saw: sawIn(this.#sighted) };
    return this.#lastSum.saw;
  }

  #progress(): HuntProgress {
    return {
      total: this.#queue.total,
      done: this.#done,
      events: this.#events,
      virtualMs: this.#virtualMs,
      failures: [...this.#ledger.failures.values()].toSorted((a, b) => a.seed - b.seed),
      minimised: this.#ledger.minimised,
      reached: this.#reached,
      saw: this.#sawSoFar(),
      checked: this.#checked,
      minimising: this.#minimising,
      isFinished: this.#isFinished,
    };
  }
}

function describeWork(work: ToWorker | null): string {
  if (work?.kind === "minimise") return `while it minimised seed ${work.seed}`;
  if (work?.kind !== "run") return "without work";
  const [first, last] = [work.seeds[0]!, work.seeds.at(-1)!];
  return first === last ? `while it ran seed ${first}` : `while it ran seeds ${first} to ${last}`;
}
