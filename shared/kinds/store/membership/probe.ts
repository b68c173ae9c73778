/**
 * Probes: how a node finds out that another one no longer answers.
 *
 * Once per interval the next member is pinged. If it does not answer in time, a few others are asked to ping it too, so
 * that one bad link is not taken for a death. If nobody gets an answer, the member is suspected. The load is the same
 * for every node and every cluster size, and so is the expected time to the first detection.
 *
 * A helper that gets no answer sends a NACK. If even the helpers are silent, this node itself is cut off or starved,
 * and that counts against its own health instead of the target's. When the network refuses any message to a member
 * outright, that counts as a failed direct probe at once, but at most once per interval for each member.
 *
 * Source: Das, Gupta, Motivala 2002, "SWIM", §3.1; Dadgar, Phillips, Currey 2018, "Lifeguard", §IV-A.
 */
import type { RarePaths } from "../../../buggify.ts";
import type { NodeId, TimeMs } from "../../../ids.ts";
import type { Destination } from "../../../node/types.ts";
import type { Awareness } from "./awareness.ts";
import type { Beliefs } from "./beliefs.ts";
import { isActive } from "./claims.ts";
import type { Member, MembershipConfig, MembershipEffects, MembershipMessage } from "./types.ts";

interface Probe {
  readonly target: NodeId;
  readonly address: string;
  /** When helpers will be asked; Infinity after that. */
  indirectAt: TimeMs;
  failAt: TimeMs;
  /** Helpers that were asked and have not answered yet. */
  readonly helpers: Set<NodeId>;
  asked: number;
  /** The network refused the direct probe: no answer can come that way. */
  isRefused: boolean;
}

/** A ping sent for another member. */
interface IndirectProbe {
  readonly target: NodeId;
  readonly requester: Destination;
  /** The requester's sequence number, to be repeated in the answer. */
  readonly sequence: number;
  nackAt: TimeMs;
}

type ProbeRequest = Extract<MembershipMessage, { kind: "PING_REQ" }>;

/** A helper gives up after this share of the time-out, so that its NACK arrives before the requester gives up. */
const nackShare = 0.5;

export class Prober {
  readonly #config: MembershipConfig;
  readonly #beliefs: Beliefs;
  readonly #awareness: Awareness;
  readonly #rare: RarePaths;
  readonly #probes = new Map<number, Probe>();
  readonly #indirectProbes = new Map<number, IndirectProbe>();
  /** Members for which a refused message has already started a probe in this interval. */
  readonly #refused = new Set<NodeId>();
  #nextAt: TimeMs = Infinity;
  #sequence = 0;

  constructor(config: MembershipConfig, beliefs: Beliefs, awareness: Awareness, rare: RarePaths) {
    this.#config = config;
    this.#beliefs = beliefs;
    this.#awareness = awareness;
    this.#rare = rare;
  }

  /** Begins at `firstAt`: nodes started together should not probe in step. */
  start(firstAt: TimeMs): void {
    this.#nextAt = firstAt;
  }

  stop(): void {
    this.#nextAt = Infinity;
    this.#probes.clear();
  }

  get deadline(): TimeMs {
    let deadline = this.#nextAt;
    if (this.#probes.size === 0 && this.#indirectProbes.size === 0) return deadline;
    for (const { indirectAt, failAt } of this.#probes.values()) {
      deadline = Math.min(deadline, indirectAt, failAt);
    }
    for (const { nackAt } of this.#indirectProbes.values()) deadline = Math.min(deadline, nackAt);
    return deadline;
  }

  delay(lateness: TimeMs): void {
    this.#nextAt += lateness;
    for (const probe of this.#probes.values()) {
      probe.indirectAt += lateness;
      probe.failAt += lateness;
    }
    for (const indirect of this.#indirectProbes.values()) indirect.nackAt += lateness;
  }

  tick(now: TimeMs, fx: MembershipEffects): void {
    for (const [sequence, indirect] of this.#indirectProbes) {
      if (now >= indirect.nackAt) this.#answerIndirect("NACK", sequence, indirect, fx);
    }
    for (const [sequence, probe] of this.#probes) {
      if (now >= probe.failAt) this.#fail(now, sequence, probe, fx);
      else if (now >= probe.indirectAt) this.#askHelpers(sequence, probe, fx);
    }
    if (now >= this.#nextAt) {
      this.#nextAt = now + this.#awareness.scale(this.#config.probeInterval);
      this.#probeNext(now, fx);
    }
  }

  acknowledged(from: NodeId, sequence: number, fx: MembershipEffects): void {
    const indirect = this.#indirectProbes.get(sequence);
    if (indirect?.target === from) return this.#answerIndirect("ACK", sequence, indirect, fx);
    const probe = this.#probes.get(sequence);
    if (!probe || (probe.target !== from && !probe.helpers.has(from))) return;
    this.#probes.delete(sequence);
    this.#awareness.adjust(-1);
    this.#beliefs.table.noteFailures(probe.target, 0);
  }

  /** A helper could not get through either. */
  refusedBy(now: TimeMs, helper: NodeId, sequence: number, fx: MembershipEffects): void {
    const probe = this.#probes.get(sequence);
    if (!probe?.helpers.delete(helper)) return;
    this.#rare.reached("a helper got no answer either");
    if (probe.isRefused && probe.helpers.size === 0) this.#fail(now, sequence, probe, fx);
  }

  /** Another member asks this one to probe for it. */
  help(now: TimeMs, requester: Destination, request: ProbeRequest, fx: MembershipEffects): void {
    const { target, address, sequence } = request;
    const nackAt = now + nackShare * this.#config.probeTimeout;
    this.#ping({ node: target, address }, { indirect: { target, requester, sequence, nackAt } }, fx);
  }

  /** The network refused a message, of any kind, to `node`. */
  unreachable(now: TimeMs, node: NodeId, fx: MembershipEffects): void {
    for (const [sequence, indirect] of this.#indirectProbes) {
      if (indirect.target === node) this.#answerIndirect("NACK", sequence, indirect, fx);
    }
    for (const [sequence, probe] of this.#probes) {
      if (probe.target === node) this.#refuse(now, sequence, probe, fx);
      else this.refusedBy(now, node, sequence, fx);
    }
    this.#probeRefused(now, node, fx);
  }

  #probeNext(now: TimeMs, fx: MembershipEffects): void {
    const { table } = this.#beliefs;
    this.#refused.clear();
    table.turn();
    const node = table.order.next();
    if (node === undefined || this.#isProbing(node)) return;
    const member = table.get(node)!;
    this.#ping(member, { probe: this.#newProbe(now, member) }, fx);
  }

  /** Starts a probe at its second step, unless that could show nothing new. */
  #probeRefused(now: TimeMs, node: NodeId, fx: MembershipEffects): void {
    const { table, suspicions } = this.#beliefs;
    const member = table.get(node);
    const isIdle = this.#nextAt === Infinity || !member || !isActive(member.status);
    if (isIdle || node === table.self.node || suspicions.hasWitness(node, table.self.node)) return;
    if (this.#refused.has(node) || this.#isProbing(node)) return;
    this.#refused.add(node);
    this.#sequence += 1;
    const probe = this.#newProbe(now, member);
    this.#probes.set(this.#sequence, probe);
    this.#refuse(now, this.#sequence, probe, fx);
  }

  #newProbe(now: TimeMs, { node, address }: Member): Probe {
    const patience = this.#rare.buggify("helpers asked at once")
      ? 0
      : this.#awareness.scale(this.#config.probeTimeout);
    return {
      target: node,
      address,
      indirectAt: now + patience,
      failAt: now + this.#awareness.scale(this.#config.probeInterval),
      helpers: new Set(),
      asked: 0,
      isRefused: false,
    };
  }

  #isProbing(node: NodeId): boolean {
    for (const { target } of this.#probes.values()) if (target === node) return true;
    return false;
  }

  #ping(
    { node, address }: { node: NodeId; address: string },
    purpose: { probe: Probe } | { indirect: IndirectProbe },
    fx: MembershipEffects,
  ): void {
    this.#sequence += 1;
    if ("probe" in purpose) this.#probes.set(this.#sequence, purpose.probe);
    else this.#indirectProbes.set(this.#sequence, purpose.indirect);
    const rumours = this.#beliefs.rumoursFor(node);
    fx.send({ node, address }, { kind: "PING", sequence: this.#sequence, rumours });
  }

  #refuse(now: TimeMs, sequence: number, probe: Probe, fx: MembershipEffects): void {
    probe.isRefused = true;
    if (probe.indirectAt !== Infinity) this.#askHelpers(sequence, probe, fx);
    if (probe.helpers.size === 0) this.#fail(now, sequence, probe, fx);
  }

  #askHelpers(sequence: number, probe: Probe, fx: MembershipEffects): void {
    probe.indirectAt = Infinity;
    this.#rare.reached("helpers asked to probe");
    const { target, address } = probe;
    const helpers = this.#beliefs.table.choose(
      this.#config.indirectProbes,
      (member) => member.status === "alive" && member.node !== target,
    );
    probe.asked = helpers.length;
    for (const { node, address: helperAddress } of helpers) {
      probe.helpers.add(node);
      const rumours = this.#beliefs.rumoursFor(node);
      fx.send({ node, address: helperAddress }, { kind: "PING_REQ", sequence, target, address, rumours });
    }
  }

  #fail(now: TimeMs, sequence: number, probe: Probe, fx: MembershipEffects): void {
    this.#probes.delete(sequence);
    const { target, asked, helpers, isRefused } = probe;
    this.#rare.reached("a probe failed");
    // Silent helpers suggest that this node is in trouble. Without helpers, any silence does.
    const doubt = asked > 0 ? helpers.size : 1;
    if (!isRefused) this.#awareness.adjust(doubt);
    const member = this.#beliefs.table.get(target);
    if (!member) return;
    this.#beliefs.table.noteFailures(target, member.failures + 1);
    this.#beliefs.suspect(now, target, fx);
  }

  #answerIndirect(kind: "ACK" | "NACK", own: number, indirect: IndirectProbe, fx: MembershipEffects): void {
    this.#indirectProbes.delete(own);
    const { requester, sequence } = indirect;
    fx.send(requester, { kind, sequence, rumours: this.#beliefs.rumoursFor(requester.node) });
  }
}
