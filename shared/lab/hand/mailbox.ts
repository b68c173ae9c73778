/**
 * The messages that wait in the lab. They have passed the rules and faults of their link, and outlive both of its ends.
 * A message to a node that is down does not wait: its sender learns that at once, as from a refused connection.
 */
import type { WaitingMessage } from "../../contract/hand.ts";
import { withoutAbsent } from "../../fields.ts";
import type { NodeId } from "../../ids.ts";
import { lostEvent } from "../../node/lost-event.ts";
import type { OutgoingMessage } from "../../node/types.ts";
import { type Obstacle, obstacleOf } from "../../trace/demonstration/waiting.ts";
import type { HandCluster, Handling } from "./types.ts";

interface Held extends Pick<Handling, "lane" | "queue"> {
  readonly outgoing: OutgoingMessage;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly shown: Omit<WaitingMessage, "obstacle">;
}

const letters = "abcdefghijklmnopqrstuvwxyz";
const labelOf = (index: number): string =>
  (index < letters.length ? "" : labelOf(Math.floor(index / letters.length) - 1)) +
  letters[index % letters.length]!;

export class Mailbox {
  /** How many messages were listed so far. */
  listedCount = 0;
  /** How many senders were told that their receiver is down. They may send something else then. */
  refusedCount = 0;
  readonly #cluster: HandCluster;
  /** The oldest first. */
  #held: Held[] = [];
  readonly #delivered = new WeakSet<OutgoingMessage>();

  constructor(cluster: HandCluster) {
    this.#cluster = cluster;
  }

  /** The oldest first. */
  get waiting(): WaitingMessage[] {
    return this.#held
      .filter(({ lane }) => lane === "listed")
      .map((held) => ({ ...held.shown, obstacle: this.#obstacle(held)?.sentence ?? null }));
  }

  take(outgoing: OutgoingMessage): void {
    const { kind, time } = this.#cluster;
    const { id: messageId, from, body } = outgoing.envelope;
    const to =
      outgoing.to.node ?? this.#cluster.nodes().find(({ address }) => address === outgoing.to.address)?.id;
    if (to === undefined || !this.#isUp(to)) return this.#refuse(outgoing, to ?? null);
    const { words, values, ...handling } = kind.handlingOf(body);
    const { key, request } = kind.describe(body);
    const name = handling.lane === "listed" ? this.#nextName() : { id: 0, label: "" };
    const content = { words, ...withoutAbsent({ key, request, values }) };
    const held = {
      outgoing,
      from,
      to,
      ...handling,
      shown: { ...name, messageId, message: body.kind, from, to, ...content },
    };
    if (time.isStopped && held.lane !== "direct") this.#keep(held, this.#held.length);
    else this.#pass(held);
    if (held.lane === "listed") this.#cluster.onChange();
  }

  /** A message with an obstacle is lost. Like the next two, it takes the id of one that waits. */
  deliver(id: number): void {
    this.#pass(this.#remove(this.#placeOf(id)));
  }

  drop(id: number): void {
    const { outgoing, to } = this.#remove(this.#placeOf(id));
    this.#lose(outgoing, to, "hand");
  }

  duplicate(id: number): void {
    const place = this.#placeOf(id);
    const held = this.#held[place]!;
    this.#keep({ ...held, shown: { ...held.shown, ...this.#nextName() } }, place + 1);
  }

  /** Delivers the background messages that are behind no listed one. Returns false when there was none. */
  deliverBackground(): boolean {
    const blocked = new Set<string>();
    const { free = [], kept = [] } = Object.groupBy(this.#held, ({ lane, from, to, queue }) => {
      const name = `${from} ${to} ${queue}`;
      if (lane === "listed" && queue !== undefined) blocked.add(name);
      return lane === "listed" || blocked.has(name) ? "kept" : "free";
    });
    this.#held = kept;
    for (const held of free) this.#pass(held);
    return free.length > 0;
  }

  /** Orders the messages after this id by their senders. They left at one moment, so their order was chance. */
  sortAfter(id: number): void {
    const first = this.#held.findIndex(({ shown }) => shown.id > id);
    if (first >= 0)
      this.#held.push(
        ...this.#held.splice(first).sort((a, b) => Number(a.from > b.from) - Number(a.from < b.from)),
      );
  }

  relabel(labels: ReadonlyMap<number, string>): void {
    this.#held = this.#held.map((held) => {
      const label = labels.get(held.shown.id) ?? held.shown.label;
      if (label === held.shown.label) return held;
      const shown = { ...held.shown, label };
      this.#cluster.record("waiting", shown);
      return { ...held, shown };
    });
  }

  empty(): void {
    while (this.#held.length > 0) this.#pass(this.#remove(0));
  }

  #keep(held: Held, place: number): void {
    this.#held.splice(place, 0, held);
    if (held.lane === "listed") this.#cluster.record("waiting", held.shown);
  }

  #remove(place: number): Held {
    const held = this.#held.splice(place, 1)[0]!;
    if (held.lane === "listed") this.#cluster.record("waiting-ended", { id: held.shown.id });
    return held;
  }

  #placeOf(id: number): number {
    return this.#held.findIndex(({ shown }) => shown.id === id);
  }

  #nextName(): Pick<WaitingMessage, "id" | "label"> {
    const taken = new Set(this.#held.map(({ shown }) => shown.label));
    let index = 0;
    while (taken.has(labelOf(index))) index += 1;
    return { id: (this.listedCount += 1), label: labelOf(index) };
  }

  /** A paused node takes messages, as its sockets would. */
  #isUp(node: NodeId): boolean {
    const status = this.#cluster.nodes().find(({ id }) => id === node)?.status;
    return status === "running" || status === "paused" || status === "stopping";
  }

  #obstacle(held: Held): Obstacle | null {
    const { from, to } = held;
    const isMember = this.#cluster.nodes().some(({ id }) => id === from);
    const isUp = this.#isUp(to);
    return obstacleOf(held, isUp, isUp && isMember && this.#cluster.isCut(from, to));
  }

  #pass(held: Held): void {
    const { outgoing, to } = held;
    const obstacle = this.#obstacle(held);
    if (obstacle !== null) return this.#lose(outgoing, to, obstacle.reason);
    this.#delivered.add(outgoing);
    this.#cluster.send(to, { kind: "input", input: { kind: "message", envelope: outgoing.envelope } });
  }

  #refuse(outgoing: OutgoingMessage, node: NodeId | null): void {
    const { envelope, to } = outgoing;
    this.refusedCount += 1;
    this.#lose(outgoing, node, "unreachable");
    this.#cluster.send(envelope.from, {
      kind: "input",
      input: { kind: "unreachable", to, undelivered: [envelope.id] },
    });
  }

  /** A message counts as lost only when none of its copies arrives. */
  #lose(outgoing: OutgoingMessage, to: NodeId | null, reason: string): void {
    if (this.#delivered.has(outgoing) || this.#held.some((held) => held.outgoing === outgoing)) return;
    const { kind, time } = this.#cluster;
    const event = lostEvent(kind, outgoing.envelope, to, reason, time.host.now());
    this.#cluster.send(outgoing.envelope.from, { kind: "lost", event });
  }
}
