/**
 * The lease on a node's faults. A lab takes it with its first fault, and gives it back by ending its last one. One lab
 * holds it at a time, because each message of a lab replaces all links or rules, and would undo those of another.
 *
 * When the lease ends in any other way, the node ends the faults itself. So it accepts only faults that it can take back.
 *
 * A pause stops the core, not the process. The lease's timer and `/livez` go on: otherwise the pause could not end, and
 * an orchestrator would kill the node. `/readyz` waits like any request, so load balancers avoid the node.
 */
import { isDeepStrictEqual } from "node:util";
import { diskRefusal } from "../../../shared/contract/needs.ts";
import { restingLink } from "../../../shared/contract/state.ts";
import type { LastingDiskFault, LiveDiskFault } from "../../../shared/contract/storage.ts";
import { travelMsMax } from "../../../shared/lab/pacer.ts";
import { listed } from "../../../shared/text/listed.ts";
import { type Answers, type FaultCommand, makeFault } from "../control-handler.ts";
import type { JoinedNode } from "./joined-node.ts";
import type { FaultMessage, FromNode } from "./protocol.ts";

export interface Holder {
  /** Like "the lab at 10.0.0.7". */
  readonly name: string;
  readonly mayOperate: boolean;
  /** Gets the answers to faults. */
  readonly answers: Answers;
  send(message: FromNode): void;
}

/** Each kind of fault as the log names it, and the message that ends it. */
const kinds = {
  freeze: { name: "a pause", rest: { kind: "thaw" } },
  links: { name: "faulty links", rest: { kind: "links", links: {} } },
  rules: { name: "message rules", rest: { kind: "rules", rules: [] } },
  travel: { name: "slow messages", rest: { kind: "travel", travel: null } },
  timers: { name: "slow timers", rest: { kind: "timers", pace: "real" } },
  wall: { name: "a wrong wall clock", rest: { kind: "wall", offset: 0, driftPpm: 0 } },
  disk: { name: "a slow disk", rest: { kind: "disk", fault: { kind: "heal" } } },
} as const satisfies Record<string, { name: string; rest: FaultMessage }>;
type Kind = keyof typeof kinds;

/** The other nodes end their slow motion a moment later. Until then, usual timers would suspect them. */
const slowTimersLingerMs = 3 * travelMsMax;
const diskFaultsMax = 100;

export class Lease {
  readonly #node: JoinedNode;
  readonly #changed: () => void;
  readonly #inForce = new Set<Kind>();
  /** The lab's faults of the disk. Those of --disk-fault are not its to heal. */
  readonly #diskFaults: LastingDiskFault[] = [];
  #holder: Holder | null = null;
  #slowTimers: NodeJS.Timeout | undefined;
  #isForbidden = false;

  /** `changed` is called when the result of `refusalFor` may have changed. */
  constructor(node: JoinedNode, changed: () => void) {
    this.#node = node;
    this.#changed = changed;
  }

  get holder(): Holder | null {
    return this.#holder;
  }

  /** Why this lab cannot make faults now; null when it can. */
  refusalFor(lab: Holder): string | null {
    const { nodeId, allowFaults } = this.#node.options;
    if (!allowFaults) return `${nodeId} allows no faults: start it with --allow-faults.`;
    if (!lab.mayOperate) return `Faults on ${nodeId} need a token with the right operate.`;
    if (this.#isForbidden) return `${nodeId} is ending, and takes no more faults.`;
    if (this.#holder === null || this.#holder === lab) return null;
    return `Another lab has faults on ${nodeId}: end them in ${this.#holder.name}, or close that lab.`;
  }

  /** Makes or ends a fault, or tells the lab why not. A lab without the lease has no faults to end. */
  order(lab: Holder, message: FaultMessage): void {
    if (lab !== this.#holder && isAtRest(message)) return;
    const refusal =
      this.refusalFor(lab) ?? (message.kind === "disk" ? this.#diskRefusal(message.fault) : null);
    if (refusal !== null) return lab.send({ kind: "refused", message: refusal });
    const kind = message.kind === "thaw" ? "freeze" : message.kind;
    const wasFree = this.#holder === null;
    this.#holder = lab;
    this.#carryOut(message, lab);
    if (kind === "disk" ? this.#diskFaults.length === 0 : isAtRest(message)) this.#inForce.delete(kind);
    else if (!this.#inForce.has(kind)) {
      this.#inForce.add(kind);
      this.#node.notice(`This node has a fault from ${lab.name}: ${kinds[kind].name}.`, { event: "fault" });
    }
    if (this.#inForce.size === 0)
      this.#release(`The faults from ${lab.name} have ended: it has healed them.`);
    else if (wasFree) this.#changed();
  }

  /** Ends the faults of this lab, if it has any. `because` is the end of a sentence. */
  end(lab: Holder, because: string): void {
    if (lab !== this.#holder) return;
    const ended = [...this.#inForce];
    this.#inForce.clear();
    for (const kind of ended) {
      const rest = () => this.#carryOut(kinds[kind].rest, lab);
      if (kind === "timers") this.#slowTimers = setTimeout(rest, slowTimersLingerMs).unref();
      else rest();
    }
    const names = listed(ended.map((kind) => kinds[kind].name));
    const message = `The faults on ${this.#node.options.nodeId} have ended, because ${because}.`;
    lab.send({ kind: "lease-ended", message });
    this.#release(`The faults from ${lab.name} have ended, because ${because}: ${names}.`);
  }

  forbid(): void {
    this.#isForbidden = true;
    if (this.#holder !== null) this.end(this.#holder, "the node is ending");
    this.#changed();
  }

  #release(notice: string): void {
    this.#holder = null;
    // A message may have a minute of latency left, and all later ones would wait behind it.
    this.#node.running.peers.deliverDelayed();
    this.#node.notice(notice, { level: "info", event: "faults-ended" });
    this.#changed();
  }

  #diskRefusal(fault: LiveDiskFault): string | null {
    if (fault.kind === "heal" || this.#diskFaults.length < diskFaultsMax) return diskRefusal(fault);
    return `The disk has ${diskFaultsMax} faults already: heal them first.`;
  }

  #carryOut(message: FaultMessage, lab: Holder): void {
    for (const fault of this.#faultsOf(message)) makeFault(fault, this.#node.running, lab.answers);
  }

  #faultsOf(message: FaultMessage): FaultCommand[] {
    if (message.kind === "disk")
      return this.#diskChanges(message.fault).map((fault) => ({ kind: "disk", fault }));
    if (message.kind !== "timers") return [message];
    clearTimeout(this.#slowTimers);
    const { timers } = this.#node.view;
    return timers === null ? [] : [timers[message.pace]];
  }

  #diskChanges(fault: LiveDiskFault): LiveDiskFault[] {
    const own = this.#diskFaults;
    if (fault.kind === "slow") own.push(fault);
    if (fault.kind !== "heal") return [fault];
    const place = own.findLastIndex((each) => isDeepStrictEqual(each, fault.only));
    const healed = fault.only === undefined ? own.splice(0) : own.splice(place, place === -1 ? 0 : 1);
    return healed.map((only) => ({ kind: "heal", only }));
  }
}

function isAtRest(message: FaultMessage): boolean {
  switch (message.kind) {
    case "links":
      return Object.values(message.links).every((link) => isDeepStrictEqual(link, restingLink));
    case "disk":
      return message.fault.kind === "heal";
    default:
      return Object.values(kinds).some(({ rest }) => isDeepStrictEqual(rest, message));
  }
}
