/**
 * Tells a storm of messages from a heavy load. A correct program may flood all links for each request, and may gossip
 * on timers. So the nodes get an allowance that grows with each request and with time, both by the square of their
 * number. It is a storm when they are far beyond it. A slow machine may never get that far, so it is also one when far
 * more messages are unread than all requests explain, or when more wait than the lab can keep.
 *
 * Calls of services count only while they wait. A node that polls a service without a pause harms nobody else.
 *
 * A fixed rate would fail correct programs: 25 nodes that flood the total topology send 29,000 messages a second.
 */
import type { TimeMs } from "../../../ids.ts";
import { listed } from "../../../text/listed.ts";
import { plural } from "../../../text/phrases.ts";
import { Allowance } from "../../../allowance.ts";

const stormLimits = { excess: 100_000, unread: 50_000, waiting: 400_000, waitingChars: 128 * 2 ** 20 };

/** A flood with acknowledgements has two messages on each link. */
const perRequest = (nodes: number) => 100 + 2 * nodes ** 2;
/** Gossip with acknowledgements on each link every 10 ms, but not more than a small machine can carry. */
const perSecond = (nodes: number) => Math.min(40_000, Math.max(5_000, 200 * nodes ** 2));
const typesMax = 100;
const sendersNamedMax = 5;
/** With fewer waiting messages and a full allowance, nothing is building up. */
const calmWaiting = 1_000;

/** "forwarded": to a node, with a client as its `src`. */
export type Traffic = "node" | "forwarded" | "service";

/** The messages that are neither delivered nor lost. */
export interface Waiting {
  readonly count: number;
  readonly chars: number;
  /** Those that are due at a node which is reading. */
  unread(): number;
}

export class StormWatch {
  readonly #nodes: number;
  readonly #allowances: Readonly<Record<"node" | "forwarded", Allowance>>;
  #allRequests = 0;
  /** These three begin anew whenever the cluster is calm. */
  readonly #types = new Map<string, { count: number; readonly senders: Set<string> }>();
  #since: TimeMs;
  #requests = 0;

  constructor(nodes: number, now: TimeMs) {
    this.#nodes = nodes;
    this.#since = now;
    const { excess } = stormLimits;
    this.#allowances = { node: new Allowance(excess, perSecond(nodes)), forwarded: new Allowance(excess) };
  }

  countRequest(): void {
    this.#requests += 1;
    this.#allRequests += 1;
    for (const allowance of Object.values(this.#allowances)) allowance.give(perRequest(this.#nodes));
  }

  /** Counts a message of a node. Returns the sentence about the storm, if this is one. */
  count(sender: string, name: string, traffic: Traffic, waiting: Waiting, now: TimeMs): string | null {
    const { node, forwarded } = this.#allowances;
    if (now - this.#since > 1_000 && waiting.count < calmWaiting && node.isFull(now) && forwarded.isFull(now))
      this.#beginAnew(now);
    let type = this.#types.get(name);
    if (type === undefined && this.#types.size < typesMax)
      this.#types.set(name, (type = { count: 0, senders: new Set() }));
    if (type !== undefined) {
      type.count += 1;
      type.senders.add(sender);
    }
    if (this.#isTooMuch(waiting)) {
      const size = `${figure(waiting.count)} messages with ${Math.round(waiting.chars / 2 ** 20)} MB`;
      return `${this.#describe(now)} ${size} wait to be read. ${stormAdvice[traffic]}`;
    }
    if (traffic === "service" || this.#allowances[traffic].take(1, now)) return null;
    return `${this.#describe(now)} ${stormAdvice[traffic]}`;
  }

  #isTooMuch(waiting: Waiting): boolean {
    if (waiting.count > stormLimits.waiting || waiting.chars > stormLimits.waitingChars) return true;
    const explained = stormLimits.unread + this.#allRequests * perRequest(this.#nodes);
    return waiting.count > explained && waiting.unread() > explained;
  }

  #beginAnew(now: TimeMs): void {
    this.#types.clear();
    this.#since = now;
    this.#requests = 0;
  }

  #describe(now: TimeMs): string {
    const [name, { count, senders }] = [...this.#types].reduce((a, b) => (b[1].count > a[1].count ? b : a));
    const names = [...senders].sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
    const who = names.length > sendersNamedMax ? `${names.length} nodes` : listed(names);
    const seconds = ((now - this.#since) / 1_000).toFixed(1);
    return `A storm of messages: ${who} sent ${figure(count)} ${name} messages in ${seconds} s, while clients made ${plural(this.#requests, "request")}.`;
  }
}

/** The last sentence about a storm. */
export const stormAdvice: Readonly<Record<Traffic, string>> = {
  node: "Pass a value on only the first time that a node sees it, do not answer a reply, and wait longer before a retry.",
  forwarded: "A client's request is forwarded in a circle: forward it only once, or answer with error 11.",
  service: "Wait for the reply of a service before the next call.",
};

const figure = (count: number) => String(count).replace(/\B(?=(\d{3})+$)/g, ",");
