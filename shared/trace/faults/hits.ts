/** Fault hits: the messages, bytes, answers and connections that a fault met. */
import type { TimeMs } from "../../ids.ts";
import { type Band, stopsLink } from "./bands.ts";
import { isRecord, texts } from "../../events/detail.ts";
import type { RecordedEvent, TraceEvent } from "../../events/event.ts";
import { bytesOf, isHeartbeat, isHeld } from "../outside.ts";
import { detailOf, fieldOf, isLab, isLocal } from "../../events/typed.ts";

/** A count is absent when the fault cannot have it. Only real servers have bytes and datagrams. */
export interface Hits {
  /** The messages between nodes that a cut, a pause or a rule has stopped, or that took a slow or lossy link. */
  readonly messages?: number;
  readonly heldBytes?: number;
  readonly passedBytes?: number;
  readonly droppedDatagrams?: number;
  /** The operations whose client dialled another node over one of its links. Their bytes are not recorded. */
  readonly clientRequests?: number;
  readonly resetConnections?: number;
  /** Those to known writes, or to the requests that `after` names and that were carried out. */
  readonly lostAnswers?: number;
}

/** A real server has answered, and the lab has thrown the answer away. */
export const isLostAnswer = (event: TraceEvent): boolean => isLocal(event, "answer-lost");

/** The name of the request whose answer was lost. Null if the lab cannot read its protocol. */
export function lostRequestOf(event: RecordedEvent): string | null {
  const { request, isUnnamed } = detailOf(event, "answer-lost");
  return request === undefined || isUnnamed ? null : request;
}

/** Who has missed an answer that the lab threw away, and when. `ofClient`: it was a client at the node `caller`. */
export const missedAnswersIn = (
  events: readonly RecordedEvent[],
): { at: TimeMs; caller: string | undefined; ofClient: boolean; request: string | null }[] =>
  events.filter(isLostAnswer).map((event) => {
    const { caller, ofClient = false } = detailOf(event, "answer-lost");
    return { at: event.at, caller, ofClient, request: lostRequestOf(event) };
  });

export const isStopped = (event: TraceEvent): boolean =>
  event.type === "lost" ? detailOf(event, "lost").reason === "blocked" : isHeld(event) || isLostAnswer(event);

export const isDroppedByRule = (event: TraceEvent): boolean =>
  event.type === "lost" && detailOf(event, "lost").reason === "rule";

const linkOf = ({ node, peer }: TraceEvent): string => `${node}>${peer}`;

/** Whether this cut or pause is a reason why the message was dropped or held. */
export const isStoppedBy = (band: Band, message: RecordedEvent): boolean =>
  band.kind === "paused"
    ? message.type === "send" && message.peer === band.node
    : stopsLink(band, linkOf(message));

/** The links that the event shows to be in use. A client of its own node, or an unknown sender, uses ">node". */
export function linksUsedBy(event: TraceEvent): string[] {
  if (event.type === "send" || event.type === "lost") return [linkOf(event)];
  if (!isLocal(event, "reply", "unknown-sender")) return [];
  const server = fieldOf(event, "servedBy");
  return server === undefined ? [`>${event.node}`] : [`${event.node}>${server}`, `${server}>${event.node}`];
}

export const totalBytes = (sends: readonly RecordedEvent[]): number =>
  sends.reduce((sum, send) => sum + bytesOf(send), 0);

/** The traffic of one run or session. */
export class Traffic {
  /** The lab carries the messages of programs and real servers, so it also knows those that no fault has stopped. */
  readonly #isCarried: boolean;
  /** The nodes of included systems that neither a client nor a node outside of them has talked to. */
  readonly #unusedNodes: ReadonlySet<string>;
  /** The other links that have carried something. */
  readonly #usedLinks: ReadonlySet<string>;
  readonly #cluster: RecordedEvent | undefined;
  readonly #events: readonly RecordedEvent[];
  readonly #stopped: readonly RecordedEvent[];
  /** By request: the links over which its client has dialled. */
  readonly #dialled = new Map<string | undefined, readonly string[]>();

  /** `start`: the end of the set-up, whose traffic is no use of a database. */
  constructor(events: readonly RecordedEvent[], start: TimeMs) {
    this.#cluster = events.find((event) => isLab(event, "cluster"));
    const { features = [], system = {} } = detailOf(this.#cluster, "cluster");
    this.#isCarried = features.includes("system") || features.includes("program");
    this.#events = events;
    this.#stopped = events.filter(isStopped);
    const parts = [system["parts"]].flat().filter(isRecord);
    /** By link: whether it has carried more than heartbeats. */
    const used = new Map<string, boolean>();
    for (const event of this.#isCarried ? events : []) {
      const links = parts.length > 0 && event.at < start ? [] : linksUsedBy(event);
      for (const link of links) used.set(link, used.get(link) === true || !isHeartbeat(event));
      if (links.length > 1) this.#dialled.set(event.request, links);
    }
    const ends = [...used.keys()].map((link) => link.split(">") as [string, string]);
    const working = ends.filter(([a, b]) => used.get(`${a}>${b}`));
    const isUnused = (nodes: string[]) => working.every(([a, b]) => nodes.includes(a) === nodes.includes(b));
    this.#unusedNodes = new Set(
      parts
        .map((part) => texts(part["nodes"]))
        .filter(isUnused)
        .flat(),
    );
    this.#usedLinks = new Set(
      ends.flatMap((pair) => (pair.some((node) => this.#unusedNodes.has(node)) ? [] : pair.join(">"))),
    );
  }

  /** Whether the nodes never talk to each other, and need not. A hunt keeps no sends, so nodes that can be simulated always do. */
  get areIndependent(): boolean {
    const { nodes = [] } = detailOf(this.#cluster, "cluster");
    if (!this.#isCarried || this.#unusedNodes.size > 0) return false;
    return !nodes.some((a) => nodes.some((b) => a !== b && this.#usedLinks.has(`${a}>${b}`)));
  }

  /** Whether nothing has used the links of a fault, or its node if it has no links. */
  isUnused(node: string, links: ReadonlySet<string>): boolean {
    if (links.size === 0) return this.#unusedNodes.has(node);
    return this.#isCarried && ![...links].some((link) => this.#usedLinks.has(link));
  }

  answersLostBy(loss: RecordedEvent): RecordedEvent[] {
    const { id } = detailOf(loss, "lose-answers");
    return this.#stopped.filter((event) => isLostAnswer(event) && detailOf(event, "answer-lost").loss === id);
  }

  /** When the callers of these lost answers have sent a known write to the same servers. */
  writesBeside(lost: readonly RecordedEvent[]): TimeMs[] {
    const links = new Set(lost.map((event) => `${detailOf(event, "answer-lost").caller}>${event.node}`));
    return this.#events
      .filter(
        (event) => event.type === "send" && event.detail?.["write"] === true && links.has(linkOf(event)),
      )
      .map(({ at }) => at);
  }

  /** How many messages the rule that began with this act has dropped before its end. */
  droppedBy(act: RecordedEvent, end: TimeMs): number {
    const { name, message, from, to, key } = detailOf(act, "rule");
    const matches = (lost: RecordedEvent) =>
      detailOf(lost, "lost").rule === name &&
      lost.name === (message ?? lost.name) &&
      lost.node === (from ?? lost.node) &&
      lost.peer === (to ?? lost.peer) &&
      lost.key === (key ?? lost.key);
    return this.#events.filter(
      (each) => isDroppedByRule(each) && act.at <= each.at && each.at <= end && matches(each),
    ).length;
  }

  /** `bands` are those of one fault, which ends at `to`. `requests` were under way meanwhile. */
  hitsOf(bands: readonly Band[], to: TimeMs, links: ReadonlySet<string>, requests: readonly string[]): Hits {
    const first = bands[0]!;
    const isImpaired = first.kind === "link" && !first.isBlocked;
    if (first.kind === "down" || (isImpaired && !this.#isCarried)) return {};
    const isMeanwhile = ({ at }: RecordedEvent) => first.from <= at && at <= to;
    const stopped = this.#stopped.filter(
      (each) => isMeanwhile(each) && bands.some((band) => isStoppedBy(band, each)),
    );
    if (!this.#isCarried) return { messages: stopped.length };
    const met = this.#events.filter((each) => isMeanwhile(each) && links.has(linkOf(each)));
    const sends = met.filter(({ type }) => type === "send");
    // Bytes of TCP are lost too, when their connection ends. Only a datagram is dropped at once.
    const unheld = new Set(sends.flatMap((send) => (isHeld(send) ? [] : send.message)));
    const isDropped = (each: RecordedEvent) =>
      unheld.has(each.message) && ["blocked", "loss"].includes(detailOf(each, "lost").reason ?? "");
    const isOverLinks = (request: string) => this.#dialled.get(request)?.some((link) => links.has(link));
    return {
      messages: new Set((isImpaired ? sends : stopped).map(({ message, id }) => message ?? id)).size,
      droppedDatagrams: met.filter(isDropped).length,
      ...(links.size > 0 && { clientRequests: requests.filter(isOverLinks).length }),
      ...(isImpaired
        ? { passedBytes: totalBytes(sends) }
        : { heldBytes: totalBytes(stopped.filter(isHeld)) }),
    };
  }
}

/** Whether the event is a reset that has ended connections, and was aimed at those between the two nodes. */
export function resetsLink(event: RecordedEvent, one: string, other: string): boolean {
  const { from, to, connections = 0 } = detailOf(event, "reset");
  const goes = (start: string, end: string) => (from ?? start) === start && (to ?? end) === end;
  return connections > 0 && (goes(one, other) || goes(other, one));
}
