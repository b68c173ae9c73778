/**
 * The application: local events, messages to one node, broadcasts and unique numbers. Its purpose and its trace events
 * are described in ./types.
 *
 * As long as no message is lost, every member delivers every broadcast once, and FIFO, causal and total broadcasts in
 * their order. Nothing is sent again. If a broadcast is lost, because its receiver was down or a link dropped it,
 * everything that must come after it is held back, and the event "held" names the missing broadcast. The total order
 * comes from a sequencer, which is the first member by name. There is one order as long as all nodes agree who the
 * sequencer is. While that changes, two nodes may assign the same position. Only consensus can prevent that.
 *
 * Clocks and counters are durable before any message leaves. So a restarted node does not reuse a number or deliver a
 * broadcast twice. Broadcasts that were held when it crashed are lost.
 *
 * Sources: Birman, Schiper, Stephenson 1991, §5.1 (causal), §6 (total by a token or sequencer).
 */
import { emptyClock, merge, tick, type VectorClock } from "../../../clock/vector-clock.ts";
import type { NodeId, TimeMs } from "../../../ids.ts";
import { Delivered } from "./delivered.ts";
import { type Broadcasted, HoldBackQueue, neededBy } from "./hold-back-queue.ts";
import type { Act, ActAnswer, BroadcastEventName, BroadcastMessage, BroadcastState, Stamp } from "./types.ts";

/** Most characters of a text. */
export const textCharsMax = 4_096;

/**
 * What the application needs from the replica on which it runs. The replica traces the events and passes the rest on to
 * its host.
 */
export interface BroadcastEffects {
  /** The time of the node's wall clock, whether it is right or wrong. */
  readonly wall: TimeMs;
  /** All members that have not left, including this node, by name. */
  readonly members: readonly NodeId[];
  /** True while a lab records. */
  readonly isInLab?: boolean;
  local(name: BroadcastEventName, detail: Readonly<Record<string, string | number | VectorClock>>): void;
  send(to: NodeId, message: BroadcastMessage): void;
  /** Makes the state durable before any message of this step leaves. */
  keep(state: BroadcastState): void;
  /** Reports that a rare path was taken. */
  reached(path: string): void;
}

export class Broadcast {
  readonly #node: NodeId;
  readonly #clocks: Clocks;
  readonly #delivered: Delivered;
  readonly #holdBack: HoldBackQueue;
  #sent: number;
  #kept: BroadcastState | null;

  /** `state` is null on the first start, and whenever the clock was lost. */
  constructor(node: NodeId, state: BroadcastState | null) {
    this.#node = node;
    this.#kept = state;
    this.#clocks = new Clocks(node, state?.vector ?? emptyClock, state?.lamport ?? 0);
    this.#delivered = new Delivered(state?.delivered ?? emptyClock, state?.ahead ?? {});
    this.#holdBack = new HoldBackQueue(this.#delivered, state?.position ?? 0, state?.ordered ?? 0);
    this.#sent = state?.sent ?? 0;
  }

  /** Carries out a client's request. The answer may leave when the records of this step are durable. */
  act(fx: BroadcastEffects, act: Act): ActAnswer {
    if (act.kind !== "mint" && act.text.length > textCharsMax) {
      return bad(`A text has at most ${textCharsMax} characters; this one has ${act.text.length}.`);
    }
    switch (act.kind) {
      case "local": {
        const stamp = this.#clocks.event(fx.wall);
        fx.local("event", { text: act.text, ...stamp });
        return this.#done(fx, stamp);
      }
      case "mint": {
        const stamp = this.#clocks.event(fx.wall);
        const id = `${this.#node}:${stamp.vector[this.#node]}`;
        fx.local("minted", { id, ...stamp });
        return { ...this.#done(fx, stamp), id };
      }
      case "tell":
        return this.#sendTo(fx, act.to, act.text);
      case "broadcast":
        return this.#broadcast(fx, act);
    }
  }

  /** Handles a message to this node alone. Returns the stamp of the receipt, which is one event. */
  receiveTell(fx: BroadcastEffects, message: Extract<BroadcastMessage, { kind: "TELL" }>): Stamp {
    const stamp = this.#clocks.event(fx.wall, message.stamp);
    this.#keep(fx);
    return stamp;
  }

  receive(fx: BroadcastEffects, message: Exclude<BroadcastMessage, { kind: "TELL" }>): void {
    if (message.kind === "ORDER") this.#receiveOrder(fx, message);
    else if (this.#delivered.has(message.origin, message.number) || this.#holdBack.has(message)) {
      fx.reached("duplicate broadcast ignored");
    } else this.#take(fx, message);
  }

  /** Must be called when a member joins or leaves, because this node may be the sequencer now. */
  membersChanged(fx: BroadcastEffects): void {
    if (this.#giveOrder(fx)) this.#settle(fx);
  }

  #done(fx: BroadcastEffects, stamp: Stamp) {
    this.#keep(fx);
    return { ok: true, stamp } as const;
  }

  #sendTo(fx: BroadcastEffects, to: NodeId, text: string): ActAnswer {
    if (to === this.#node) return bad(`${to} cannot tell itself something; use a local event.`);
    if (!fx.members.includes(to)) {
      const message = `${this.#node} knows no member ${to}; the members are ${fx.members.join(", ")}.`;
      return { ok: false, code: "no_such_member", message };
    }
    const stamp = this.#clocks.event(fx.wall);
    fx.send(to, { kind: "TELL", text, stamp });
    return this.#done(fx, stamp);
  }

  #broadcast(fx: BroadcastEffects, { text, order }: Extract<Act, { kind: "broadcast" }>): ActAnswer {
    const origin = this.#node;
    const after = this.#delivered.highest();
    const stamp = this.#clocks.event(fx.wall);
    const number = (this.#sent += 1);
    const message: Broadcasted = { kind: "BROADCAST", text, order, origin, number, after, stamp };
    fx.local("broadcast", { text, order, origin, number, ...stamp });
    this.#sendToOthers(fx, message);
    if (order === "total") this.#holdBack.add(message);
    else this.#delivered.add(origin, number);
    this.#giveOrder(fx);
    this.#settle(fx);
    return { ok: true, stamp };
  }

  #take(fx: BroadcastEffects, message: Broadcasted): void {
    if (!this.#holdBack.add(message)) return fx.reached("no room to hold a broadcast");
    this.#giveOrder(fx);
    this.#settle(fx);
    if (!this.#holdBack.has(message)) return;
    const { text, origin, number } = message;
    const waitsFor = this.#holdBack.waitsFor(message);
    fx.local("held", { text, origin, number, waitsFor, ...this.#compared(fx, message) });
    fx.reached("broadcast held");
  }

  #receiveOrder(fx: BroadcastEffects, order: Extract<BroadcastMessage, { kind: "ORDER" }>): void {
    if (this.#holdBack.order(order, order.position)) this.#settle(fx);
    else fx.reached("stale position ignored");
  }

  /** If this node is the sequencer, assigns positions to all unordered broadcasts. Returns true when there were any. */
  #giveOrder(fx: BroadcastEffects): boolean {
    if (fx.members[0] !== this.#node) return false;
    const unordered = this.#holdBack.unordered();
    for (const { origin, number } of unordered) {
      const position = this.#holdBack.ordered + 1;
      this.#holdBack.order({ origin, number }, position);
      this.#sendToOthers(fx, { kind: "ORDER", origin, number, position });
    }
    return unordered.length > 0;
  }

  /** Delivers all broadcasts that can be delivered. */
  #settle(fx: BroadcastEffects): void {
    for (let ready = this.#holdBack.takeReady(); ready; ready = this.#holdBack.takeReady())
      this.#deliver(fx, ready);
    this.#keep(fx);
  }

  #deliver(fx: BroadcastEffects, message: Broadcasted): void {
    const { text, order, origin, number, stamp: sent } = message;
    const compared = this.#compared(fx, message);
    this.#delivered.add(origin, number);
    const stamp = this.#clocks.event(fx.wall, sent);
    const sentWall = sent.wall;
    const sentVector = sent.vector;
    fx.local("delivered", { text, origin, number, order, ...stamp, sentWall, sentVector, ...compared });
  }

  /** For a lab: the numbers that decide whether a FIFO or causal broadcast is delivered. */
  #compared(fx: BroadcastEffects, message: Broadcasted): Record<string, VectorClock> {
    if (fx.isInLab !== true || message.order === "unordered" || message.order === "total") return {};
    return { needs: neededBy(message), deliveredBefore: this.#delivered.through };
  }

  #sendToOthers(fx: BroadcastEffects, message: BroadcastMessage): void {
    for (const member of fx.members) if (member !== this.#node) fx.send(member, message);
  }

  #keep(fx: BroadcastEffects): void {
    const state: BroadcastState = {
      vector: this.#clocks.vector,
      lamport: this.#clocks.lamport,
      delivered: this.#delivered.through,
      ahead: this.#delivered.ahead,
      sent: this.#sent,
      position: this.#holdBack.position,
      ordered: this.#holdBack.ordered,
    };
    const { vector, position, ordered } = state;
    const kept = this.#kept;
    // Every other change comes with an event, which changes the vector clock.
    if (kept?.vector === vector && kept.position === position && kept.ordered === ordered) return;
    this.#kept = state;
    fx.keep(state);
  }
}

const bad = (message: string): ActAnswer => ({ ok: false, code: "bad_input", message });

/**
 * The three clocks of the application on one node.
 *
 * They count only the application's events, not the gossip beneath it, so that the stamps in a lesson equal those
 * in textbooks.
 */
class Clocks {
  readonly #node: NodeId;
  #vector: VectorClock;
  #lamport: number;

  constructor(node: NodeId, vector: VectorClock, lamport: number) {
    this.#node = node;
    this.#vector = vector;
    this.#lamport = lamport;
  }

  get vector(): VectorClock {
    return this.#vector;
  }

  get lamport(): number {
    return this.#lamport;
  }

  /**
   * Counts one more event of this node and returns its stamp. `cause` is the stamp of a remote event that this one
   * follows from.
   */
  event(wall: TimeMs, cause?: Stamp): Stamp {
    if (cause) {
      this.#vector = merge(this.#vector, cause.vector);
      this.#lamport = Math.max(this.#lamport, cause.lamport);
    }
    this.#vector = tick(this.#vector, this.#node);
    this.#lamport += 1;
    return { vector: this.#vector, lamport: this.#lamport, wall };
  }
}
