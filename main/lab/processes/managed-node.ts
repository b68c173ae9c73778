/**
 * One node as the lab manages it: its port and data directory, which stay, and its process, which may change.
 *
 * The status follows what the operating system reports, not what was requested: a node is "killed" when its process has
 * ended by SIGKILL, whoever sent it. `intent` only tells an expected end from an unexpected one.
 *
 * A node of a joined cluster has no process here, and no files. It runs while the lab has a contact with it.
 *
 * Guarantee: when an end is reported, everything that the node had written to its trace is recorded before the `exited`
 * event. So the lane of a killed node ends where its life ended.
 */
import type { NodeState } from "../../../shared/contract/contract.ts";
import { LabError } from "../../../shared/contract/errors.ts";
import type { ClockStoreKind, NodeStatus } from "../../../shared/contract/state.ts";
import type { LiveDiskFault, StorageSettings } from "../../../shared/contract/storage.ts";
import { withDiskFault } from "../../../shared/lab/disk-faults.ts";
import { checkPause, checkResume, checkUp, pidOf, pidToStop } from "../../../shared/lab/node-checks.ts";
import type { LabToNode, NodeToLab, NodeWaits } from "../../worker/control.ts";
import type { NodeContact, NodeExit, NodeLine, NodeListener, NodeProcess, NodeSetup } from "../backend.ts";
import { loopback } from "./ports.ts";
import { afterAwake, awakeNow } from "../../standstill.ts";

/** A starting node that is silent for this long has failed. */
const startMs = 15_000;
const stopMs = 10_000;
const killMs = 5_000;
/** A node whose event loop does not react for this long is not waited for. */
const fenceMs = 2_000;

/** Callbacks for everything that happens to a node. */
export interface NodeOwner {
  onSpawned(node: ManagedNode): void;
  onMessage(node: ManagedNode, message: NodeToLab): void;
  onReady(node: ManagedNode, life: number, pid: number): void;
  /** Called before the status changes. `expected` is false when the lab did not ask for the end. */
  /** `startFailure`: why it could not start, if that is known. */
  onExit(node: ManagedNode, exit: NodeExit, expected: boolean, startFailure: string | null): void;
  onChange(): void;
}

export class ManagedNode implements NodeSetup {
  readonly id: string;
  readonly port: number;
  address: string;
  readonly dataDir: string;
  /** Storage settings for the next process. */
  clockStore: ClockStoreKind;
  storage: StorageSettings;
  /** Faults that apply from the start of each future process. */
  lastingFaults: readonly LiveDiskFault[] = [];
  /** The kinds of those faults that end with the process after all. */
  readonly untilDown: Partial<Record<LiveDiskFault["kind"], boolean>> = {};
  life: number | null = null;
  /** From its answer to the latest fence. Null unless its time stood then. */
  waits: NodeWaits | null = null;
  readonly #owner: NodeOwner;
  #status: NodeStatus = "stopped";
  #error: string | null = null;
  #process: NodeProcess | null = null;
  #contact: NodeContact | null = null;
  #intent: "kill" | "stop" | "crash" | null = null;
  #lastFailure: string | null = null;
  #lastMessageAt = 0;
  #silence = 0;
  #ended: Promise<void> = Promise.resolve();
  #readyOrEnded: (() => void) | null = null;
  #queue: Promise<unknown> = Promise.resolve();
  #diskFaults: readonly LiveDiskFault[] = [];
  #fences = 0;
  readonly #fenced = new Map<number, () => void>();

  constructor(setup: NodeSetup, owner: NodeOwner) {
    this.id = setup.id;
    this.port = setup.port;
    this.address = `${loopback}:${setup.port}`;
    this.dataDir = setup.dataDir;
    this.clockStore = setup.clockStore;
    this.storage = setup.storage;
    this.#owner = owner;
  }

  get status(): NodeStatus {
    return this.#status;
  }

  get pid(): number | null {
    return this.#process?.pid ?? null;
  }

  /** Faults of the running process's disk since the last time they were healed, oldest first. */
  get diskFaults(): readonly LiveDiskFault[] {
    return this.#diskFaults;
  }

  get state(): NodeState {
    return {
      id: this.id,
      address: this.address,
      pid: this.pid,
      life: this.life,
      status: this.#status,
      clockStore: this.clockStore,
      storage: this.storage,
      dataDir: this.dataDir,
      error: this.#error,
      ...(this.#contact !== null && { clockOffsetMs: Math.round(this.#contact.clockOffsetMs()) }),
    };
  }

  /** Runs one act at a time. A kill does not wait in this queue. */
  inTurn<Result>(act: () => Promise<Result>): Promise<Result> {
    const turn = this.#queue.then(act, act);
    this.#queue = turn.catch(() => undefined);
    return turn;
  }

  send(message: LabToNode): void {
    this.#line?.send(message);
  }

  /**
   * Resolves when all earlier messages are in force, when the process has ended, or when it has not answered for a
   * while. A node that has announced its crash has ended by then.
   */
  async fence(kind: "fence" | "dial" = "fence", limitMs = fenceMs): Promise<void> {
    this.#fences += 1;
    const number = this.#fences;
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#fenced.set(number, resolve);
    this.send({ kind, number });
    if (this.#line !== null) await within(limitMs, promise);
    this.#fenced.delete(number);
    if (this.#intent === "crash") await within(killMs, this.#ended);
  }

  /** Returns how often it was called since the running node last said something. A slow disk is an excuse. */
  countSilence(): number {
    const isExcused = this.#status !== "running" || this.#diskFaults.length > 0;
    return (this.#silence = isExcused ? 0 : this.#silence + 1);
  }

  /** Resolves when the node serves; rejects with the node's own message when it does not. */
  async start(spawn: (listener: NodeListener) => NodeProcess): Promise<void> {
    if (this.#process !== null) throw new LabError("wrong_state", `${this.id} is running already.`);
    this.#intent = null;
    this.#lastFailure = null;
    this.#error = null;
    this.life = null;
    this.#diskFaults = this.lastingFaults;
    const { promise, resolve: ended } = Promise.withResolvers<void>();
    this.#ended = promise;
    const readyOrEnded = new Promise<void>((resolve) => (this.#readyOrEnded = resolve));
    this.#setStatus("starting");
    this.#process = spawn({
      onMessage: (message) => this.receive(message),
      onExit: (exit) => {
        this.#onExit(exit);
        ended();
      },
    });
    this.#owner.onSpawned(this);
    if (!(await this.#waitUnlessSilent(startMs, readyOrEnded))) {
      this.#lastFailure ??= `${this.id} was not ready within ${startMs / 1000} s.`;
      this.#process?.signal("SIGKILL");
      await within(killMs, this.#ended);
    }
    if (this.#process === null) {
      throw new LabError("node_failed", this.#error ?? `${this.id} was ended while it was starting.`);
    }
  }

  /** The lab has reached a node that it did not start. */
  connect(contact: NodeContact): void {
    ({
      address: this.address,
      life: this.life,
      clockStore: this.clockStore,
      storage: this.storage,
    } = contact);
    this.#contact = contact;
    this.#error = null;
    this.#setStatus("running");
  }

  /** The lab has no contact with a node that it did not start. `error` says why. */
  disconnect(status: "unreachable" | "stopped", error: string | null): void {
    this.#contact = null;
    this.#error = error;
    this.#lineClosed();
    this.#setStatus(status);
  }

  /** Ends the pause of a joined node and the faults of its disk, unless it has done so by itself. */
  endFaults(): void {
    this.send({ kind: "thaw" });
    this.send({ kind: "disk", fault: { kind: "heal" } });
    this.#diskFaults = [];
    if (this.#status === "paused") this.#setStatus("running");
  }

  /** Waits for `done`; returns false after a silence of `ms`. Reading a large log, or a leave, may take long. */
  async #waitUnlessSilent(ms: number, done: Promise<void>): Promise<boolean> {
    this.#lastMessageAt = awakeNow();
    for (let left = ms; left > 0; left = ms - (awakeNow() - this.#lastMessageAt)) {
      if (await within(left, done)) return true;
    }
    return false;
  }

  async kill(): Promise<void> {
    pidOf(this);
    this.#intent = "kill";
    this.#process?.signal("SIGKILL");
    await this.#mustEnd(killMs);
  }

  /**
   * The node leaves the cluster, flushes and ends. Without `leave` the others will take it for dead. A leave may take any
   * time, so `ms` limits only its silence. Rejects with the node's own message when the leave fails.
   */
  async stop(leave: boolean, ms = stopMs): Promise<void> {
    pidToStop(this);
    this.#intent = "stop";
    this.#setStatus("stopping");
    this.send({ kind: "stop", leave });
    if (!leave) return this.#mustEnd(ms);
    if (!(await this.#waitUnlessSilent(ms, this.#ended))) throw this.#notEnded(ms);
    if (this.#error !== null) throw new LabError("node_failed", this.#error);
  }

  async pause(): Promise<void> {
    checkPause(this);
    const line = this.#line;
    await line?.freeze();
    if (this.#line === line) this.#setStatus("paused");
  }

  /** Pauses the process while `act` runs, if there is one. */
  async whilePaused<Result>(act: () => Result): Promise<Result> {
    const process = this.#status === "running" ? this.#process : null;
    await process?.freeze();
    try {
      return act();
    } finally {
      await process?.thaw();
    }
  }

  /** Resolves when the fault is in force; for a power cut, when the process has ended. */
  async breakDisk(fault: LiveDiskFault): Promise<void> {
    checkUp(this);
    if (fault.kind === "power-cut") this.#intent = "kill";
    this.#diskFaults = withDiskFault(this.#diskFaults, fault);
    this.send({ kind: "disk", fault });
    if (fault.kind === "power-cut") await this.#mustEnd(killMs);
    else await this.fence();
  }

  async resume(): Promise<void> {
    checkResume(this);
    const line = this.#line;
    await line?.thaw();
    if (this.#line === line) this.#setStatus("running");
  }

  /** Whether somebody else has stopped or continued the process since the last poll; null when nothing has changed. */
  async pollPauseState(): Promise<"paused" | "running" | null> {
    const process = this.#process;
    if (process === null || (this.#status !== "running" && this.#status !== "paused")) return null;
    const isFrozen = await process.isFrozen();
    const seen = isFrozen ? "paused" : "running";
    if (isFrozen === null || this.#process !== process || seen === this.#status) return null;
    this.#setStatus(seen);
    return seen;
  }

  get #line(): NodeLine | null {
    return this.#process ?? this.#contact?.line ?? null;
  }

  #lineClosed(): void {
    this.#diskFaults = [];
    this.lastingFaults = this.lastingFaults.filter(({ kind }) => this.untilDown[kind] !== true);
    for (const resolve of this.#fenced.values()) resolve();
  }

  async #mustEnd(ms: number): Promise<void> {
    if (!(await within(ms, this.#ended))) throw this.#notEnded(ms);
  }

  #notEnded(ms: number): LabError {
    return new LabError(
      "timed_out",
      `${this.id} has not ended within ${ms / 1000} s: wait, or kill it.`,
      false,
    );
  }

  /** Takes a message of the node. */
  receive(message: NodeToLab): void {
    this.#lastMessageAt = awakeNow();
    this.#silence = 0;
    if (message.kind === "ready") {
      this.life = message.life;
      if (this.#status === "starting") this.#setStatus("running");
      this.#owner.onReady(this, message.life, message.pid);
      this.#readyOrEnded?.();
    } else if (message.kind === "fence") {
      this.waits = message.waits ?? null;
      this.#fenced.get(message.number)?.();
    } else if (message.kind === "failed") {
      this.#lastFailure = message.message;
    } else if (message.kind === "crashed") {
      this.#intent ??= "crash";
      this.#lastFailure = message.mistake;
    }
    this.#owner.onMessage(this, message);
  }

  #onExit(exit: NodeExit): void {
    const wasStarting = this.#status === "starting";
    this.#process = null;
    this.#owner.onExit(this, exit, this.#intent !== null, wasStarting ? this.#lastFailure : null);
    this.#lineClosed();
    if (exit.signal === "SIGKILL" && this.#lastFailure === null) this.#setStatus("killed");
    else if (exit.code === 0 && !wasStarting && this.#lastFailure === null) this.#setStatus("stopped");
    else {
      const how = exit.signal === null ? `with exit code ${exit.code}` : `by ${exit.signal}`;
      this.#error = this.#lastFailure ?? (exit.stderrTail || `${this.id} ended ${how} without saying why.`);
      this.#setStatus("failed");
    }
    this.#readyOrEnded?.();
  }

  #setStatus(status: NodeStatus): void {
    this.#status = status;
    if (status === "paused") for (const resolve of this.#fenced.values()) resolve();
    this.#owner.onChange();
  }
}

/** True when the promise settled in time. */
async function within(ms: number, promise: Promise<unknown>): Promise<boolean> {
  const { promise: late, resolve } = Promise.withResolvers<boolean>();
  const cancel = afterAwake(ms, () => resolve(false));
  try {
    return await Promise.race([promise.then(() => true), late]);
  } finally {
    cancel();
  }
}
