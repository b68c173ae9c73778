/**
 * The network of a cluster of programs: it carries each message to a node, a service or a client, and counts it.
 *
 * As in Maelstrom, a message with a client at either end is delivered at once. Every other one gets the latency of the
 * settings, so messages can overtake each other. One between two nodes first passes the links of its sender, where the
 * lab's faults and rules act. A message that is under way survives the end of its sender, but not a cut.
 */
import { isShallow, parseJson } from "../../../../shared/checks/value.ts";
import type { NodeId } from "../../../../shared/ids.ts";
import type { LossReason } from "../../../../shared/lab/network/link.ts";
import { OutgoingLinks } from "../../../../shared/lab/network/outgoing-links.ts";
import type { ProgramCounts } from "../../../../shared/kinds/program/counts.ts";
import { lineOfMessage, type Message, nameOf } from "../../../../shared/kinds/program/host/message.ts";
import { unreadableBody } from "../../../../shared/kinds/program/host/sentences.ts";
import { StormWatch } from "../../../../shared/kinds/program/host/storm.ts";
import { createServices } from "../../../../shared/kinds/program/services/all.ts";
import type { ProgramSettings } from "../../../../shared/kinds/program/settings.ts";
import type { Body, Service } from "../../../../shared/kinds/program/types.ts";
import { now } from "../../../time.ts";
import { Delays } from "../../../lab/hosting/delays.ts";
import type { Envelope } from "./envelope.ts";
import type { Inbox } from "./inbox.ts";
import type { Misbehaviours } from "../../../lab/hosting/misbehaviours.ts";
import type { ProgramTrace } from "./trace.ts";

/** After a storm, the messages of nodes are dropped for this long, which ends one that feeds itself. */
const calmingMs = 2_000;

export interface RouterOptions {
  readonly settings: ProgramSettings;
  readonly nodes: readonly NodeId[];
  readonly trace: ProgramTrace;
  readonly misbehaviours: Misbehaviours;
  readonly isClient: (name: string) => boolean;
  readonly onReply: (envelope: Envelope, body: Body) => void;
  /** The matches of a node's counting rules. */
  readonly onCounted: (node: NodeId, seen: Readonly<Record<number, number>>) => void;
  readonly onSend: ((line: string) => void) | undefined;
  readonly onReceive: ((line: string) => void) | undefined;
}

export class Router {
  readonly #options: RouterOptions;
  readonly #trace: ProgramTrace;
  readonly #services = new Map<string, Service>(Object.entries(createServices(Math.random)));
  readonly #links = new Map<string, OutgoingLinks<Envelope>>();
  readonly #inboxes = new Map<string, Inbox>();
  readonly #delays = new Delays();
  readonly #counts = {
    clients: { sent: 0, received: 0 },
    servers: { sent: 0, received: 0 },
    betweenNodes: 0,
    lost: { blocked: 0, loss: 0, rule: 0, unreachable: 0 },
  };
  readonly #waiting = {
    count: 0,
    chars: 0,
    unread: () => this.#inboxes.values().reduce((sum, { unread }) => sum + unread, 0),
  };
  #storm: StormWatch;
  #calmUntil = 0;
  /** Messages with a lower id are not counted as waiting, because a storm has swept them away. */
  #sweptBefore = 0;
  #nextId = 0;
  /** The message that is entering a link at this moment. */
  #entering: Envelope | null = null;
  #isClosed = false;

  constructor(options: RouterOptions) {
    this.#options = options;
    this.#trace = options.trace;
    this.#storm = new StormWatch(options.nodes.length, now());
    for (const node of options.nodes) this.#links.set(node, this.#linksFor(node));
  }

  get counts(): Pick<ProgramCounts, "clients" | "servers" | "betweenNodes" | "lost"> {
    return structuredClone(this.#counts);
  }

  knows(name: string): boolean {
    return this.#links.has(name) || this.#services.has(name) || this.#options.isClient(name);
  }

  linksOf(node: NodeId): OutgoingLinks<Envelope> {
    return this.#links.get(node)!;
  }

  connect(node: NodeId, inbox: Inbox): void {
    this.#inboxes.set(node, inbox);
  }

  /** The messages that wait for the node are lost. */
  disconnect(node: NodeId): void {
    const waiting = this.#inboxes.get(node)?.takeAll() ?? [];
    this.#inboxes.delete(node);
    if (!this.#isClosed) for (const envelope of waiting) this.#lose(envelope, "unreachable");
  }

  /** Sends the request of a client. */
  request(message: Message, onDelivered: () => void): void {
    this.#storm.countRequest();
    this.#arrive(this.#post(message, null, "clients", onDelivered));
  }

  /** Sends what a node or a service has printed. Both of its ends are known. */
  send(from: NodeId, message: Message): void {
    if (this.#isClosed) return;
    const { src, dest } = message;
    const { isClient } = this.#options;
    const isReply = isClient(dest);
    const isOfClient = isReply || (src !== from && isClient(src));
    const envelope = this.#post(message, from, isOfClient ? "clients" : "servers", null);
    if (isReply) return this.#reply(envelope);
    const at = now();
    const links = this.#links.get(from);
    if (links !== undefined && this.#isInStorm(envelope, at)) {
      this.#trace.unrecorded += 1;
      return this.#settle(envelope);
    }
    this.#trace.sent(envelope, at);
    if (isOfClient) return this.#arrive(envelope);
    if (links === undefined || dest === from || !this.#links.has(dest))
      return this.#travel(envelope, 0, null);
    this.#counts.betweenNodes += 1;
    this.#entering = envelope;
    links.send(dest, envelope);
    this.#entering = null;
  }

  /** A message has been written to the stdin of its node. */
  readonly onDelivered = (envelope: Envelope, line?: string): void => {
    this.#settle(envelope);
    this.#counts[envelope.traffic].received += 1;
    this.#options.onReceive?.(line ?? lineOfMessage(envelope.id, envelope));
    if (envelope.onDelivered === null) this.#trace.received(envelope);
    else envelope.onDelivered();
  };

  close(): void {
    this.#isClosed = true;
    this.#delays.clear();
    for (const inbox of this.#inboxes.values()) inbox.takeAll();
  }

  #post(
    { src, dest, body, name }: Message,
    from: NodeId | null,
    traffic: Envelope["traffic"],
    onDelivered: Envelope["onDelivered"],
  ): Envelope {
    const id = this.#nextId++;
    const envelope = {
      id,
      src,
      dest,
      body,
      name,
      from,
      traffic,
      recordedAs: null,
      isWaiting: true,
      onDelivered,
    };
    this.#counts[traffic].sent += 1;
    this.#waiting.count += 1;
    this.#waiting.chars += body.length;
    this.#options.onSend?.(lineOfMessage(id, envelope));
    return envelope;
  }

  #settle(envelope: Envelope): void {
    if (!envelope.isWaiting || envelope.id < this.#sweptBefore) return;
    envelope.isWaiting = false;
    this.#waiting.count -= 1;
    this.#waiting.chars -= envelope.body.length;
  }

  /** `notBefore`: the time at which the faults of `links` let it arrive. */
  #travel(envelope: Envelope, notBefore: number, links: OutgoingLinks<Envelope> | null): void {
    const latencyMs = latencyOf(this.#options.settings);
    const sentAt = performance.now();
    // Links count in whole microseconds.
    if (latencyMs === 0 && notBefore < sentAt + 0.001) return this.#arrive(envelope);
    this.#delays.at(Math.max(sentAt, notBefore) + latencyMs, () => {
      if (links?.dropIfCut(envelope.dest, envelope) !== true) this.#arrive(envelope);
    });
  }

  #arrive(envelope: Envelope): void {
    const service = this.#services.get(envelope.dest);
    if (service !== undefined) return this.#serve(service, envelope);
    if (this.#inboxes.get(envelope.dest)?.offer(envelope) !== true) this.#lose(envelope, "unreachable");
  }

  #serve(service: Service, envelope: Envelope): void {
    this.onDelivered(envelope);
    const request = this.#bodyOf(envelope);
    const reply = request && service(envelope.src, request, now());
    if (request === null || reply === null) return;
    const { msg_id: id = null } = request;
    const body = JSON.stringify({ ...reply, in_reply_to: isShallow(id) ? id : null });
    const { src, dest } = envelope;
    this.send(dest as NodeId, { src: dest, dest: src, body, name: nameOf(reply["type"]) });
  }

  #reply(envelope: Envelope): void {
    this.onDelivered(envelope);
    const body = this.#bodyOf(envelope);
    if (body !== null) this.#options.onReply(envelope, body);
  }

  #bodyOf({ from, body }: Envelope): Body | null {
    try {
      return parseJson(body) as Body;
    } catch {
      this.#options.misbehaviours.warn(from!, "unreadable-body", () => unreadableBody(from!, body));
      return null;
    }
  }

  #lose(envelope: Envelope, reason: LossReason | "unreachable", rule: string | null = null): void {
    this.#settle(envelope);
    this.#counts.lost[reason] += 1;
    if (envelope === this.#entering && envelope.recordedAs === null) {
      this.#entering = null;
      this.#trace.sent(envelope, now(), "lost");
    }
    this.#trace.lost(envelope, reason, rule);
  }

  #isInStorm({ from, dest, name, traffic }: Envelope, at: number): boolean {
    if (at < this.#calmUntil) return true;
    const kind = this.#services.has(dest) ? "service" : traffic === "clients" ? "forwarded" : "node";
    const sentence = this.#storm.count(from!, name, kind, this.#waiting, at);
    if (sentence === null) return false;
    this.#options.misbehaviours.fail(from!, "storm", sentence);
    this.#calmUntil = at + calmingMs;
    this.#storm = new StormWatch(this.#links.size, this.#calmUntil);
    this.#sweptBefore = this.#nextId;
    Object.assign(this.#waiting, { count: 0, chars: 0 });
    this.#delays.clear();
    for (const inbox of this.#inboxes.values()) {
      for (const envelope of inbox.takeAll()) if (envelope.from === null) inbox.offer(envelope);
    }
    return true;
  }

  #linksFor(node: NodeId): OutgoingLinks<Envelope> {
    const links: OutgoingLinks<Envelope> = new OutgoingLinks<Envelope>({
      node,
      now: () => performance.now(),
      random: Math.random,
      describe: ({ name }) => ({ kind: name }),
      handOver: (envelope, arrivalMs) => this.#travel(envelope, arrivalMs, links),
      // With `handOver`, a link keeps no message, so it needs no timer.
      after: () => () => undefined,
      deliver: (envelope) => this.#arrive(envelope),
      lost: (envelope, reason, rule) => this.#lose(envelope, reason, rule),
      counted: (seen) => this.#options.onCounted(node, seen),
    });
    return links;
  }
}

function latencyOf({ latency, latencyDist }: ProgramSettings): number {
  if (latency === 0 || latencyDist === "constant") return latency;
  return latencyDist === "uniform" ? 2 * latency * Math.random() : -latency * Math.log(1 - Math.random());
}
