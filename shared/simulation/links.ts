/** An ordered link: its settings, and the messages on it. */
import type { NodeId } from "../ids.ts";
import type { OutgoingMessage } from "../store/replica/types.ts";
import type { SimulatedHost } from "./host.ts";

type Latency =
  | { readonly kind: "constant"; readonly ms: number }
  | { readonly kind: "uniform"; readonly minMs: number; readonly maxMs: number }
  | { readonly kind: "exponential"; readonly meanMs: number };

export interface LinkSettings {
  readonly blocked: boolean;
  /** True when messages must wait until the link is released. */
  readonly clogged: boolean;
  /** Null means 1 ms, and up to a tenth more at random. */
  readonly latency: Latency | null;
  readonly loss: number;
  readonly duplicate: number;
  readonly reorder: number;
}

export const restingLink: LinkSettings = {
  blocked: false,
  clogged: false,
  latency: null,
  loss: 0,
  duplicate: 0,
  reorder: 0,
};

/** A message that was sent by its host. */
export interface Sent {
  readonly host: SimulatedHost;
  readonly message: OutgoingMessage;
}

const noCounts = () => ({ sent: 0, blocked: 0, lost: 0, duplicated: 0, delayed: 0, reordered: 0 });

export class Link {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly random: () => number;
  settings: LinkSettings;
  /** In slow motion, every message takes this much longer. That is not a fault, so it does not count as a delay. */
  travelUs = 0;
  /** Numbers of messages since the sender last started. */
  counts = noCounts();
  /** Messages in order do not arrive before this time. */
  lastUs = 0;
  /** The time at which the link was last blocked. Messages that were on their way then are lost. */
  cutAtUs = -1;
  /** Messages that wait until the link is not clogged any more. */
  readonly held: Sent[] = [];
  /** Messages that wait for a handshake with a paused process. */
  dialling: Sent[] = [];
  /** The life of the receiving process to which the sender is connected; null without a connection. */
  connectedTo: number | null = null;
  /** True when the sender knows which node answers at this address. */
  isNamed = false;

  constructor(from: NodeId, to: NodeId, settings: LinkSettings, random: () => number) {
    this.from = from;
    this.to = to;
    this.settings = settings;
    this.random = random;
  }

  senderStarted(): void {
    this.counts = noCounts();
  }

  /** Returns true with this probability. For a share of 0, no random number is drawn. */
  happens(share: number): boolean {
    return share > 0 && this.random() < share;
  }

  /** A random latency in whole microseconds. */
  drawUs(): number {
    const { latency } = this.settings;
    switch (latency?.kind) {
      case undefined:
        return usualUs + Math.floor(this.random() * usualSpreadUs);
      case "constant":
        return Math.round(latency.ms * 1_000);
      case "uniform":
        return Math.round((latency.minMs + (latency.maxMs - latency.minMs) * this.random()) * 1_000);
      case "exponential":
        return Math.round(-latency.meanMs * Math.log(1 - this.random()) * 1_000);
    }
  }
}

const usualUs = 1_000;
const usualSpreadUs = 100;
