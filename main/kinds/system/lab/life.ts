/**
 * One life of a node that is a real server: all its processes, from the set-up to the end of the last one. The server
 * knows nothing of the lab, so this class answers the lab in its place. When one process ends, the node ends,
 * unless that process has `restart`.
 */
import { setTimeout as wait } from "node:timers/promises";
import type { NodeId } from "../../../../shared/ids.ts";
import type { LinkFaults } from "../../../../shared/lab/network/link.ts";
import type { PlannedProcess } from "../../../../shared/kinds/system/plan.ts";
import { escapeLine } from "../../../../shared/text/escape.ts";
import { messageOf } from "../../../../shared/text/phrases.ts";
import type { LabToNode } from "../../../worker/control.ts";
import type { NodeExit, NodeListener, NodeProcess } from "../../../lab/backend.ts";
import { type ProcessFacts, processTable } from "../../../lab/hosting/process-table.ts";
import { isEndedFromOutside } from "../../../lab/hosting/outside-signal.ts";
import { isFrozen, untilFrozen } from "../../../lab/processes/process-host.ts";
import type { Command, Exit } from "./command.ts";
import type { Host, Hosted, Opened } from "./host.ts";
import { type Listener, listenersOf } from "./listeners.ts";
import { RoleSamples } from "./role-samples.ts";
import { endedByItself, endHeadline, listensInPublic, neverStops, restarts } from "./sentences.ts";
import { PortTaken, Start, StartFailure } from "./start.ts";

const beatMs = 1_000;
const startTriesMax = 3;
const usualStopMs = 10_000;
/** A server may open further ports a while after it is ready, so it is looked at once more at this beat. */
const secondLookBeat = 5;
/** The wait before a restart. A process is in a loop if it ends soon after its last restart. */
const restartMs = { first: 100, inLoop: 1_000 };
/** A restarted process must run this long to count as back: in a loop, twice as long as the last time. */
const steadyMs = { least: 2_000, most: 10_000 };

type Ending = Pick<NodeExit, "code" | "signal">;
const killed: Ending = { code: null, signal: "SIGKILL" };
const stopped: Ending = { code: 0, signal: null };

const isDaemonised = ({ code, hasLeftProcesses }: Exit): boolean => code === 0 && hasLeftProcesses;

export class Life implements NodeProcess, Hosted {
  readonly #node: NodeId;
  readonly #host: Host;
  readonly #listener: NodeListener;
  /** The commands that have not ended, each with its plan unless it belongs to the set-up. */
  readonly #commands = new Map<Command, PlannedProcess | null>();
  /** For each process that was restarted, the time from which it counts as running again. */
  readonly #steadyAt = new Map<PlannedProcess, number>();
  readonly #ending = new AbortController();
  readonly #beat = setInterval(() => this.#onBeat(), beatMs);
  /** Aborts when a start is given up for a port that is taken. */
  #attempt = new AbortController();
  #start: Start | null = null;
  #roles: RoleSamples | null = null;
  #links: Readonly<Record<string, LinkFaults>> = {};
  #pid: number | null = null;
  #beatsSinceReady: number | null = null;
  #isPaused = false;
  #isStopping = false;

  constructor(node: NodeId, host: Host, listener: NodeListener) {
    this.#node = node;
    this.#host = host;
    this.#listener = listener;
    const life = host.trace.begin(node);
    host.trace.local(node, "start", {});
    const isNew = !host.lives.has(node);
    host.lives.set(node, this);
    this.#begin(life, isNew).catch((error: unknown) => this.#failToStart(error));
  }

  /** That of its first process, or of the set-up command that runs. Null while the set-up waits. */
  get pid(): number | null {
    return this.#pid ?? this.#commands.keys().next().value?.pid ?? null;
  }

  get stage(): Hosted["stage"] {
    if (this.#hasEnded) return "ended";
    return this.#beatsSinceReady === null ? (this.#start?.stage ?? "set-up") : "ready";
  }

  get waitsFor(): string | null {
    return this.#start?.waitsFor ?? null;
  }

  get role(): string | null {
    return this.#hasEnded ? null : (this.#roles?.latest ?? null);
  }

  get pids(): Record<string, number> {
    return Object.fromEntries(this.#running.map(({ name, pid }) => [name, pid]));
  }

  /** A clause about a process that is not back from its restart, or null. */
  async unsteadiness(): Promise<string | null> {
    for (const [planned, at] of this.#steadyAt) {
      if (performance.now() < at) return `${planned.name} has just been restarted`;
      if (!(await this.#start!.listens(planned))) return `${planned.name} does not listen since its restart`;
    }
    return null;
  }

  processesIn(table: readonly ProcessFacts[]): number[] {
    return this.#running.flatMap(({ tree }) => tree.membersIn(table));
  }

  /** The other messages are about disks, clocks, members, rules and slow motion, which real servers do not have. */
  send(message: LabToNode): void {
    if (message.kind === "links") {
      this.#reportLinks();
      this.#links = message.links;
      this.#host.opened?.network.setLinks(this.#node, message.links);
    } else if (message.kind === "fence") {
      queueMicrotask(() => {
        this.#host.flush();
        this.#reportLinks();
        this.#listener.onMessage(message);
      });
    } else if (message.kind === "stop") {
      void this.#stop();
    }
  }

  signal(): void {
    this.#end(killed);
  }

  /** The cluster ends, and its folders with it, so nothing needs to be flushed. */
  close(): void {
    this.#end(this.stage === "ready" ? stopped : killed);
  }

  freeze(): Promise<void> {
    return this.#setPaused(true);
  }

  thaw(): Promise<void> {
    return this.#setPaused(false);
  }

  /** When the first process was stopped or continued from outside, the rest of the node follows it. */
  async isFrozen(): Promise<boolean | null> {
    const seen = await isFrozen(this.pid);
    if (seen !== null && seen !== this.#isPaused) await this.#setPaused(seen);
    return this.#hasEnded ? null : seen;
  }

  get #hasEnded(): boolean {
    return this.#ending.signal.aborted;
  }

  get #running(): Command[] {
    return [...this.#commands.keys()].filter(({ hasExited }) => !hasExited);
  }

  /** Only in its first life has a node nothing to lose, so only then is a port chosen again. */
  async #begin(life: number, isNew: boolean): Promise<void> {
    const [node, host] = [this.#node, this.#host];
    const parts = await host.open();
    for (let tries = 1; ; tries += 1) {
      this.#ending.signal.throwIfAborted();
      this.#attempt = new AbortController();
      const { signal } = this.#attempt;
      try {
        return await this.#tryStart(life, isNew, parts, AbortSignal.any([this.#ending.signal, signal]));
      } catch (thrown) {
        const error: unknown = signal.reason ?? thrown;
        if (!(error instanceof PortTaken) || !isNew || tries === startTriesMax) throw error;
        await this.#giveUpAttempt();
        if (this.#hasEnded || !(await host.choosePortAgain(node, error.port))) throw error;
      }
    }
  }

  async #tryStart(life: number, isNew: boolean, parts: Opened, signal: AbortSignal): Promise<void> {
    const [node, host] = [this.#node, this.#host];
    const isFirst = !host.served.has(node);
    parts.network.setLinks(node, this.#links);
    parts.network.setStatus(node, "running");
    this.#start = new Start(node, host, parts, { signal, adopt: (...given) => this.#adopt(...given) });
    await this.#start.run(isFirst);
    signal.throwIfAborted();
    const listeners = await this.#lookAtProcesses();
    if (isNew) await this.#start.doubtPorts(listeners);
    const driver = parts.drivers.get(node);
    if (driver !== undefined) this.#roles = new RoleSamples(node, driver, host.trace, signal);
    if (isFirst) await this.#roles?.first;
    signal.throwIfAborted();
    this.#beatsSinceReady = 0;
    host.served.add(node);
    host.flush();
    this.#listener.onMessage({ kind: "ready", life, pid: this.pid! });
  }

  async #giveUpAttempt(): Promise<void> {
    this.#attempt.abort();
    this.#pid = null;
    this.#start!.stage = "set-up";
    this.#host.workplace.noteSharedMemory();
    for (const { tree } of this.#running) tree.signal("SIGKILL");
    this.#host.opened!.network.setStatus(this.#node, "down");
    await Promise.all(Array.from(this.#commands.keys(), (command) => command.ended));
  }

  #adopt(command: Command, planned: PlannedProcess | null): void {
    this.#commands.set(command, planned);
    if (planned !== null) this.#pid ??= command.pid;
    void this.#follow(command, planned, this.#attempt);
  }

  async #follow(command: Command, planned: PlannedProcess | null, attempt: AbortController): Promise<void> {
    const exit = await command.ended;
    this.#commands.delete(command);
    if (planned === null) return;
    if (planned.restart && this.#host.served.has(this.#node) && !isDaemonised(exit))
      return this.#restart(command, planned, exit).catch((error: unknown) => this.#failToStart(error));
    const mayLackPort = this.stage !== "ready" && !this.#hasEnded && exit.signal === null && exit.code !== 0;
    const taken = mayLackPort ? await this.#start!.takenPortOf(planned) : null;
    if (taken !== null && this.stage !== "ready") attempt.abort(taken);
    if (!attempt.signal.aborted) this.#onEnded(command, exit);
  }

  #onEnded(command: Command, exit: Exit): void {
    if (this.#isStopping || this.#hasEnded) return;
    const culprit = { node: this.#node, name: command.name, lines: command.lastLines() };
    const hasServed = this.stage === "ready";
    const sentence = endedByItself(culprit, exit, hasServed, this.#start!.surroundingsOf(command));
    // A kill from outside leaves the node "killed", as it does for other kinds.
    const isError = exit.signal !== "SIGKILL" || !hasServed;
    const crash = { crashed: command.name, headline: escapeLine(endHeadline(culprit, exit, hasServed)) };
    this.#fail("ended", sentence, exit, isError, this.#isCrash(exit) ? crash : {});
  }

  /** A cluster that never started, an included database and a signal from outside say nothing about the system under test. */
  #isCrash(exit: Exit): boolean {
    const { served, setup } = this.#host;
    const isUnderTest = served.size === setup.nodes.length && this.#host.partOf(this.#node).name === "";
    return isUnderTest && !isDaemonised(exit) && !isEndedFromOutside(exit);
  }

  /** The node's life goes on, and so do its other processes. */
  async #restart(ended: Command, planned: PlannedProcess, exit: Exit): Promise<void> {
    if (this.#isStopping || this.#hasEnded) return;
    const node = this.#node;
    const { network } = this.#host.opened!;
    const text = escapeLine(restarts({ node, name: ended.name, lines: ended.lastLines() }, exit));
    this.#host.trace.local(node, "misbehaved", { kind: "restarted", text });
    const ranMs = performance.now() - ended.startedAt;
    const isInLoop = this.#steadyAt.has(planned) && 2 * ranMs < steadyMs.most;
    this.#steadyAt.set(planned, Infinity);
    if (this.#commands.size === 0) network.setStatus(node, "down");
    do await wait(isInLoop ? restartMs.inLoop : restartMs.first, undefined, { signal: this.#ending.signal });
    while (this.#isPaused);
    if (this.#isStopping) return;
    const { pid } = await this.#start!.relaunch(planned);
    if (this.#pid === ended.pid) this.#pid = pid;
    this.#steadyAt.set(planned, performance.now() + Math.max(steadyMs.least, isInLoop ? 2 * ranMs : 0));
    network.setStatus(node, "running");
  }

  async #setPaused(isPaused: boolean): Promise<void> {
    if (this.#hasEnded) return;
    const { network } = this.#host.opened!;
    this.#isPaused = isPaused;
    this.#roles?.setPaused(isPaused);
    if (isPaused) network.setStatus(this.#node, "paused");
    for (const { tree } of this.#running) tree.signal(isPaused ? "SIGSTOP" : "SIGCONT");
    if (!isPaused) network.setStatus(this.#node, "running");
    await Promise.all(this.#running.map(({ pid }) => untilFrozen(pid, isPaused)));
  }

  async #stop(): Promise<void> {
    if (this.#hasEnded || this.#isStopping) return;
    if (this.stage !== "ready") return this.#end(killed);
    const { setup, misbehaviours } = this.#host;
    const { stopMs = usualStopMs } = setup;
    this.#isStopping = true;
    const signalOf = (command: Command) => this.#commands.get(command)?.stop ?? "SIGTERM";
    const ended = Promise.all(Array.from(this.#commands.keys(), (command) => command.ended));
    // A server may refuse while it is busy, as Redis does during its first snapshot. So it is asked twice.
    for (let round = 0; round < 2; round += 1) {
      for (const command of this.#running) command.tree.ask(signalOf(command));
      await Promise.race([ended, wait(stopMs / 2, undefined, { ref: false })]);
    }
    const [left] = this.#running;
    if (left === undefined || this.#hasEnded) return this.#end(stopped);
    const culprit = { node: this.#node, name: left.name, lines: left.lastLines() };
    misbehaviours.warn(this.#node, "never-stops", () => neverStops(culprit, signalOf(left), stopMs));
    this.#end(killed);
  }

  #onBeat(): void {
    this.#reportLinks();
    if (this.#beatsSinceReady === null) {
      this.#listener.onMessage({ kind: "starting" });
      this.#host.workplace.noteSharedMemory();
    } else if ((this.#beatsSinceReady += 1) === secondLookBeat) {
      void this.#lookAtProcesses();
    }
  }

  async #lookAtProcesses(): Promise<Listener[]> {
    this.#host.workplace.noteSharedMemory();
    const listeners = await listenersOf(this.processesIn(processTable("new")));
    const open = listeners.filter(({ isLoopback }) => !isLoopback).map(({ address }) => address);
    if (open.length > 0 && !this.#hasEnded)
      this.#host.misbehaviours.warn(this.#node, "not-loopback", () => listensInPublic(this.#node, open));
    return listeners;
  }

  #reportLinks(): void {
    if (this.#start === null) return;
    this.#listener.onMessage({ kind: "links", counts: this.#host.opened!.network.countsFrom(this.#node) });
  }

  #failToStart(error: unknown): void {
    if (error instanceof StartFailure) return this.#fail(error.kind, error.message, killed);
    const reason = messageOf(error).replace(/\.$/, "");
    this.#fail("cannot-start", `${this.#node} cannot be started: ${reason}.`, killed);
  }

  #fail(kind: string, text: string, ending: Ending, isError = true, fields: object = {}): void {
    if (this.#hasEnded) return;
    const sentence = escapeLine(text);
    this.#host.misbehaviours.fail(this.#node, kind, sentence, fields);
    if (isError) this.#listener.onMessage({ kind: "failed", message: sentence });
    this.#end(ending);
  }

  #end(ending: Ending): void {
    if (this.#hasEnded) return;
    this.#ending.abort();
    clearInterval(this.#beat);
    const { workplace, opened } = this.#host;
    workplace.noteSharedMemory();
    for (const { tree } of this.#running) tree.signal("SIGKILL");
    opened?.network.setStatus(this.#node, "down");
    opened?.clients.giveUpAt(this.#node);
    const ends = Array.from(this.#commands.keys(), (command) => command.ended);
    // A lab that closes does not wait for a node without a process.
    if (ends.length === 0) this.#report(ending);
    else void Promise.all(ends).then(() => this.#report(ending));
  }

  #report({ code, signal }: Ending): void {
    this.#host.flush();
    this.#reportLinks();
    this.#listener.onExit({ code, signal, stderrTail: "", isReported: true });
  }
}
