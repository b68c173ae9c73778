/**
 * The life of a node process, from its options to its exit code.
 *
 * The process ends in one of these ways:
 *
 * - It is asked to end (SIGINT, SIGTERM, a client or the lab): it leaves the cluster, flushes and exits with
 *   0, or with 1 when the core says that the leave has failed. With `--on-terminate stay`, a signal ends it without
 *   a leave (./stopping). At a second signal it ends at once, with 130.
 * - The connection to the lab closes: it ends at once, because nobody would be left to end it.
 * - It cannot go on: it prints one sentence on stderr and exits with 1.
 * - An algorithm's handler has a mistake: the same. If the node was told to crash, it ends itself by SIGKILL.
 * - The options are wrong, or a file that they name: it exits with 2.
 *
 * A decommission (./decommission) does not end it, nor does SIGHUP (./prepare-process). SIGKILL needs no preparation at all.
 */
import { setImmediate as nextTurn } from "node:timers/promises";
import { SchemaError } from "../../shared/node/tables/schema.ts";
import { LogError } from "../storage/log/transaction-log.ts";
import { NodeStoreError } from "../storage/node-store-error.ts";
import { RecoveryError } from "../storage/recovery/recovery-error.ts";
import { SnapshotError } from "../storage/snapshots/snapshot-store.ts";
import { VectorClockStoreError } from "../storage/clocks/vector-clock-store.ts";
import { tellNotice } from "../terminal/notices.ts";
import { print, tell } from "../terminal/print.ts";
import type { NodeSetup } from "./adapter.ts";
import type { LabToNode } from "./control.ts";
import { attach, handleControl, reportLinks } from "./control-handler.ts";
import { ControlLine } from "./control-line.ts";
import { onInterrupts } from "./interrupts.ts";
import { NamesakeError } from "./peers/namesake.ts";
import { type StartedNode, startNode } from "./node.ts";
import { inheritNodeTime } from "./node-time.ts";
import { type NodeOptions, OptionsError } from "./options.ts";
import { describeCrash } from "./prepare-process.ts";
import { ListenError } from "./http/server.ts";
import {
  drainAndLeave,
  drainClients,
  leaveCluster,
  shutdownDelayOf,
  stopAndStay,
  until,
} from "./stopping.ts";

const startingIntervalMs = 1_000;
/** How long the end waits for messages that have no connection yet. */
const sendingMsMax = 2_000;

/** `halt` only flushes, which the lab may ask for. */
type Ending = NodeOptions["onTerminate"] | "halt";

/**
 * Runs a node until it ends; resolves with the exit code. Takes over SIGINT and SIGTERM of the process. `named` rewrites
 * the sentence of a failure.
 */
export const runNode = (setup: NodeSetup, named: (message: string) => string): Promise<number> =>
  new Promise((resolve) => new NodeProcess(setup, named, resolve).start());

class NodeProcess {
  readonly #setup: NodeSetup;
  readonly #named: (message: string) => string;
  readonly #exit: (code: number) => void;
  /** Undefined while the node starts, and while it is decommissioned. */
  #running: StartedNode | undefined;
  #line: ControlLine | undefined;
  /** What the lab has said before the node was up. */
  readonly #early: LabToNode[] = [];
  #isEnding = false;

  constructor(setup: NodeSetup, named: (message: string) => string, exit: (code: number) => void) {
    this.#setup = setup;
    this.#named = named;
    this.#exit = exit;
  }

  start(): void {
    const { onTerminate, controlFd } = this.#setup.options;
    if (controlFd !== null) inheritNodeTime();
    onInterrupts(
      ["SIGINT", "SIGTERM"],
      () => this.#ask(onTerminate),
      () => {
        const advice = this.#running?.extension.adviceOnInterrupt?.() ?? null;
        if (advice !== null) tell(advice);
        process.exit(130);
      },
    );
    this.#open().catch(this.#fail);
  }

  async #open(): Promise<void> {
    const { options } = this.#setup;
    if (options.controlFd !== null) {
      this.#line ??= new ControlLine(options.controlFd, {
        received: (message) => this.#control(message),
        closed: () => process.exit(0),
      });
    }
    const line = this.#line;
    // It must not keep a start alive that can never finish.
    const heartbeat = setInterval(() => line?.send({ kind: "starting" }), startingIntervalMs).unref();
    const running = await startNode(this.#setup, {
      leave: () => this.#ask("leave"),
      decommission: () => void this.#decommission(this.#running!).catch(this.#fail),
      failed: (error) => void this.#fail(error),
      crashed: (isOrdered) => void this.#crash(isOrdered).catch(this.#fail),
      warn(message) {
        tellNotice(message);
        line?.send({ kind: "warning", message });
      },
      counted: (seen) => line?.send({ kind: "seen", seen }),
      notice: tellNotice,
    }).finally(() => clearInterval(heartbeat));
    this.#running = running;
    // The lab may cut links before a node is up. The cuts must apply before the node speaks to anybody.
    for (const message of this.#early.splice(0)) this.#control(message);
    if (line !== undefined) attach(running, line);
    const scheme = running.tls === undefined ? "http" : "https";
    print(
      `${running.node} serves ${scheme}://${running.address} (data in ${options.dataDir}, pid ${process.pid})`,
    );
    if (running.storage.store.decommission?.phase === "begun") await this.#resumeDecommission(running);
  }

  #control(message: LabToNode): void {
    if (this.#running === undefined) this.#early.push(message);
    else handleControl(message, this.#running, this.#line, (leave) => this.#ask(leave ? "leave" : "halt"));
  }

  #ask(ending: Ending): void {
    if (this.#isEnding) return;
    this.#isEnding = true;
    if (this.#running === undefined) process.exit(0);
    this.#end(this.#running, ending).catch(this.#fail);
  }

  async #end(running: StartedNode, ending: Ending): Promise<void> {
    const { host } = running;
    running.labs.forbidFaults();
    host.thaw();
    // Queued requests are rejected now, while their clients can still be told and the lab still gets events.
    host.setCapacity(null);
    if (ending === "stay") await stopAndStay(running, this.#setup.options);
    if (ending === "leave") await drainAndLeave(running, this.#setup.options);
    await host.flushed();
    // A disk that failed meanwhile has been reported, with its own exit code.
    if (host.failure !== null) return;
    await until(() => running.peers.hasSentAll, sendingMsMax);
    noteEndOfDecommission(running);
    reportLinks(running, this.#line);
    const code = ending === "stay" ? 0 : reportLeave(running, this.#line);
    await this.#line?.end();
    await running.close();
    this.#exit(code);
  }

  /** What the core has saved and sent until its end still takes effect. */
  async #crash(isOrdered: boolean): Promise<void> {
    // A mistake in `start` comes before the node is known to run.
    await until(() => this.#running !== undefined);
    if (this.#isEnding) return;
    this.#isEnding = true;
    const { core, host, peers, labs } = this.#running!;
    const sentence = core.failure!;
    this.#line?.send({ kind: "crashed", mistake: isOrdered ? null : sentence });
    await host.flushed();
    if (host.failure !== null) return;
    await until(() => peers.hasSentAll, sendingMsMax);
    // The answer to the request that has ended the core leaves in this turn.
    await nextTurn();
    if (this.#line === undefined) tell(sentence);
    await this.#line?.end();
    await labs.end(sentence);
    if (isOrdered) process.kill(process.pid, "SIGKILL");
    else this.#exit(1);
  }

  /** The node begins again in the same process: outside of the cluster, or as a member if the leave has failed. */
  async #decommission(running: StartedNode): Promise<void> {
    const { node, host } = running;
    running.labs.forbidFaults();
    tellNotice(`${node} is being decommissioned.`, { level: "info", event: "decommissioning" });
    await drainClients(running, decommissioning, shutdownDelayOf(this.#setup.options));
    if (!this.#isEnding) await leaveCluster(running);
    await host.flushed();
    if (this.#isEnding || host.failure !== null) return;
    noteEndOfDecommission(running);
    this.#running = undefined;
    await running.close();
    await this.#open();
  }

  /** A leave fails while the others do not reach the node, which may last as long as its name is out of date. */
  async #resumeDecommission(running: StartedNode): Promise<void> {
    running.drain.begin(decommissioning);
    await until(() => running.core.phase === "ready" || this.#isEnding);
    if (!this.#isEnding) await this.#decommission(running);
  }

  readonly #fail = async (error: unknown): Promise<void> => {
    const message = sentenceOf(error, this.#named);
    tell(message);
    this.#line?.send({ kind: "failed", message });
    await this.#line?.end();
    await this.#running?.labs.end(message);
    this.#exit(error instanceof OptionsError ? 2 : 1);
  };
}

const decommissioning = "This node is being decommissioned.";

/** Does nothing unless the leave of a decommission has ended. */
function noteEndOfDecommission({ node, core, extension, storage: { store } }: StartedNode): void {
  if (core.phase !== "ended" || store.decommission?.phase !== "begun") return;
  const why = extension.whyStillNeeded?.() ?? null;
  if (why === null) {
    store.decommission = { phase: "done" };
    return;
  }
  const reason = `The decommission of ${node} has failed, because ${why}. It stays a member, so keep its data directory. Check the others with "lightcone cluster status", then try again.`;
  store.decommission = { phase: "failed", reason };
  tellNotice(reason, { event: "decommission-failed" });
}

/** Tells the operator, and the lab, how the leave has ended. Returns the exit code. */
function reportLeave({ core: { failure }, extension }: StartedNode, line: ControlLine | undefined): number {
  for (const notice of extension.noticesOfLeave?.() ?? []) tellNotice(notice);
  if (failure === null) return 0;
  tell(failure);
  line?.send({ kind: "failed", message: failure });
  return 1;
}

function sentenceOf(error: unknown, named: (message: string) => string): string {
  const isExpected =
    error instanceof ListenError ||
    error instanceof OptionsError ||
    error instanceof NamesakeError ||
    error instanceof NodeStoreError ||
    error instanceof LogError ||
    error instanceof RecoveryError ||
    error instanceof SnapshotError ||
    error instanceof SchemaError ||
    error instanceof VectorClockStoreError;
  return isExpected ? named(error.message) : describeCrash(error);
}
