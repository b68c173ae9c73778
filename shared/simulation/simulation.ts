/**
 * Runs a scenario on virtual time, step by step. It connects the interpreter, the simulated world and the trace.
 *
 * The run begins when the cluster is ready, and is judged when the interpreter says that it is over. The scenario, the
 * seed and the version determine the run: the same three give the same trace byte for byte, on any machine.
 */
import { createRarePaths } from "../buggify.ts";
import type { NodeId } from "../ids.ts";
import { judge, judgeEndedEarly, readsMessages } from "../scenario/expectations/judge.ts";
import { watchOf } from "../kinds/dialects.ts";
import { ScenarioRun } from "../scenario/run.ts";
import type { RunInput, RunOutput } from "../scenario/run.types.ts";
import type { KindWatch } from "../scenario/run/kind-watch.ts";
import type { Detail, RecordedEvent } from "../events/event.ts";
import type { Emitted } from "../node/types.ts";
import { portableHasher, TraceHash } from "./canonical.ts";
import { recorded } from "./recorded.ts";
import { holdsMessages, isTracedLikeSession } from "../scenario/saved.ts";
import { Streams } from "./streams.ts";
import type { SimulationOptions, SimulationResult } from "./types.ts";
import { World } from "./world.ts";
import { recordedConditions } from "../scenario/recorded-conditions.ts";

/** Time-out for a cluster of up to ten nodes to become ready. For a larger cluster, it grows with its size. */
const readyLimitUs = 60_000_000;
const readyCheckUs = 1_000;
/**
 * Most search states for all checks of one verdict. It is not a time limit, because then results would depend on the
 * machine.
 */
export const judgeStatesMax = 5_000_000;

/** Most events that are kept for the record. A run with more events is ended before it uses all memory. */
const keptEventsMax = 3_000_000;

export class Simulation {
  readonly #options: SimulationOptions;
  readonly #world: World;
  readonly #watch: KindWatch;
  readonly #hash: TraceHash | null;
  readonly #reached: Record<string, number> = {};
  readonly #events: RecordedEvent[] = [];
  readonly #keepsMessages: boolean;
  /** True when a step waits for an event, so that the interpreter may need any of them. */
  readonly #hasEventSteps: boolean;
  /** Events that the interpreter may need, and has not got yet. */
  #fresh: RecordedEvent[] = [];
  /** True when any event was recorded since the last `#pass`. */
  #hasNews = false;
  /** True when the interpreter certainly needs one of them. */
  #isNeeded = false;
  /** Events that were recorded but not yet passed to `onEvents`. */
  #unreported: RecordedEvent[] = [];
  readonly #inputs: RunInput[] = [];
  #run: ScenarioRun | null = null;
  #readyUs = 0;
  #count = 0;
  #isFeeding = false;
  #tickAtUs = Infinity;
  /** The reason why the run ended early. */
  #broken: string | null = null;
  #result: SimulationResult | null = null;

  constructor(options: SimulationOptions) {
    const { scenario, seed, buggify, hasher = portableHasher() } = options;
    this.#options = options;
    this.#watch = watchOf(scenario.cluster);
    const { keepEvents = true } = options;
    this.#keepsMessages = keepEvents === "judged" ? scenario.expect.some(readsMessages) : keepEvents;
    this.#hasEventSteps = scenario.steps.some(({ when }) => when !== undefined && "event" in when);
    const isRead = hasher !== null || options.onEvents !== undefined || this.#hasEventSteps;
    this.#hash = hasher === null ? null : new TraceHash(hasher);
    const streams = new Streams(seed, scenario.seedOffset);
    const reached = (path: string) => {
      this.#reached[path] = (this.#reached[path] ?? 0) + 1;
    };
    this.#world = new World({
      name: scenario.name,
      cluster: scenario.cluster,
      algorithm: options.algorithm,
      modules: options.modules,
      network: scenario.network,
      scenario: recordedConditions(scenario),
      byHand: scenario.byHand,
      mayHold: holdsMessages(scenario),
      tracesOptions: isTracedLikeSession(scenario),
      exact: scenario.exact,
      whatIf: scenario.whatIf,
      unstaged: scenario.unstaged,
      streams,
      rare: buggify ? createRarePaths(streams.open("buggify"), reached) : { buggify: () => false, reached },
      repliesEarly: buggify,
      skipsMessages: !isRead && !this.#keepsMessages && scenario.whatIf === undefined,
      recorded: (node, life, seq, events) => this.#record(node, life, seq, events),
    });
    this.#world.start((why) => (this.#broken ??= `The cluster did not start: ${why}`));
    this.#awaitReady();
  }

  /** True when the run has ended. */
  get isOver(): boolean {
    return this.#broken !== null || (this.#run?.isOver ?? false);
  }

  /** Virtual milliseconds since the first start. */
  get virtualMs(): number {
    return this.#world.time.us / 1_000;
  }

  /** The actions of the steps so far, with their times. */
  get begun(): ScenarioRun["begun"] {
    return this.#run?.begun ?? [];
  }

  /** Number of events so far. */
  get events(): number {
    return this.#count;
  }

  /**
   * Continues for at most this much virtual time and at most this many scheduled events. Returns false when the run has
   * ended.
   */
  advance(virtualMs: number, happeningsMax = Infinity): boolean {
    const { time } = this.#world;
    const limit = time.us + Math.max(0, Math.round(virtualMs * 1_000));
    let left = happeningsMax;
    for (; !this.isOver && left > 0 && time.next(limit); left -= 1) this.#pass();
    if (!this.isOver && left > 0) time.rest(limit);
    this.#report();
    return !this.isOver;
  }

  /** The verdict on the run. If it has not ended, the verdict is "unknown", and the run cannot continue afterwards. */
  result(): SimulationResult {
    if (this.#result !== null) return this.#result;
    if (!this.isOver)
      this.#broken = `The run was ended after ${(this.virtualMs / 1_000).toFixed(3)} s of virtual time.`;
    const { scenario, seed, version, algorithm } = this.#options;
    this.#tellWaiting();
    this.#report();
    const record = (this.#run ?? new ScenarioRun(scenario, seed)).record(this.#events, this.#world.views());
    const verdict = judge(scenario, record, { states: judgeStatesMax, isTimeUp: () => false }, algorithm);
    const broken = this.#broken ?? this.#run?.broken ?? null;
    this.#result = {
      seed,
      version,
      verdict: broken === null ? verdict : judgeEndedEarly(scenario, verdict, broken),
      record,
      traceSha256: this.#hash?.digest() ?? "",
      events: this.#count,
      virtualMs: this.virtualMs,
      reached: this.#reached,
    };
    return this.#result;
  }

  /** Checks regularly whether every node serves and sees the others. Then the run begins. */
  #awaitReady(): void {
    const { time } = this.#world;
    const { unstaged, whatIf = [] } = this.#options.scenario;
    const limitUs = readyLimitUs * Math.max(1, this.#options.scenario.cluster.nodes.length / 10);
    time.after(readyCheckUs, () => {
      // A cluster in which a what-if has crashed a node never becomes ready.
      const hasCrash =
        unstaged !== undefined && whatIf.some((each) => "crash" in each && each.crash.at <= this.virtualMs);
      if (hasCrash || (this.#watch.isReady && this.#world.isReady)) this.#begin();
      else if (time.us < limitUs) this.#awaitReady();
      else this.#broken = `The cluster was not ready after ${limitUs / 1e6} s of virtual time.`;
    });
  }

  #begin(): void {
    const { scenario, seed } = this.#options;
    this.#readyUs = this.#world.time.us;
    this.#hasNews = false;
    this.#run = new ScenarioRun(scenario, seed, this.#watch);
    this.#run.startedAt = this.#world.time.now;
    this.#feed({ kind: "tick" });
  }

  /** Passes new events to the interpreter. */
  #pass(): void {
    while (this.#hasNews) {
      const events = this.#fresh;
      const isNeeded = this.#run !== null && (this.#isNeeded || this.#run.usesAllEvents(this.#now()));
      this.#hasNews = this.#isNeeded = false;
      if (isNeeded || events.length > 0) this.#fresh = [];
      if (isNeeded) this.#feed({ kind: "events", events });
    }
  }

  /** Passes one input at a time. Inputs that result from it wait until it has been processed. */
  #feed(input: RunInput): void {
    if (this.#isFeeding) return void this.#inputs.push(input);
    this.#isFeeding = true;
    for (let next: RunInput | undefined = input; next !== undefined; next = this.#inputs.shift()) {
      if (this.#run!.isOver) continue;
      for (const output of this.#run!.step(next, this.#now())) this.#carryOut(output);
    }
    this.#isFeeding = false;
    this.#arm();
  }

  /** Milliseconds since the cluster was ready. */
  #now(): number {
    return (this.#world.time.us - this.#readyUs) / 1_000;
  }

  #carryOut(output: RunOutput): void {
    switch (output.kind) {
      case "call": {
        const { call } = output;
        this.#world.clients.call(call, (answer) => this.#feed({ kind: "returned", call: call.id, answer }));
        break;
      }
      case "fault": {
        const { id, action } = output;
        this.#world.act(action, (error) =>
          this.#feed({ kind: "done", id, ...(error === undefined ? {} : { error }) }),
        );
        break;
      }
      case "step": {
        const { kind: _, ...step } = output;
        this.#tellWaiting();
        this.#world.lab("step", step);
        break;
      }
      case "request":
        this.#world.lab("client-request", output.request);
        break;
      case "load":
        this.#world.lab("load", output.load as Detail);
        break;
      case "played":
        throw new RangeError("A simulated run is never open.");
      case "observe":
        this.#world.keepDisks(output.label);
        this.#feed({ kind: "observed", id: output.id, views: this.#world.views() });
        break;
    }
  }

  #tellWaiting(): void {
    const { hand } = this.#world;
    if (hand !== null) this.#options.onWaiting?.(hand.waiting);
  }

  #arm(): void {
    const deadline = this.#run?.deadline ?? null;
    if (deadline === null) return;
    const { time } = this.#world;
    const at = Math.max(time.us, this.#readyUs + Math.ceil(deadline * 1_000));
    if (at >= this.#tickAtUs) return;
    this.#tickAtUs = at;
    time.at(at, () => {
      if (this.#tickAtUs !== at) return;
      this.#tickAtUs = Infinity;
      this.#feed({ kind: "tick" });
    });
  }

  #record(node: NodeId, life: number, seq: number, events: readonly Emitted[]): void {
    this.#hash?.add(node, life, seq, events);
    this.#hasNews = true;
    const { keepEvents = true, onEvents } = this.#options;
    const run = this.#run;
    for (let index = 0; index < events.length; index++) {
      const event = events[index]!;
      const { type } = event;
      this.#count += 1;
      const isMessage = type === "send" || type === "receive";
      const isKept = isMessage ? this.#keepsMessages : keepEvents !== false;
      const isUsed = !isMessage && (run === null ? this.#watch.usesEvent(event) : run.usesEvent(event, node));
      const isPassed = run !== null && (isUsed || this.#hasEventSteps);
      if (!isKept && !isUsed && !isPassed && onEvents === undefined) continue;
      const whole = recorded(this.#count, node, life, seq + index, event);
      if (isKept) this.#events.push(whole);
      if (onEvents !== undefined) this.#unreported.push(whole);
      if (isPassed) this.#fresh.push(whole);
      if (isUsed && run === null) this.#watch.see(whole);
      this.#isNeeded ||= isUsed && run !== null;
    }
    if (this.#unreported.length >= reportMax) this.#report();
    if (keepEvents !== false && this.#count > keptEventsMax) {
      this.#broken ??= `The run has more than ${keptEventsMax} events and was ended: make it shorter.`;
    }
  }

  #report(): void {
    if (this.#unreported.length === 0) return;
    const events = this.#unreported;
    this.#unreported = [];
    this.#options.onEvents?.(events);
  }
}

/** Most events in one call of `onEvents`. */
const reportMax = 1_000;
