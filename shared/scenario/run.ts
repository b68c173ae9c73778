/**
 * The interpreter of a scenario. Like a node, it is a state machine: its inputs are the time and the events of the
 * world, and its outputs are requests to the world. So the same scenario and seed make the same requests to the real
 * cluster and to the simulated one.
 *
 * A run plays its steps, and at the same time the plan of its storm and load. Then it waits for the answers of calls
 * under way, and continues for as long as the scenario's `end` says. A load is followed by its ending, with the final
 * reads (./workload/ending.ts). At last the run asks every node for its state once more, and is over. Events are
 * processed and forgotten, so only the list of calls grows.
 *
 * An open run gets its steps one by one while it plays, from a test. It goes on until it is told that no more will come.
 */
import type { NodeId, TimeMs } from "../ids.ts";
import type { RecordedEvent, TraceEvent } from "../events/event.ts";
import { clientOf, dialectOf, watchOf } from "../kinds/dialects.ts";
import { planOf, seedsOf } from "./plan.ts";
import type { CallRecord, EndingRecord, NodeView, RunInput, RunOutput, RunRecord } from "./run.types.ts";
import { isTracedLikeSession } from "./saved.ts";
import { Acts } from "./run/acts.ts";
import type { AwaitedFault } from "./run/awaited-fault.ts";
import { ClusterWatch } from "./run/cluster.ts";
import type { KindWatch } from "./run/kind-watch.ts";
import { clientAt, clientsOf, loadEventOf, type PlannedLoad } from "./planned-loads.ts";
import { Planned } from "./run/planned.ts";
import { type Progress, Steps } from "./run/steps.ts";
import { Timers } from "./run/timers.ts";
import type { Scenario } from "./schema.ts";
import { listed } from "../text/listed.ts";
import { formatDuration } from "../text/settings/phrases.ts";
import { Ending } from "./workload/ending.ts";
import { FreeLoad } from "./workload/free-load.ts";
import { RetryingLoad } from "./workload/retrying-load.ts";
import { ReplayedLoad } from "./workload/replayed-load.ts";

/** How long the run waits for calls at the end. It is longer than any world lets a client wait for an answer. */
const answerLimitMs = 15_000;
/** The label of the last request for the nodes' states. */
const finalLabel = "end";

export class ScenarioRun {
  readonly #scenario: Scenario;
  readonly #gapMs: TimeMs;
  readonly #timers = new Timers();
  readonly #cluster: ClusterWatch;
  readonly #acts: Acts;
  readonly #steps: Steps;
  readonly #planned: Planned;
  readonly #awaited: readonly AwaitedFault[];
  readonly #load: FreeLoad | ReplayedLoad | undefined;
  readonly #ending: Ending;
  /** False when most expectations judge the run as it was before its ending. */
  readonly #showsEnding: boolean;
  /** The time of the events at which the run began. */
  startedAt: TimeMs = 0;
  #ended: EndingRecord | undefined;
  #outputs: RunOutput[] = [];
  /** True when nodes may still work on attempts that their clients have abandoned. */
  readonly #hasClient: boolean;
  #phase: "new" | "limiting" | "playing" | "answers" | "end" | "ending" | "observing" | "over" = "new";
  #broken: string | null = null;
  #reachedEnd = false;
  #endsLoadEarly = false;
  #final: readonly NodeView[] = [];

  /**
   * `seed`: 0 to 2^53 - 1, for the storm and the load. The first `step` begins the run, so the cluster must be ready.
   * `watch` has seen the events up to then.
   */
  constructor(written: Scenario, seed: number, watch: KindWatch = watchOf(written.cluster), isOpen = false) {
    // The steps of an open run are added to this copy, where the ending sees them too.
    const scenario = { ...written, steps: [...written.steps] };
    this.#scenario = scenario;
    const dialect = dialectOf(scenario.cluster);
    this.#gapMs = dialect.stepGapMs?.(scenario) ?? 0;
    watch.start(scenario.steps.flatMap(({ when }) => when ?? []));
    this.#cluster = new ClusterWatch(scenario.cluster, watch);
    const timers = this.#timers;
    const emit = (output: RunOutput) => {
      if (this.#phase !== "observing" && this.#phase !== "over") this.#outputs.push(output);
    };
    this.#acts = new Acts({
      timers,
      cluster: this.#cluster,
      namesClients: isTracedLikeSession(scenario),
      emit,
    });
    const parts = { timers, acts: this.#acts, cluster: this.#cluster };
    this.#steps = new Steps({
      ...parts,
      steps: scenario.steps,
      isOpen,
      goesOn: scenario.unstaged !== undefined,
      gapMs: this.#gapMs,
      began: ({ step, ...progress }, namedRequests) =>
        emit({ kind: "step", number: step, ...progress, namedRequests }),
      ended: (number, answer) => isOpen && emit({ kind: "played", number, answer }),
      failed: (why) => this.#end(why),
    });
    const client = clientOf(scenario.cluster);
    const { realTime } = client;
    const Load = scenario.load?.replay ? ReplayedLoad : FreeLoad;
    this.#load = realTime && scenario.load && new Load(scenario, seedsOf(seed).loadSeed, client, this.#acts);
    const calm = realTime ? 0 : (scenario.calm ?? 0);
    this.#awaited = dialect.awaitedFaults?.(scenario, this.#acts) ?? [];
    const plan = planOf(scenario, seed);
    const retrying =
      clientsOf(plan).length === 0
        ? undefined
        : new RetryingLoad({
            ...parts,
            policyAt: (at) => clientAt(plan, at),
            seed: seedsOf(seed).loadSeed,
            mayRepeat: dialect.repeatableWrites?.(scenario, plan) ?? (() => true),
            record: (request) => emit({ kind: "request", request }),
          });
    this.#hasClient = retrying !== undefined;
    const loadChanged = (load: PlannedLoad): void => emit({ kind: "load", load: loadEventOf(load) });
    this.#planned = new Planned({ ...parts, plan, calm, awaited: this.#awaited, retrying, loadChanged });
    this.#ending = new Ending({ ...parts, scenario, client, dialect });
    this.#showsEnding = realTime?.showsEnding ?? false;
  }

  /** The latest time for the next `tick`; null when only other inputs are needed. */
  get deadline(): TimeMs | null {
    return this.isOver ? null : this.#timers.deadline;
  }

  /** Whether events of this kind always matter to the interpreter. */
  usesEvent(event: Pick<TraceEvent, "type" | "op" | "name">, node: NodeId): boolean {
    return this.#cluster.usesEvent(event, node);
  }

  /** True when all events matter now. Otherwise only those for which `usesEvent` is true have to be passed. */
  usesAllEvents(now: TimeMs): boolean {
    return this.#steps.isWatching || this.#timers.isDue(now);
  }

  get isOver(): boolean {
    return this.#phase === "over";
  }

  /** The calls in the order of their invocation. */
  get calls(): readonly CallRecord[] {
    return this.#acts.calls.records;
  }

  /** The actions of the steps so far, with their times. */
  get begun(): Readonly<Steps["begun"]> {
    return this.#steps.begun;
  }

  /** One sentence that says why the run ended early. The verdict is then unknown. */
  get broken(): string | null {
    return this.#broken;
  }

  /** True when all steps and waits are over, whatever the last look at the nodes finds. */
  get reachedEnd(): boolean {
    return this.#reachedEnd;
  }

  /** The latest step that has begun, for the player. */
  get progress(): Progress {
    return this.#steps.progress;
  }

  /** What happens now, as a clause, beside the steps or after them. */
  get doing(): string | undefined {
    const { load, storm } = this.#scenario;
    const parts = [
      load ? `a load for ${formatDuration(load.for)}` : [],
      storm ? `a storm for ${formatDuration(storm.for)}` : [],
    ].flat();
    return (
      this.#ending.doing ?? (this.#steps.progress.of === 0 && parts.length > 0 ? listed(parts) : undefined)
    );
  }

  /**
   * The record by which the run is judged. `final`: the states of the nodes at the end, if the run could not ask for
   * them itself.
   */
  record(events: readonly RecordedEvent[], final: readonly NodeView[] = this.#final): RunRecord {
    const { kind, settings, workload } = this.#scenario.cluster;
    return {
      kind,
      ...(settings && { settings }),
      ...(workload && { workload: { access: workload.access, source: workload.source } }),
      events,
      calls: this.calls,
      ...(this.#load && { sent: this.#load.clients.sent }),
      ...(this.#scenario.load?.replay && { isReplay: true }),
      snapshots: this.#acts.snapshots,
      final: this.#final.length > 0 ? this.#final : final,
      nodes: [...this.#cluster.everyNode],
      span: { from: this.startedAt, to: this.startedAt + this.#timers.now },
      stepFaults: this.#steps.faults,
      ...(this.#ended && { ending: this.#ended }),
    };
  }

  /**
   * Processes one input. `now` is in milliseconds since the cluster was ready and must never run backwards. The outputs
   * must be carried out in order. Throws a RangeError for an answer that was not asked for.
   */
  step(input: RunInput, now: TimeMs): readonly RunOutput[] {
    this.#timers.advance(now);
    this.#take(input);
    if (this.#phase === "new") this.#start();
    this.#proceed();
    this.#timers.ringDue();
    this.#proceed();
    const outputs = this.#outputs;
    this.#outputs = [];
    return outputs;
  }

  #take(input: RunInput): void {
    if (this.#phase === "over" || (this.#phase === "observing" && !endsObservation(input))) return;
    switch (input.kind) {
      case "tick":
        return;
      case "events":
        for (const event of input.events) {
          this.#cluster.see(event);
          this.#steps.see(event);
          for (const fault of this.#awaited) fault.see(event);
        }
        return;
      case "returned":
        return this.#acts.calls.returned(input.call, input.answer, this.#timers.now);
      case "done":
        return this.#acts.done(input.id, input.error);
      case "observed":
        return this.#acts.observed(input.id, input.views);
      case "next-step":
        return this.#steps.add(input.step);
      case "no-more-steps":
        this.#endsLoadEarly = input.endsLoad;
        return this.#steps.close();
      case "broken":
        this.#broken ??= input.why;
        this.#phase = "over";
    }
  }

  #start(): void {
    const { capacity } = this.#scenario.cluster;
    if (capacity === undefined) return this.#play();
    this.#phase = "limiting";
    this.#acts.perform({ name: "capacity", value: capacity }, (error) =>
      error === undefined ? this.#play() : this.#end(error),
    );
  }

  #play(): void {
    this.#phase = "playing";
    this.#steps.start();
    this.#planned.start();
    this.#load?.start();
  }

  #proceed(): void {
    if (this.#phase === "playing") {
      this.#steps.proceed();
      const isPlayed = this.#steps.areDone && this.#planned.isDone;
      if (isPlayed && this.#endsLoadEarly) this.#load?.stop();
      if (isPlayed && this.#load?.isOver !== false) this.#awaitAnswers();
    }
    if (this.#phase === "answers" && this.#acts.calls.underWay === 0) this.#goOnToEnd();
  }

  #awaitAnswers(): void {
    this.#phase = "answers";
    this.#timers.set(this.#timers.now + answerLimitMs, () => {
      if (this.#phase === "answers") this.#goOnToEnd();
    });
  }

  #goOnToEnd(): void {
    this.#phase = "end";
    this.#acts.calls.dropWaiting();
    const { isLimited } = this.#acts;
    if (isLimited) this.#acts.perform({ name: "capacity", value: "off" }, () => undefined);
    // A request that a node has admitted at the last moment may be forwarded, and then wait for its quorum.
    const drainMs = isLimited || this.#hasClient ? 2 * this.#scenario.cluster.requestTimeout : 0;
    const end = Math.max(this.#scenario.end, this.#gapMs, drainMs);
    if (end === 0) this.#beginEnding();
    else this.#timers.set(this.#timers.now + end, () => this.#beginEnding());
  }

  #beginEnding(): void {
    this.#phase = "ending";
    const ending = this.#ending;
    const start = (before?: EndingRecord["before"]) =>
      ending.start(() => {
        const { nodes, unready } = ending;
        if (ending.hasFinalReads) this.#ended = { nodes, unready, ...(before && { before }) };
        this.#end(null);
      });
    if (this.#showsEnding || !ending.hasFinalReads) return start();
    this.#acts.observe(finalLabel, (views) => {
      const before = { at: this.#timers.now, calls: this.calls.length, views };
      // Only its time tells an event of the ending from an earlier one.
      this.#timers.set(before.at + 1, () => start(before));
    });
  }

  /** Asks for the nodes' states once more and ends the run. */
  #end(broken: string | null): void {
    if (this.#phase === "observing") return;
    this.#broken ??= broken;
    this.#reachedEnd = this.#broken === null;
    this.#timers.clear();
    this.#acts.observe(finalLabel, (views) => {
      this.#final = views;
      this.#phase = "over";
    });
    this.#phase = "observing";
  }
}

/** While the run waits for the last states, all other inputs are ignored. */
const endsObservation = ({ kind }: RunInput) => kind === "observed" || kind === "broken";
