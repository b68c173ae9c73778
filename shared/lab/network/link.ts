/**
 * One ordered link, and what its faults do to a message. Real nodes and the simulator both send through this class.
 * They differ only in how a message waits for its time of arrival.
 *
 * A message passes the decision of the message rules, the cut, the loss and the clog, in this order. Then it gets its
 * latency. Messages stay in order, as on one TCP connection, except those that are picked for reordering or delayed by a
 * rule. Every lost message is reported with the reason, so that the timeline can show where it was lost.
 *
 * Times are whole microseconds. The order of the random draws is part of every simulated trace.
 */
import type { LinkCounts, LinkSettings } from "../../contract/state.ts";
import type { Mutable } from "../../mutable.ts";
import type { Decision } from "./rules.ts";

export interface LinkFaults extends LinkSettings {
  /** Messages wait in the link until the clog ends. Only scenarios clog links. */
  readonly clogged?: true;
}

export type LossReason = "blocked" | "loss" | "rule";

/** Travel time of messages in slow motion and between zones, in milliseconds, by receiver. */
export interface Travel {
  readonly to: Readonly<Record<string, number>>;
  /** For receivers that are not named. */
  readonly otherwise: number;
  /** The part of `to` that is the latency between zones. */
  readonly zones?: Readonly<Record<string, number>>;
}

export const noCounts: LinkCounts = { sent: 0, blocked: 0, lost: 0, duplicated: 0, delayed: 0, reordered: 0 };

/** A message that is picked for reordering takes at least this much longer. */
const reorderDelayUs = 20_000;

export abstract class Link<Item> {
  /** Numbers of messages since the sender started. */
  counts: Mutable<LinkCounts> = { ...noCounts };
  /** Extra latency in slow motion. It is not a fault, so it does not count as a delay. */
  travelMs = 0;
  /** True when a cut holds the messages until it heals. Those that are under way still arrive. */
  isReliable = false;
  protected readonly random: () => number;
  #settings: LinkFaults;
  /** Messages that stay in order do not arrive before this time. */
  #lastArrivalUs = 0;
  readonly #clog: Item[] = [];

  constructor(settings: LinkFaults, random: () => number) {
    this.#settings = settings;
    this.random = random;
  }

  protected abstract nowUs(): number;
  /** The latency of a link whose settings have none. */
  protected abstract restingLatencyUs(): number;
  /**
   * Hands the message to the receiver at this time, which may be now. `linkUs` is its time without slow motion, the
   * distance and a rule's delay.
   */
  protected abstract carry(item: Item, arrivalUs: number, linkUs: number): void;
  /** The link was blocked. Messages under way must not arrive: pass each to `drop`, now or later. */
  protected abstract cut(): void;
  /** `rule`: the name of the message rule that dropped it, if that has one. */
  protected abstract lost(item: Item, reason: LossReason, rule: string | null): void;

  /** Extra latency between zones, where `travelMs` does not include it. It is not a fault either. */
  protected distanceMs(): number {
    return 0;
  }

  get settings(): LinkFaults {
    return this.#settings;
  }

  /** The number of messages that wait for the end of a clog, or of a cut that holds them. */
  get held(): number {
    return this.#clog.length;
  }

  change(settings: LinkFaults): void {
    this.#settings = settings;
    if (settings.blocked && !this.isReliable) {
      this.forgetArrivals();
      this.cut();
    }
    if (!settings.clogged) for (const item of this.#clog.splice(0)) this.enter(item);
  }

  /** Sends a new message. One that a rule holds stays in the rule set, and goes to `enter` when that rule ends. */
  send(item: Item, decision: Decision): void {
    this.counts.sent += 1;
    switch (decision.kind) {
      case "pass":
        return this.enter(item);
      case "drop":
        return this.lost(item, "rule", decision.rule);
      case "delay":
        return this.enter(item, microseconds(decision.ms));
      case "duplicate":
        this.enter(item);
        return this.enter(item);
      case "hold":
    }
  }

  /** Applies the faults of the link to a message that has passed the rules. */
  enter(item: Item, delayUs = 0): void {
    const settings = this.#settings;
    if (settings.blocked) return this.isReliable ? void this.#clog.push(item) : this.drop(item, "blocked");
    if (this.#happens(settings.loss)) return this.drop(item, "loss");
    if (settings.clogged) return void this.#clog.push(item);
    this.#travel(item, delayUs);
    if (!this.#happens(settings.duplicate)) return;
    this.counts.duplicated += 1;
    this.#travel(item, delayUs);
  }

  drop(item: Item, reason: "blocked" | "loss"): void {
    this.counts[reason === "loss" ? "lost" : reason] += 1;
    this.lost(item, reason, null);
  }

  drawLatencyUs(): number {
    const { latency } = this.#settings;
    switch (latency?.kind) {
      case undefined:
        return this.restingLatencyUs();
      case "constant":
        return microseconds(latency.ms);
      case "uniform":
        return microseconds(latency.minMs + (latency.maxMs - latency.minMs) * this.random());
      case "exponential":
        return microseconds(-latency.meanMs * Math.log(1 - this.random()));
    }
  }

  /** Nothing is under way any more, so the next message waits for no other. */
  forgetArrivals(): void {
    this.#lastArrivalUs = 0;
  }

  #travel(item: Item, delayUs: number): void {
    const fixedUs = microseconds(this.travelMs + this.distanceMs());
    const latencyUs = this.drawLatencyUs() + fixedUs;
    const earliestUs = this.nowUs() + delayUs;
    let arrivalUs = earliestUs + latencyUs;
    if (this.#settings.latency !== null) this.counts.delayed += 1;
    if (this.#happens(this.#settings.reorder)) {
      this.counts.reordered += 1;
      arrivalUs += Math.round(Math.max(reorderDelayUs, latencyUs) * (1 + this.random()));
    } else if (delayUs === 0) {
      arrivalUs = this.#lastArrivalUs = Math.max(arrivalUs, this.#lastArrivalUs);
    }
    this.carry(item, arrivalUs, arrivalUs - earliestUs - fixedUs);
  }

  /** True with this probability. A share of 0 draws no random number. */
  #happens(share: number): boolean {
    return share > 0 && this.random() < share;
  }
}

export const microseconds = (ms: number): number => Math.round(ms * 1_000);

/** The settings that differ from those of a link at rest. Their order is part of every simulated trace. */
export function faultsOf(link: LinkFaults): Partial<LinkFaults> {
  const { blocked, clogged, latency, loss, duplicate, reorder, bandwidth } = link;
  const settings = { blocked, clogged, latency, loss, duplicate, reorder, bandwidth };
  return Object.fromEntries(Object.entries(settings).filter(([, value]) => Boolean(value)));
}
