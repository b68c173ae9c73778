/**
 * One life of a node that is a user's program. The program knows nothing of the lab, so this class answers the lab in
 * its place: it is "ready" after `init` and the set-up, and its link faults act in the router.
 */
import { setImmediate as nextTurn, setTimeout as wait } from "node:timers/promises";
import { inShort } from "../../../../shared/checks/value.ts";
import type { NodeId } from "../../../../shared/ids.ts";
import {
  closedStream,
  endedByItself,
  notReading,
  failedStart,
} from "../../../../shared/kinds/program/host/sentences.ts";
import type { Body, ClientLine, Completion, ProgramRequest } from "../../../../shared/kinds/program/types.ts";
import { call } from "../../../../shared/kinds/program/protocols/rpc.ts";
import type { LabToNode, NodeToLab } from "../../../worker/control.ts";
import type { NodeListener, NodeProcess } from "../../../lab/backend.ts";
import { isEndedFromOutside } from "../../../lab/hosting/outside-signal.ts";
import { isFrozen, untilFrozen } from "../../../lab/processes/process-host.ts";
import type { Host, Hosted } from "./host.ts";
import { Inbox } from "./inbox.ts";
import { ProgramOutput } from "./program-output.ts";
import type { Spawned } from "../../../lab/hosting/workplace.ts";

const usualInitMs = 10_000;
const beatMs = 1_000;
/** A process closes its streams a moment before its end is reported, and its last output may come a moment after. */
const endingMs = 1_000;
/** So many lines of stderr are searched for the reason of a failure. */
const reasonLines = 60;

export class ProgramProcess implements NodeProcess, Hosted {
  readonly pid: number;
  readonly initialised: Promise<boolean>;
  readonly output: ProgramOutput;
  readonly #node: NodeId;
  readonly #spawned: Spawned;
  readonly #host: Host;
  readonly #listener: NodeListener;
  readonly #inbox: Inbox;
  readonly #beat = setInterval(() => this.#onBeat(), beatMs);
  /** The request of the start that is under way; null once the node is ready. */
  #awaited: string | null = "init";
  #isPaused = false;
  #wasStalled = false;
  /** Why the process ends; null while it runs. */
  #ending: "killed" | "stopped" | "failed" | "by itself" | null = null;

  constructor(node: NodeId, spawned: Spawned, host: Host, listener: NodeListener) {
    this.pid = spawned.pid;
    this.#node = node;
    this.#spawned = spawned;
    this.#host = host;
    this.#listener = listener;
    const life = host.trace.begin(node);
    host.trace.local(node, "start", {});
    this.output = new ProgramOutput(node, spawned, host);
    this.#inbox = new Inbox(spawned.stdin, host.router.onDelivered);
    host.processes.set(node, this);
    host.router.linksOf(node).resetCounts();
    host.router.connect(node, this.#inbox);
    spawned.stdin.on("error", () => void this.#onClosed("stdin"));
    void this.output.stdout.closed.then(() => this.#onClosed("stdout"));
    void spawned.exited.then((exit) => this.#onExit(exit));
    this.initialised = this.#expectOk("init", "no-init", (line) => this.#init(line));
    void this.#setUp(life);
  }

  /** Whether it takes requests. A paused node does, and gets them later. */
  get isServing(): boolean {
    return this.#awaited === null && this.#ending === null;
  }

  tellLab(message: NodeToLab): void {
    this.#listener.onMessage(message);
  }

  noteComplaint(sentence: () => string): void {
    this.output.complaint = sentence;
  }

  /** The other messages are about disks, clocks, members and slow motion, which programs do not have. */
  send(message: LabToNode): void {
    const links = this.#host.router.linksOf(this.#node);
    if (message.kind === "links") {
      this.#reportLinks();
      links.setLinks(message.links);
    } else if (message.kind === "rules") {
      links.setRules(message.rules);
    } else if (message.kind === "fence") {
      queueMicrotask(() => {
        this.#host.trace.flush();
        this.#reportLinks();
        this.tellLab(message);
      });
    } else if (message.kind === "stop") {
      this.#end("stopped");
    }
  }

  signal(): void {
    this.#end("killed");
  }

  freeze(): Promise<void> {
    return this.#setPaused(true);
  }

  thaw(): Promise<void> {
    return this.#setPaused(false);
  }

  isFrozen(): Promise<boolean | null> {
    return isFrozen(this.pid);
  }

  async #setPaused(isPaused: boolean): Promise<void> {
    if (this.#ending !== null) return;
    this.#isPaused = isPaused;
    this.#inbox.setPaused(isPaused);
    this.#spawned.tree.signal(isPaused ? "SIGSTOP" : "SIGCONT");
    await untilFrozen(this.pid, isPaused);
  }

  /** After its set-up a node may write to its neighbours, so the set-up waits until they have answered `init`. */
  async #setUp(life: number): Promise<void> {
    const { processes, setUp, trace, clientOn } = this.#host;
    if (!(await this.initialised)) return;
    if (setUp.length > 0) await Promise.all(Array.from(processes.values(), (each) => each.initialised));
    for (const { type, ...fields } of setUp) {
      const request = { ...fields, kind: type } as ProgramRequest;
      if (!(await this.#expectOk(request.kind, "no-set-up", (line) => clientOn(line).invoke(request))))
        return;
    }
    if (this.#ending !== null) return;
    this.#awaited = null;
    trace.flush();
    this.tellLab({ kind: "ready", life, pid: this.pid });
  }

  /** As in Maelstrom, only the type of the reply counts. */
  async #init(line: ClientLine): Promise<Completion> {
    const { nodes, options } = this.#host;
    const request = { kind: "init", node_id: this.#node, node_ids: nodes };
    const completion = await call(line, {}, request, options.initMs ?? usualInitMs);
    if (!completion.ok) return completion;
    const { type = null } = completion.result as Body;
    if (type === "init_ok") return completion;
    const message = `${this.#node} answered init with the type ${inShort(type)}. It must be "init_ok".`;
    return { ok: false, definite: false, code: "malformed-reply", message };
  }

  /** Ends the process unless the request succeeds. `kind` is that of the misbehaviour. */
  async #expectOk(
    type: string,
    kind: string,
    ask: (line: ClientLine) => Promise<Completion>,
  ): Promise<boolean> {
    const { clients } = this.#host;
    const { output } = this;
    this.#awaited = type;
    if (this.#ending !== null) return false;
    output.complaint = null;
    const completion = await clients.visit(this.#node, ask);
    if (this.#ending !== null || clients.isClosed) return false;
    if (completion.ok) return true;
    const silence = {
      unfinished: output.stdout.unfinished,
      complaint: this.#complaint,
      log: output.log.last(reasonLines),
    };
    this.#fail(kind, failedStart(this.#node, type, completion, silence));
    return false;
  }

  get #complaint(): string | null {
    return this.output.complaint?.() ?? null;
  }

  #onBeat(): void {
    if (this.#awaited !== null) this.tellLab({ kind: "starting" });
    this.#reportLinks();
    if (!this.#isPaused) this.output.lookForUnfinishedLines();
    const isStalled = this.#inbox.hasStoppedReading;
    if (isStalled && !this.#wasStalled)
      this.#host.misbehaviours.warn(this.#node, "not-reading", () => notReading(this.#node));
    this.#wasStalled = isStalled;
  }

  #reportLinks(): void {
    this.tellLab({ kind: "links", counts: this.#host.router.linksOf(this.#node).counts() });
  }

  async #onClosed(stream: "stdin" | "stdout"): Promise<void> {
    await wait(endingMs, undefined, { ref: false });
    // When the lab was busy, its timers fire before it hears of an exit.
    await nextTurn();
    if (this.#ending === null)
      this.#fail(`closed-${stream}`, closedStream(this.#node, stream, this.output.log.last(reasonLines)));
  }

  #fail(kind: string, sentence: string): void {
    this.#host.misbehaviours.fail(this.#node, kind, sentence);
    this.tellLab({ kind: "failed", message: sentence });
    this.#end("failed");
  }

  #end(ending: "killed" | "stopped" | "failed"): void {
    if (this.#ending !== null) return;
    this.#ending = ending;
    this.#spawned.tree.signal("SIGKILL");
    this.#host.router.disconnect(this.#node);
  }

  async #onExit({ code, signal, hasLeftProcesses }: Awaited<Spawned["exited"]>): Promise<void> {
    const { router, clients, misbehaviours, trace } = this.#host;
    const { stdout, stderr, log } = this.output;
    const ending = (this.#ending ??= "by itself");
    clearInterval(this.#beat);
    router.disconnect(this.#node);
    await Promise.race([
      Promise.all([stdout.closed, stderr.closed]),
      wait(endingMs, undefined, { ref: false }),
    ]);
    for (const stream of ["stdin", "stdout", "stderr"] as const) this.#spawned[stream].destroy();
    stderr.finishLine();
    if (ending === "by itself") stdout.finishLine();
    const before = clients.isWaitingFor(this.#node) ? this.#awaited : null;
    clients.giveUpOn(this.#node);
    if (ending === "by itself") {
      const facts = { code, signal, before, hasLeftProcesses, log: log.last(reasonLines) };
      const sentence = endedByItself(this.#node, facts);
      misbehaviours.fail(this.#node, isEndedFromOutside(facts) ? "ended-from-outside" : "ended", sentence);
      if (signal !== "SIGKILL" || this.#awaited !== null) this.tellLab({ kind: "failed", message: sentence });
    }
    trace.flush();
    this.#reportLinks();
    const exit = { killed: { code: null, signal: "SIGKILL" }, stopped: { code: 0, signal: null } };
    const reported = ending === "killed" || ending === "stopped" ? exit[ending] : { code, signal };
    this.#listener.onExit({ ...reported, stderrTail: "", isReported: true });
  }
}
