/**
 * Carries out the what-ifs of a scenario.
 *
 * A message is hit when it arrives, and not when it is sent. So rules count it, links draw its latency and a hand may
 * hold it, all as without the what-if: up to that moment, the two runs are the same event for event.
 */
import type { MessageId, NodeId } from "../ids.ts";
import { microseconds } from "../lab/network/link.ts";
import { lostEvent } from "../node/lost-event.ts";
import type { Emitted, Envelope } from "../node/types.ts";
import { messageIn, type WhatIf } from "../scenario/schema/what-if.ts";
import type { SimulatedHost } from "./host.ts";
import type { Machines } from "./machines.ts";
import type { VirtualTime } from "./virtual-time.ts";

interface World {
  readonly time: VirtualTime;
  readonly machines: Machines;
}

const flushCheckUs = 50;

export class WhatIfs {
  readonly #world: World;
  readonly #onHit: () => void;
  /** With the number of sends that each has matched. */
  readonly #counted: { readonly whatIf: WhatIf; seen: number }[];
  /** The messages that are hit. A delay of null drops one. */
  readonly #hit = new Map<MessageId, { readonly from: NodeId; readonly delayUs: number | null }>();
  /** The latest process of each node, even if it has ended. */
  readonly #hosts = new Map<NodeId, SimulatedHost>();
  /** True while a delayed message is handed over. */
  #isDelivering = false;

  constructor(world: World, whatIfs: readonly WhatIf[], onHit: () => void) {
    this.#onHit = onHit;
    this.#world = world;
    this.#counted = whatIfs.map((whatIf) => ({ whatIf, seen: 0 }));
    for (const whatIf of whatIfs)
      if ("crash" in whatIf)
        world.time.at(microseconds(whatIf.crash.at), () => this.#crash(whatIf.crash.node));
  }

  /** Sends are counted in the trace, so that `nth` means what a reader of the trace would count. */
  emitted(host: SimulatedHost, events: readonly Emitted[]): void {
    this.#hosts.set(host.node, host);
    for (const { type, name, peer, message } of events) {
      if (type !== "send") continue;
      for (const counted of this.#counted) {
        const { whatIf } = counted;
        const wanted = messageIn(whatIf);
        if (wanted?.message !== name || wanted.from !== host.node || wanted.to !== peer) continue;
        counted.seen += 1;
        const delayUs = "delay" in whatIf ? microseconds(whatIf.delay.by) : null;
        if (counted.seen === wanted.nth) this.#hit.set(message!, { from: host.node, delayUs });
      }
    }
  }

  /** True when the message must not reach the receiver now. */
  intercepts({ node: to }: SimulatedHost, envelope: Envelope): boolean {
    const hit = this.#hit.get(envelope.id);
    if (hit === undefined || this.#isDelivering) return false;
    if (hit.delayUs === null) this.#lose(envelope, hit.from, to, "hand");
    else this.#world.time.after(hit.delayUs, () => this.#deliver(envelope, hit.from, to));
    this.#onHit();
    return true;
  }

  #deliver(envelope: Envelope, from: NodeId, to: NodeId): void {
    const receiver = this.#world.machines.running(to);
    if (receiver === undefined) return this.#lose(envelope, from, to, "unreachable");
    this.#isDelivering = true;
    receiver.input({ kind: "message", envelope });
    this.#isDelivering = false;
  }

  /** The loss goes into the sender's lane, but past its process, which may be paused or dead. */
  #lose(envelope: Envelope, from: NodeId, to: NodeId, reason: string): void {
    const { machines, time } = this.#world;
    const sender = this.#hosts.get(from)!;
    machines.emitted(sender, [lostEvent(sender.kind, envelope, to, reason, time.now)]);
  }

  /** A crash during a flush would take back a step that has an earlier time. */
  #crash(node: NodeId): void {
    const { machines, time } = this.#world;
    const process = machines.running(node);
    if (process === undefined) return;
    if (process.isIdle || process.isPaused) {
      machines.kill(machines.get(node));
      this.#onHit();
    } else time.after(flushCheckUs, () => this.#crash(node));
  }
}
