/**
 * The start of one life of a node: its set-up if its folder is new, its processes in their order, and the
 * `ready` of the system file and of the driver. Each wait has the limit "ready-within", or ends with the start of the node for which it waits.
 *
 * Ports are chosen just before the first command, among those that are free. The lab cannot hold one until its server
 * binds it, because a set-up command may need it too. So another program can take it meanwhile.
 *
 * A TCP port that is taken is chosen again, but only in a node's first life. The node then begins anew in an empty
 * folder, and has three tries. The other nodes do not notice, because its advertised ports stay. The start fails
 * instead, and says why, if the node has data to lose, or if another node's commands or files have the old number.
 */
import { basename, resolve as resolvePath } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import type { NodeId } from "../../../../shared/ids.ts";
import { withoutPassword } from "../../../../shared/kinds/system/cluster-password.ts";
import type { Part } from "../../../../shared/kinds/system/composition.ts";
import type {
  NodePlan,
  PlannedCheck,
  PlannedCommand,
  PlannedProcess,
  PlannedSetup,
} from "../../../../shared/kinds/system/plan.ts";
import { processTable } from "../../../lab/hosting/process-table.ts";
import { isFree, loopback } from "../../../lab/processes/ports.ts";
import { Command } from "./command.ts";
import type { Host, Hosted, Opened } from "./host.ts";
import { isListening, type Listener, listenersOf } from "./listeners.ts";
import * as say from "./sentences.ts";
import { afterAwake, awakeNow } from "../../../standstill.ts";

const pollMs = 25;
const readyPollMs = 100;
/** After this time, a server is believed to listen through a process that the lab cannot see. */
const bindMs = 5_000;
/** A server may listen a moment before it serves. So a set-up command that needs one is tried again after these waits. */
const retriesMs = [250, 750, 3_000];

/** `kind` is that of the misbehaviour. */
export class StartFailure extends Error {
  readonly kind: string;

  constructor(kind: string, sentence: string) {
    super(sentence);
    this.kind = kind;
  }
}

export class PortTaken extends StartFailure {
  /** Its name. */
  readonly port: string;

  constructor(node: string, port: string, number: number) {
    super("port-in-use", say.portTaken(node, port, `${loopback}:${number}`));
    this.port = port;
  }
}

export interface StartOwner {
  /** Aborts when the life ends, or gives up this start. */
  readonly signal: AbortSignal;
  /** `planned` is null for a command of the set-up. */
  adopt(command: Command, planned: PlannedProcess | null): void;
}

export class Start {
  stage: Exclude<Hosted["stage"], "ready" | "ended"> = "set-up";
  waitsFor: string | null = null;
  readonly #node: NodeId;
  readonly #host: Host;
  readonly #parts: Opened;
  readonly #owner: StartOwner;
  readonly #part: Part;
  readonly #limitMs: number;

  constructor(node: NodeId, host: Host, parts: Opened, owner: StartOwner) {
    this.#node = node;
    this.#host = host;
    this.#parts = parts;
    this.#owner = owner;
    this.#part = host.partOf(node);
    this.#limitMs = this.#part.system["ready-within"];
  }

  /** Resolves when the node is ready. A later start asks no `ready`, because the node may be cut off. */
  async run(isFirst: boolean): Promise<void> {
    if (isFirst)
      for (const node of this.#part.needs) await this.#waitFor(node, () => this.#host.served.has(node));
    const plan = this.#host.planOf(this.#node);
    this.#host.notePlan(this.#node, plan);
    if (!this.#parts.folders.isSetUp(this.#node)) await this.#setUp(plan);
    const driver = this.#parts.drivers.get(this.#node) ?? null;
    const problem = driver === null ? null : await this.#within(driver.loaded);
    if (typeof problem === "string") throw new StartFailure("driver-load", problem);
    // The first calls would spend their time on waiting for it.
    await this.#host.workloadLoaded;
    this.stage = "launching";
    const launches = new Map<string, Promise<Command>>();
    for (const planned of plan.processes) {
      const before = Promise.all(planned.after.map((name) => launches.get(name)!));
      launches.set(
        planned.name,
        before.then(() => this.#launch(planned, isFirst)),
      );
    }
    const commands = await Promise.all(launches.values());
    this.stage = "listening";
    if (!isFirst) return;
    for (const check of plan.ready) await this.#untilTrue(() => this.#check(check), commands);
    if (driver !== null) await this.#untilTrue(() => driver.ready(this.#node), commands);
  }

  /** Starts a process that has ended. It does not wait for its ports. */
  relaunch(planned: PlannedProcess): Promise<Command> {
    return this.#spawn(planned);
  }

  async listens(planned: PlannedProcess): Promise<boolean> {
    return (await Promise.all(this.#portsOf(planned).map(({ port }) => isListening(port)))).every(Boolean);
  }

  surroundingsOf({ cwd }: Command): say.Surroundings {
    const { folders } = this.#parts;
    const isNodeFolder = cwd === folders.pathOf(this.#node);
    return { cwd: resolvePath(cwd), isNodeFolder, isNobody: folders.hasOtherAccount(this.#node) };
  }

  /** Null when the process, which does not run, could bind its TCP ports. */
  async takenPortOf(planned: PlannedProcess): Promise<PortTaken | null> {
    for (const { name, port } of this.#portsOf(planned))
      if (!(await isFree(port))) return new PortTaken(this.#node, name, port);
    return null;
  }

  /** What has answered on a port may be another program. The server then ends as soon as it tries to bind it. */
  async doubtPorts(own: readonly Listener[]): Promise<void> {
    const ports = this.#host.planOf(this.#node).processes.flatMap((planned) => this.#portsOf(planned));
    const isOwn = ({ port }: { port: number }) => own.some(({ address }) => address.endsWith(`:${port}`));
    if (process.platform === "linux" && !ports.every(isOwn)) await this.#wait(bindMs);
  }

  #portsOf({ listens }: PlannedProcess): { name: string; port: number }[] {
    return listens.map((name) => ({ name, port: this.#parts.network.ports[this.#node]![name]!.listen }));
  }

  /** A set-up that was broken off has left half a folder, so each begins with an empty one. */
  async #setUp({ filesBefore, setup, files }: NodePlan): Promise<void> {
    const { folders } = this.#parts;
    folders.wipe(this.#node);
    folders.writeFiles(this.#node, filesBefore);
    const [first] = this.#part.nodes as [string];
    const isPrepared = () => this.#host.prepared.has(first);
    if (this.#node !== first && this.#part.system.setup.some(({ once }) => once))
      await this.#waitFor(first, isPrepared);
    for (const step of setup) if (step.once !== true || !isPrepared()) await this.#runStep(step);
    this.#host.prepared.add(this.#node);
    this.#owner.signal.throwIfAborted();
    folders.writeFiles(this.#node, files);
    folders.markSetUp(this.#node);
  }

  async #runStep(step: PlannedSetup): Promise<void> {
    for (const retryMs of [...(step.needs.length > 0 ? retriesMs : []), null]) {
      for (const needed of step.needs)
        await this.#waitFor(needed, (stage) => stage === "listening" || stage === "ready");
      const command = await this.#spawn(step);
      const exit = await this.#within(command.ended);
      if (exit === null)
        throw new StartFailure("set-up", say.setUpHangs(this.#culprit(command), this.#limitMs));
      if (exit.code === 0 && exit.hasLeftProcesses)
        this.#host.misbehaviours.warn(this.#node, "left-process", () =>
          say.setUpLeftProcess(this.#node, command.name),
        );
      if (exit.code === 0) return;
      if (retryMs === null)
        throw new StartFailure(
          "set-up",
          say.setUpFailed(this.#culprit(command), exit, this.surroundingsOf(command)),
        );
      await this.#wait(retryMs);
    }
  }

  async #waitFor(needed: string, isFarEnough: (stage: Hosted["stage"]) => boolean): Promise<void> {
    const { lives } = this.#host;
    for (this.waitsFor = needed; ; await this.#wait(pollMs)) {
      const stage = lives.get(needed)?.stage ?? "ended";
      if (isFarEnough(stage)) break;
      if (stage === "ended") throw new StartFailure("set-up", say.neededIsDown(this.#node, needed));
      const awaited = new Set([needed]);
      for (const node of awaited) awaited.add(lives.get(node)?.waitsFor ?? needed);
      if (awaited.has(this.#node)) throw new StartFailure("set-up", say.neededInCircle(this.#node, needed));
    }
    this.waitsFor = null;
  }

  /** Resolves when the process listens on its TCP ports. */
  async #launch(planned: PlannedProcess, isFirst: boolean): Promise<Command> {
    const taken = await this.takenPortOf(planned);
    if (taken !== null) throw taken;
    const command = await this.#spawn(planned);
    const deadline = awakeNow() + this.#limitMs;
    for (const { name, port } of this.#portsOf(planned)) {
      while (!(await isListening(port))) {
        // It may end again and again until a later step brings its database back.
        if (planned.restart && !isFirst && command.hasExited) return command;
        if (awakeNow() > deadline) throw await this.#neverListens(command, name, port);
        await this.#wait(pollMs);
      }
    }
    return command;
  }

  async #neverListens(command: Command, name: string, port: number): Promise<StartFailure> {
    const others = (await listenersOf(command.tree.membersIn(processTable("all")))).map(
      ({ address }) => address,
    );
    const sentence = say.neverListens(
      this.#culprit(command),
      name,
      `${loopback}:${port}`,
      others,
      this.#limitMs,
    );
    return new StartFailure("never-listens", sentence);
  }

  /**
   * `ready` may wait for the whole cluster. So its time begins when all nodes of its part listen, and it is not waited for when one
   * of them has failed: that failure is the one to report.
   */
  async #untilTrue(ask: () => Promise<true | string>, commands: readonly Command[]): Promise<void> {
    for (let since = awakeNow(); ; await this.#wait(readyPollMs)) {
      const answer = await ask();
      const { lives } = this.#host;
      if (answer === true || lives.values().some(({ stage }) => stage === "ended")) return;
      const stages = this.#part.nodes.map((node) => lives.get(node)?.stage);
      if (stages.includes("set-up") || stages.includes("launching")) since = awakeNow();
      if (awakeNow() - since < this.#limitMs) continue;
      const culprit = { node: this.#node, name: "", lines: commands.flatMap((each) => each.lastLines()) };
      throw new StartFailure("never-ready", say.neverReady(culprit, answer, this.#limitMs));
    }
  }

  async #check(check: PlannedCheck): Promise<true | string> {
    const signal = AbortSignal.any([this.#owner.signal, AbortSignal.timeout(this.#limitMs)]);
    const result = await this.#parts.launcher.run(this.#node, check, signal);
    const isPrinted = new RegExp(check.prints ?? "", "mu").test(result.stdout);
    if (result.code === 0 && isPrinted) return true;
    const sentence = withoutPassword(
      say.checkFailed(programOf(check), result, check.prints),
      this.#host.password,
    );
    return this.#host.workplace.secrets.hideValues(sentence);
  }

  async #spawn(planned: PlannedProcess | PlannedSetup): Promise<Command> {
    this.#owner.signal.throwIfAborted();
    const isProcess = "name" in planned;
    const name = isProcess ? planned.name : programOf(planned);
    const log = this.#host.logs.get(this.#node)!;
    log.begin(name, planned.run);
    const spawned = this.#parts.launcher.spawn(this.#node, planned);
    if (spawned instanceof Promise) throw new StartFailure("cannot-start", await spawned);
    const command = new Command(name, planned.cwd, spawned, log, this.#host.password);
    // A process keeps its input, because some servers end with it.
    if (!isProcess) spawned.stdin.end(planned.stdin ?? "");
    this.#owner.adopt(command, isProcess ? planned : null);
    return command;
  }

  /** Null when the limit has passed. */
  #within<Result>(ended: Promise<Result>): Promise<Result | null> {
    const { promise, resolve } = Promise.withResolvers<Result | null>();
    const cancel = afterAwake(this.#limitMs, () => resolve(null));
    void ended.then(resolve);
    return promise.finally(cancel);
  }

  #culprit(command: Command): say.Culprit {
    return { node: this.#node, name: command.name, lines: command.lastLines() };
  }

  #wait(ms: number): Promise<void> {
    return wait(ms, undefined, { signal: this.#owner.signal });
  }
}

const programOf = ({ run }: PlannedCommand) => basename(run[0]!);
