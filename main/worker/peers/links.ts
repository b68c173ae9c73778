/**
 * Faults of the outgoing links, applied in the sender's network: links can be blocked, slow, lossy, duplicating or
 * reordering. Each ordered pair of nodes is a link of its own, so a cut can be one-way.
 *
 * A link without faults adds no delay. Under latency messages stay in order, as on one TCP connection, except those
 * picked for reordering. A message that is under way when the link is blocked is lost as well. Every message that does
 * not arrive because of a fault is reported with the reason, so that the timeline can show where it was lost.
 *
 * The faults are applied above the sockets: closing a socket would only make the peers reconnect, and the tools of the
 * operating system need privileges. Time and randomness are passed in, so that a test can control them.
 */
import type { Latency, LinkCounts, LinkSettings } from "../../../shared/contract/state.ts";
import { restingLink } from "../../../shared/contract/state.ts";
import type { Travel } from "../../../shared/lab/network/pacer.ts";

export type LossReason = "blocked" | "loss";

export interface LinksOwner<Item> {
  /** Milliseconds; never runs backwards. */
  now(): number;
  /** Calls `action` after about `ms`. Returns a function that cancels it. */
  after(ms: number, action: () => void): () => void;
  /** Returns a number from 0 up to, but not including, 1. */
  random(): number;
  deliver(to: string, item: Item): void;
  lost(to: string, item: Item, reason: LossReason): void;
}

interface Waiting<Item> {
  readonly item: Item;
  readonly release: number;
}

interface Link<Item> {
  settings: LinkSettings;
  readonly counts: { -readonly [Name in keyof LinkCounts]: LinkCounts[Name] };
  /** Messages under way, ordered by release time. */
  readonly waiting: Waiting<Item>[];
  /** Later messages that stay in order are not released before this time. */
  lastRelease: number;
  cancel: (() => void) | null;
}

/** A message picked for reordering is held back at least this much longer. */
const reorderHoldMs = 20;

export class Links<Item> {
  /** Travel times in slow motion. Slow motion is not a fault, so it does not count as a delay. */
  travel: Travel | null = null;
  readonly #owner: LinksOwner<Item>;
  readonly #links = new Map<string, Link<Item>>();

  constructor(owner: LinksOwner<Item>) {
    this.#owner = owner;
  }

  /**
   * Settings by receiver. Receivers that are not named have no fault. Messages under way to a blocked receiver are
   * lost.
   */
  apply(settings: Readonly<Record<string, LinkSettings>>): void {
    for (const to of Object.keys(settings)) this.#link(to);
    for (const [to, link] of this.#links) {
      link.settings = settings[to] ?? restingLink;
      if (link.settings.blocked) this.#dropAll(to, link);
    }
  }

  /** Counts for every receiver that was sent to or has settings. */
  counts(): Record<string, LinkCounts> {
    return Object.fromEntries([...this.#links].map(([to, link]) => [to, { ...link.counts }]));
  }

  send(to: string, item: Item): void {
    const link = this.#link(to);
    const { settings, counts } = link;
    counts.sent += 1;
    if (settings === restingLink && link.waiting.length === 0 && this.travel === null) {
      this.#owner.deliver(to, item);
      return;
    }
    if (settings.blocked) {
      counts.blocked += 1;
      this.#owner.lost(to, item, "blocked");
      return;
    }
    if (this.#happens(settings.loss)) {
      counts.lost += 1;
      this.#owner.lost(to, item, "loss");
      return;
    }
    this.#schedule(to, link, item);
    if (this.#happens(settings.duplicate)) {
      counts.duplicated += 1;
      this.#schedule(to, link, item);
    }
  }

  /** Drops everything under way without reporting it, because the process ends. */
  close(): void {
    for (const link of this.#links.values()) {
      link.cancel?.();
      link.waiting.length = 0;
    }
  }

  #schedule(to: string, link: Link<Item>, item: Item): void {
    const now = this.#owner.now();
    const fault = this.#draw(link.settings.latency);
    if (fault > 0) link.counts.delayed += 1;
    const latency = fault + (this.travel === null ? 0 : (this.travel.to[to] ?? this.travel.otherwise));
    if (this.#happens(link.settings.reorder)) {
      link.counts.reordered += 1;
      const hold = Math.max(reorderHoldMs, latency) * (1 + this.#owner.random());
      this.#enqueue(to, link, { item, release: now + latency + hold });
      return;
    }
    const release = Math.max(now + latency, link.lastRelease);
    if (release <= now) {
      this.#owner.deliver(to, item);
      return;
    }
    link.lastRelease = release;
    this.#enqueue(to, link, { item, release });
  }

  #enqueue(to: string, link: Link<Item>, message: Waiting<Item>): void {
    let place = link.waiting.length;
    while (place > 0 && link.waiting[place - 1]!.release > message.release) place -= 1;
    link.waiting.splice(place, 0, message);
    if (place === 0) this.#arm(to, link);
  }

  #arm(to: string, link: Link<Item>): void {
    link.cancel?.();
    const next = link.waiting[0];
    link.cancel =
      next === undefined
        ? null
        : this.#owner.after(Math.max(0, next.release - this.#owner.now()), () => this.#release(to, link));
  }

  #release(to: string, link: Link<Item>): void {
    const now = this.#owner.now();
    link.cancel = null;
    while (link.waiting.length > 0 && link.waiting[0]!.release <= now) {
      this.#owner.deliver(to, link.waiting.shift()!.item);
    }
    this.#arm(to, link);
  }

  #dropAll(to: string, link: Link<Item>): void {
    for (const { item } of link.waiting.splice(0)) {
      link.counts.blocked += 1;
      this.#owner.lost(to, item, "blocked");
    }
    link.lastRelease = 0;
    this.#arm(to, link);
  }

  #link(to: string): Link<Item> {
    let link = this.#links.get(to);
    if (link === undefined) {
      link = {
        settings: restingLink,
        counts: { sent: 0, blocked: 0, lost: 0, duplicated: 0, delayed: 0, reordered: 0 },
        waiting: [],
        lastRelease: 0,
        cancel: null,
      };
      this.#links.set(to, link);
    }
    return link;
  }

  #happens(share: number): boolean {
    return share > 0 && this.#owner.random() < share;
  }

  #draw(latency: Latency | null): number {
    switch (latency?.kind) {
      case undefined:
        return 0;
      case "constant":
        return latency.ms;
      case "uniform":
        return latency.minMs + (latency.maxMs - latency.minMs) * this.#owner.random();
      case "exponential":
        return -latency.meanMs * Math.log(1 - this.#owner.random());
    }
  }
}
