/**
 * A cluster of real processes as a scenario's run uses it: calls, acts, observations, events, and whether it is ready.
 */
import { LabError } from "../../shared/contract/errors.ts";
import type { LabEventDetails } from "../../shared/events/names.ts";
import { withoutAbsent } from "../../shared/fields.ts";
import { asNodeId } from "../../shared/ids.ts";
import type {
  CallAnswer,
  ClientCall,
  FaultAction,
  NodeView,
  StepBegun,
} from "../../shared/scenario/run.types.ts";
import { dialectOf, watchOf } from "../../shared/kinds/dialects.ts";
import type { KindWatch } from "../../shared/scenario/run/kind-watch.ts";
import type { Scenario } from "../../shared/scenario/schema.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { Cluster } from "../lab/cluster.ts";
import { DataDir } from "../lab/data-dir.ts";
import type { ManagedNode } from "../lab/processes/managed-node.ts";
import { Sessions } from "../sessions/sessions.ts";
import type { ClusterSettings } from "../lab/processes/supervisor.ts";
import { RealDisks } from "./real-disks.ts";
import { carryOut } from "./real-faults.ts";
import type { RequestRecord } from "../../shared/overload/retrying.ts";
import { failed } from "../../shared/scenario/client-answers.ts";
import type { NodeBackend } from "../lab/backend.ts";
import type { KindRun } from "./kind-run.ts";
import { asSeenByClient, type CallEnding, callNote } from "../../shared/scenario/call-notes.ts";
import { NoAnswer } from "../../shared/lab/answers.ts";
import { recordedConditions } from "../../shared/scenario/recorded-conditions.ts";
import { afterAwake } from "../standstill.ts";

/** Watches a run while it is being recorded. */
export interface Audience {
  /** Is given the folder into which the run is recorded. It exists until the run has ended. */
  admitTo(sessions: Sessions): void;
  onRecorded(session: string, events: RecordedEvent[]): void;
}

export type ServerPorts = Readonly<Record<string, ReturnType<NonNullable<NodeBackend["portsOf"]>>>>;

export interface RealWorldOptions {
  readonly scenario: Scenario;
  readonly backend: NodeBackend;
  readonly version: string;
  /** A temporary folder; its owner deletes it. */
  readonly scratch: string;
  /** Takes the place of the scenario's `logDir`. */
  readonly logDir?: string | undefined;
  readonly audience?: Audience;
  readonly kindRun?: KindRun | undefined;
}

/** A cluster that is not ready by then has failed. */
const usualReadyMs = 60_000;
/** The host of real servers has limits of its own, and says what is missing. It must get its turn first. */
const readyMsOf = ({ cluster: { system } }: Scenario) => usualReadyMs + (system?.readyMs ?? 0);

export class RealWorld {
  /** Everything recorded so far. */
  readonly events: RecordedEvent[] = [];
  /** Sees the events until the run takes them over. */
  readonly watch: KindWatch;
  onEvents: ((events: readonly RecordedEvent[]) => void) | null = null;
  /** Receives a sentence when the cluster or its recording has failed by itself. */
  onBroken: ((why: string) => void) | null = null;
  readonly #scenario: Scenario;
  readonly #dataDir: DataDir;
  readonly #sessions: Sessions;
  readonly #cluster: Cluster;
  readonly #disks: RealDisks;
  readonly #audience: Audience | undefined;
  readonly #kindRun: KindRun | undefined;
  #isClosed = false;
  #broken: string | null = null;
  #onWatchReady: (() => void) | null = null;
  #onBrokenEarly: (() => void) | null = null;

  constructor(options: RealWorldOptions) {
    const { scenario, backend, version, scratch, audience } = options;
    this.#kindRun = options.kindRun;
    this.#scenario = scenario;
    this.#audience = audience;
    this.watch = watchOf(scenario.cluster);
    this.#dataDir = new DataDir(scratch);
    this.#sessions = new Sessions(this.#dataDir.sessions, version);
    this.#cluster = new Cluster({
      settings: settingsOf(options),
      backend,
      dataDir: this.#dataDir,
      sessions: this.#sessions,
      opsPerSecond: 0,
      title: scenario.name,
      scenario: recordedConditions(scenario),
      readyMs: readyMsOf(scenario),
      onChange: () => undefined,
      onRecorded: (events) => this.#recorded(events),
      // Information about things that the scenario does on purpose is not a failure of the cluster.
      onNotice: (level, sentence) => level !== "info" && this.#fail(sentence),
    });
    this.#disks = new RealDisks(this.#cluster, scenario);
    audience?.admitTo(this.#sessions);
  }

  /** Returns null when the cluster is ready, otherwise the reason why it is not. */
  async start(signal: AbortSignal | undefined): Promise<string | null> {
    const readyMs = readyMsOf(this.#scenario);
    const { promise: givenUp, resolve } = Promise.withResolvers<void>();
    const giveUp = () => resolve();
    this.#onBrokenEarly = giveUp;
    signal?.addEventListener("abort", giveUp);
    const cancel = afterAwake(readyMs, giveUp);
    try {
      await Promise.race([this.#cluster.start(this.#scenario.cluster.nodes), givenUp]);
      this.#onWatchReady = resolve;
      if (!this.watch.isReady && this.#nodes().every(({ status }) => status === "running")) await givenUp;
    } finally {
      cancel();
      this.#onWatchReady = null;
      signal?.removeEventListener("abort", giveUp);
    }
    if (signal?.aborted === true) return "The run was cancelled.";
    const first = this.#nodes().find(({ status }) => status === "failed");
    if (first !== undefined) return `The cluster did not start: ${first.state.error ?? first.id}`;
    if (this.#broken !== null) return this.#broken;
    return this.#cluster.isReady && this.watch.isReady
      ? null
      : `The cluster was not ready after ${readyMs / 1000} s.`;
  }

  /** By node and name, the ports that real servers bind. */
  get ports(): ServerPorts {
    const { backend } = this.#cluster;
    return Object.fromEntries(this.#nodes().map(({ id }) => [id, backend.portsOf?.(id) ?? {}]));
  }

  get password(): string {
    return this.#cluster.backend.password ?? "";
  }

  get starting(): string[] {
    return this.#nodes().flatMap(({ id, status }) => (status === "starting" ? id : []));
  }

  /** Always resolves. */
  async call(call: ClientCall): Promise<CallAnswer> {
    const { supervisor, backend, recorder } = this.#cluster;
    const sentAt = backend.now?.();
    const end = (given: CallAnswer, ending: CallEnding): CallAnswer => {
      const answer = asSeenByClient(call, given, ending);
      const note = sentAt === undefined ? null : callNote(call, answer, backend.now!() - sentAt, ending);
      if (note !== null && !this.#isClosed) recorder.lab(note[0], note[1]);
      return answer;
    };
    if (!supervisor.has(call.node))
      return end(failed("unreachable", `There is no node "${call.node}" here.`, true), "unanswered");
    try {
      const answer = await backend.ask(call.node, call.request, call.client);
      return end(answer, answer.ok ? "usual" : "unusual");
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      return end(
        failed(error.code, error.message, error.definite),
        error instanceof NoAnswer ? "unanswered" : "unusual",
      );
    }
  }

  /** Returns null when the act has taken effect, otherwise a sentence that says why it is not possible. */
  async act(action: FaultAction): Promise<string | null> {
    try {
      await carryOut(this.#cluster, this.#disks, this.#kindRun?.stretched(action) ?? action);
      return null;
    } catch (error) {
      if (error instanceof LabError) return error.message;
      throw error;
    }
  }

  recordRequest(request: RequestRecord): void {
    this.#cluster.recorder.lab("client-request", request);
  }

  recordLoad(load: LabEventDetails["load"]): void {
    this.#cluster.recorder.lab("load", load);
  }

  recordStep(step: StepBegun): void {
    this.#cluster.recorder.lab("step", step);
  }

  /**
   * The state that every node shows, with all events that led to it recorded. Disks that are needed later are copied.
   */
  async observe(label: string): Promise<NodeView[]> {
    await this.#disks.keep(label);
    const views = await Promise.all(this.#nodes().map((node) => this.#viewOf(node)));
    await this.#cluster.recordAll();
    return views;
  }

  /** Like `observe`, but a node that does not answer any more counts as not running. */
  async observeLast(): Promise<NodeView[]> {
    const views = await Promise.all(
      this.#nodes().map((node) => this.#viewOf(node).catch(() => absent(node))),
    );
    await this.#cluster.recordAll();
    return views;
  }

  /** Ends every process. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.onEvents = null;
    this.onBroken = null;
    await this.#cluster.close();
    this.#sessions.close();
    this.#dataDir.close();
  }

  async #viewOf(node: ManagedNode): Promise<NodeView> {
    if (node.status !== "running") return absent(node);
    try {
      const { backend } = this.#cluster;
      const ready = (await backend.readinessOf?.(node.id)) ?? true;
      const view = { ...(await backend.view(node.id)), ...(ready !== true && { unready: ready }) };
      return { ...view, node: asNodeId(node.id), running: true };
    } catch (error) {
      // The node may have ended in between.
      if (node.status !== "running") return absent(node);
      throw error;
    }
  }

  #nodes(): ManagedNode[] {
    return this.#cluster.supervisor.all();
  }

  #recorded(events: RecordedEvent[]): void {
    for (const event of events) this.events.push(event);
    this.#audience?.onRecorded(this.#cluster.recorder.file.meta.id, events);
    const { fatalIn } = dialectOf(this.#scenario.cluster).real ?? {};
    const fatal = fatalIn && events.find((event) => fatalIn(event) !== null);
    if (fatal !== undefined) this.#fail(fatalIn!(fatal)!);
    if (this.onEvents !== null) return this.onEvents(events);
    for (const event of events) this.watch.see(event);
    if (this.#onWatchReady !== null && this.watch.isReady && this.#cluster.isReady) this.#onWatchReady();
  }

  #fail(why: string): void {
    this.#broken ??= why;
    this.#onBrokenEarly?.();
    this.onBroken?.(why);
  }
}

const absent = ({ id }: ManagedNode): NodeView => ({ node: asNodeId(id), running: false });

function settingsOf({ scenario, scratch, logDir, kindRun }: RealWorldOptions): ClusterSettings {
  const { cluster, network = {} } = scenario;
  const { clocks: clockStore = "sqlite", ...storage } = cluster.storage ?? {};
  return {
    name: "scenario",
    clockStore: cluster.clocks === "durable" ? clockStore : "memory",
    storage: withoutAbsent({ ...storage, logDir }),
    scratch,
    link: withoutAbsent(kindRun?.stretchedLink(network) ?? network),
  };
}
