/**
 * Plays a scenario on real processes, with the same interpreter as the simulator, in a cluster that is started for the
 * run and ended with it.
 *
 * The cluster's data is in a temporary folder. However the run ends, its processes and the folder are removed; if this
 * process is killed, the lab's guard does it.
 */
import { tmpdir, totalmem } from "node:os";
import { badInput, LabError } from "../../shared/contract/errors.ts";
import type { KindSettings } from "../../shared/kinds/labs.ts";
import { checkScenario } from "../../shared/lab/needs.ts";
import { judge, judgeEndedEarly } from "../../shared/scenario/expectations/judge.ts";
import { dialectOf } from "../../shared/kinds/dialects.ts";
import { isOnlyReal } from "../../shared/scenario/only-real.ts";
import { ScenarioRun } from "../../shared/scenario/run.ts";
import type {
  CallAnswer,
  NodeView,
  RunInput,
  RunOutput,
  RunRecord,
  RunVerdict,
} from "../../shared/scenario/run.types.ts";
import type { Scenario } from "../../shared/scenario/schema.ts";
import { blamingStandstills, onClockOfEvents } from "../../shared/scenario/standstills.ts";
import { listed } from "../../shared/text/listed.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { warningsIn } from "../../shared/trace/misbehaviour.ts";
import { standstillsIn } from "../../shared/trace/standstills.ts";
import { TemporaryFolder } from "../files/temporary-folder.ts";
import type { NodeBackend } from "../lab/backend.ts";
import { backendFor, kindSettingsOf, kindRunsOf } from "../kinds/hosts.ts";
import { makeDirectory } from "../storage/make-directory.ts";
import { awakeNow, stoodStillMs } from "../standstill.ts";
import { now } from "../time.ts";
import { type Audience, RealWorld, type ServerPorts } from "./real-world.ts";
import type { AlgorithmInfo } from "../../shared/node/algorithm-info.ts";
import type { Source } from "../../shared/guard/types.ts";

/** Gives a run its steps while it plays. */
export interface StepSource {
  /** Called when the cluster is ready. From then on, `give` takes steps. `scenario` knows the operations of its workload. */
  ready(
    scenario: Scenario,
    give: (input: RunInput & { readonly kind: "next-step" | "no-more-steps" }) => void,
    ports: ServerPorts,
    password: string,
  ): void;
  /** The step with this number, from 1, has ended. `answer` is that of its last action, if that is a request. */
  played(number: number, answer: CallAnswer | undefined): void;
}

export interface RealRunOptions {
  readonly scenario: Scenario;
  /** The user's algorithm that the scenario names. `info` saves the time to describe it. */
  readonly source?: Source | undefined;
  readonly info?: AlgorithmInfo | undefined;
  /** Seed for storm and load. No seed can determine the random behaviour of processes and networks. */
  readonly seed: number;
  /** The node program. */
  readonly workerEntry: string;
  /** Replaces the backends that run Lightcone's own nodes. */
  readonly backendFor?: (settings: KindSettings) => NodeBackend;
  readonly version: string;
  /** Ends the run. Its verdict is then "unknown", unless an expectation was already violated for good. */
  readonly signal?: AbortSignal;
  readonly audience?: Audience;
  /** Makes the run an open one. */
  readonly stepSource?: StepSource | undefined;
  /** `step` counts from 1; it is 0 while the cluster starts, and in a scenario without steps. */
  onProgress?(progress: { readonly step: number; readonly of: number; readonly words: string }): void;
}

export interface RealRunResult {
  readonly record: RunRecord;
  readonly verdict: RunVerdict;
  /** Time from the start of the first process to the end of the run, in milliseconds. */
  readonly ms: number;
  /** The moment at which the run began to end its nodes, on the clock of its events. */
  readonly endedAt: number;
  /** Also those about the end of the nodes. */
  readonly warnings: readonly string[];
  /** By node, for programs and real servers. */
  readonly stderr?: ReadonlyMap<string, string>;
}

/** Limits for all checks of one verdict. */
const judgeStatesMax = 5_000_000;
const judgeMs = 60_000;

/** Memory of one node, which is a process. A user's program may be much smaller. */
const nodeBytes = 85 * 2 ** 20;
const programBytes = 10 * 2 ** 20;
const gibibytes = (bytes: number) => (bytes / 2 ** 30).toFixed(1);

/** Throws LabError when the scenario is by hand or has what-ifs, a server is not installed, or the memory is too small for the nodes. */
export function assertPlayable(scenario: Scenario, bytes = totalmem()): void {
  const { cluster } = scenario;
  if (scenario.whatIf !== undefined)
    throw new LabError(
      "refused",
      'A scenario with "whatIf" needs the exact times of a simulation: simulate it.',
    );
  const { real } = dialectOf(cluster);
  const refusal = real?.refusal?.(scenario) ?? null;
  if (refusal !== null) throw new LabError("refused", refusal);
  // The backend looks for the programs, and starts nothing yet.
  if (real?.needsInstalling) backendFor(kindSettingsOf(cluster), "").close();
  const needed = cluster.nodes.length * (isOnlyReal(cluster) ? programBytes : nodeBytes);
  if (needed <= bytes) return;
  const other = isOnlyReal(cluster) ? "" : ", or play the scenario with lightcone simulate";
  throw badInput(
    `The ${cluster.nodes.length} nodes each run as a process and together need about ${gibibytes(needed)} GiB, and this machine has ${gibibytes(bytes)}: use fewer nodes${other}.`,
  );
}

/** Rejects with LabError, before anything starts, when the machine or the backend cannot play the scenario. A
 * workload that cannot be loaded, or cannot draw, rejects too. */
export async function runScenario(options: RealRunOptions): Promise<RealRunResult> {
  assertPlayable(options.scenario);
  const own = await kindRunsOf(options.scenario).workloadRun?.(options.scenario, judgeMs);
  try {
    return await play(
      own ? { ...options, scenario: own.scenario, backendFor: () => own.backend() } : options,
    );
  } finally {
    await own?.close();
  }
}

async function play(options: RealRunOptions): Promise<RealRunResult> {
  const { scenario, seed, signal } = options;
  const { real } = dialectOf(scenario.cluster);
  const kindRun = await kindRunsOf(scenario).run?.(scenario, options.source, options.info);
  const logDir = logDirFor(scenario);
  const scratch = new TemporaryFolder(tmpdir(), "lightcone-run-");
  try {
    const settings = kindRun?.settingsIn(scratch.path) ?? kindSettingsOf(scenario.cluster);
    const backend = options.backendFor?.(settings) ?? backendFor(settings, options.workerEntry);
    checkScenario(backend, scenario, seed);
    const startedAt = performance.now();
    const world = new RealWorld({
      ...options,
      backend,
      scratch: scratch.path,
      logDir: logDir?.path,
      kindRun,
    });
    const run = new ScenarioRun(scenario, seed, world.watch, options.stepSource !== undefined);
    const slowdown = kindRun?.slowdown ?? 1;
    let broken: string | null;
    let endedAt: number;
    let final: readonly NodeView[] = [];
    try {
      broken = await startTelling(world, options);
      if (broken === null) {
        await new Player(run, world, options, slowdown).play(signal);
        // A run that was broken off could not observe its final state by itself.
        if (run.broken !== null) final = await world.observeLast();
      }
    } finally {
      endedAt = now();
      await world.close();
    }
    const events = real?.omitsShutdown ? until(world.events, endedAt) : world.events;
    const record = onClockOfEvents(run.record(events, final), slowdown);
    const verdict = kindRun ? await kindRun.judge(record, endedAt) : verdictOf(scenario, record);
    const hasFailed = real?.isMistakeResult && verdict.results.length > scenario.expect.length;
    broken = hasFailed ? null : (fatalOf(scenario, record) ?? broken ?? run.broken);
    if (broken !== null && signal?.aborted !== true)
      broken = blamingStandstills(broken, standstillsIn(events));
    return {
      record,
      verdict:
        broken === null
          ? verdict
          : { ...judgeEndedEarly(scenario, verdict, broken), ...(run.reachedEnd && { reachedEnd: true }) },
      endedAt,
      warnings: warningsIn(world.events),
      ms: performance.now() - startedAt,
      ...(backend.stderrOf && {
        stderr: new Map(record.nodes.map((node) => [node, backend.stderrOf!(node)])),
      }),
    };
  } finally {
    scratch.remove();
    logDir?.remove();
  }
}

const until = (events: readonly RecordedEvent[], end: number) =>
  events.slice(0, events.findLastIndex(({ at }) => at < end) + 1);

const tellEveryMs = 3_000;

/** Real servers may take long to start, so their run says meanwhile which ones it waits for. */
async function startTelling(world: RealWorld, options: RealRunOptions): Promise<string | null> {
  const { steps, cluster } = options.scenario;
  const tell = (words: string) => options.onProgress?.({ step: 0, of: steps.length, words });
  const { system, nodes } = cluster;
  tell(system ? `starting ${system.info.name} on ${listed(nodes)}` : "the cluster starts");
  const startedAt = performance.now();
  const waiting = () =>
    `waiting for ${listed(world.starting)} to be ready (${Math.round((performance.now() - startedAt) / 1_000)} s)`;
  const timer = system && setInterval(() => world.starting.length > 0 && tell(waiting()), tellEveryMs);
  try {
    return await world.start(options.signal);
  } finally {
    clearInterval(timer);
  }
}

/** It may have been recorded after the last step. It is also the cause of what has failed because of it. */
function fatalOf({ cluster }: Scenario, { events }: RunRecord): string | null {
  const { fatalIn } = dialectOf(cluster).real ?? {};
  const event = fatalIn && events.find((each) => fatalIn(each) !== null);
  return event === undefined ? null : fatalIn!(event);
}

/** Makes a folder for this run in the scenario's `logDir`, so that runs do not share their logs. */
function logDirFor({ cluster }: Scenario): TemporaryFolder | undefined {
  const parent = cluster.storage?.logDir;
  if (parent === undefined) return undefined;
  try {
    makeDirectory(parent);
    return new TemporaryFolder(parent, "lightcone-run-");
  } catch (error) {
    throw badInput(`The logs cannot be kept in ${parent} (${messageOf(error)}): change "logDir".`);
  }
}

function verdictOf(scenario: Scenario, record: RunRecord): RunVerdict {
  const latest = performance.now() + judgeMs;
  const limits = { states: judgeStatesMax, isTimeUp: () => performance.now() > latest };
  return judge(scenario, record, limits);
}

/** Passes inputs to the interpreter one at a time, and its outputs to the world. */
class Player {
  readonly #run: ScenarioRun;
  readonly #world: RealWorld;
  readonly #options: RealRunOptions;
  /** A millisecond of the scenario takes so many real ones. */
  readonly #slowdown: number;
  readonly #readyAt = awakeNow();
  readonly #inputs: RunInput[] = [];
  readonly #over = Promise.withResolvers<void>();
  #isFeeding = false;
  #told: string | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(run: ScenarioRun, world: RealWorld, options: RealRunOptions, slowdown: number) {
    this.#slowdown = slowdown;
    run.startedAt = this.#readyAt + stoodStillMs();
    this.#run = run;
    this.#world = world;
    this.#options = options;
  }

  /** Resolves when the run is over. */
  async play(signal: AbortSignal | undefined): Promise<void> {
    const cancel = () => this.#feed({ kind: "broken", why: "The run was cancelled." });
    signal?.addEventListener("abort", cancel);
    try {
      this.#world.onEvents = (events) => this.#feed({ kind: "events", events });
      this.#world.onBroken = (why) => this.#feed({ kind: "broken", why });
      this.#feed({ kind: "tick" });
      this.#options.stepSource?.ready(
        this.#options.scenario,
        (input) => this.#feed(input),
        this.#world.ports,
        this.#world.password,
      );
      await this.#over.promise;
    } finally {
      signal?.removeEventListener("abort", cancel);
      clearTimeout(this.#timer);
      this.#world.onEvents = null;
    }
  }

  /** It leaves out the standstills of the lab. A timer that one has made early only brings a tick more. */
  get #now(): number {
    return (awakeNow() - this.#readyAt) / this.#slowdown;
  }

  #feed(input: RunInput): void {
    this.#inputs.push(input);
    if (this.#isFeeding) return;
    this.#isFeeding = true;
    try {
      for (let next = this.#inputs.shift(); next !== undefined; next = this.#inputs.shift()) {
        if (this.#run.isOver) continue;
        for (const output of this.#run.step(next, this.#now)) this.#carryOut(output);
      }
      this.#isFeeding = false;
      this.#arm();
      this.#tellPhase();
    } catch (error) {
      this.#over.reject(error);
    }
    if (this.#run.isOver) this.#over.resolve();
  }

  #tellPhase(): void {
    const { doing } = this.#run;
    if (doing === undefined || doing === this.#told) return;
    this.#told = doing;
    this.#options.onProgress?.({ step: 0, of: 0, words: doing });
  }

  #carryOut(output: RunOutput): void {
    switch (output.kind) {
      case "call": {
        const { call } = output;
        void this.#feedWhenDone(
          this.#world.call(call).then((answer) => ({ kind: "returned", call: call.id, answer })),
        );
        break;
      }
      case "fault": {
        const { id, action } = output;
        void this.#feedWhenDone(
          this.#world.act(action).then((error) => ({
            kind: "done",
            id,
            ...(error !== null && { error }),
          })),
        );
        break;
      }
      case "step": {
        const { kind: _, ...step } = output;
        this.#world.recordStep(step);
        this.#options.onProgress?.({ step: step.number, of: step.of, words: step.words });
        break;
      }
      case "request":
        this.#world.recordRequest(output.request);
        break;
      case "load":
        this.#world.recordLoad(output.load);
        break;
      case "played":
        this.#options.stepSource?.played(output.number, output.answer);
        break;
      case "observe":
        void this.#feedWhenDone(
          this.#world.observe(output.label).then((views) => ({ kind: "observed", id: output.id, views })),
        );
        break;
    }
  }

  /** Passes on the result. If the world failed completely, the run ends. */
  async #feedWhenDone(input: Promise<RunInput>): Promise<void> {
    try {
      this.#feed(await input);
    } catch (error) {
      this.#feed({ kind: "broken", why: messageOf(error) });
    }
  }

  #arm(): void {
    clearTimeout(this.#timer);
    const { deadline } = this.#run;
    if (deadline === null || deadline === Infinity) return;
    const wait = (deadline - this.#now) * this.#slowdown;
    this.#timer = setTimeout(() => this.#feed({ kind: "tick" }), Math.max(0, Math.ceil(wait)));
  }
}
