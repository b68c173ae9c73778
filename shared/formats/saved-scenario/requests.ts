/** Finds the puts, gets and deletes among the events, each with its answer and with what the replicas held then. */
import { withoutAbsent } from "../../fields.ts";
import type { NodeId, TimeMs } from "../../ids.ts";
import { text } from "../../events/detail.ts";
import { type DetailOf, detailOf, fieldOf, isLab, typed } from "../../events/typed.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { isSeen, parseDot } from "../../clock/dotted.ts";
import { movesKeys, Replicas } from "./replicas.ts";
import { isUnexpectedExit, isProcessStart } from "../../trace/faults/processes.ts";

export interface Request {
  readonly op: "put" | "get" | "delete";
  readonly node: NodeId;
  readonly key: string;
  at: TimeMs;
  readonly detail: DetailOf<"request">;
  /** What the client got. Null when it was still waiting at the end. */
  reply: DetailOf<"reply"> | null;
  answeredAt: TimeMs;
  /** The versions that the context of the answer covers, as far as the replicas' events tell. */
  dots: readonly string[];
  /** The "stored" events of a write's version; the first is that of its coordinator. */
  readonly copies: RecordedEvent[];
  /** Whether the replicas held different versions when the answer left. */
  wasDivergent: boolean;
}

export interface Requests {
  readonly all: readonly Request[];
  /** By key and node: the versions at the end, as far as a replay must end with the same (./replicas.ts). */
  readonly held: ReadonlyMap<string, ReadonlyMap<NodeId, readonly string[]>>;
  /** Whether the ring or a disk was changed after the first request. */
  readonly hasMoved: boolean;
}

const unanswered = { reply: null, answeredAt: Infinity, dots: [], wasDivergent: false };
/** The clocks of the lab and of its nodes may differ by this much. */
const skewMs = 5;
/** A busy lab may record a failure this much later than it happened. */
const lagMs = 1_000;

/** `retried`: those of a configured client. */
export function requestsOf(events: readonly RecordedEvent[], retried: readonly Request[] = []): Requests {
  const byId = new Map<string | undefined, Request>();
  const replicas = new Replicas(events);
  let hasMoved = false;
  for (const event of events) {
    const { node, op, key, at } = event;
    const { name, detail } = typed(event);
    if (movesKeys(event)) hasMoved = byId.size > 0;
    if (isLab(event, "kill") || isUnexpectedExit(event))
      for (const open of byId.values())
        if (open.node === fieldOf(event, "node") && open.reply === null) fail(open, "unreachable", at);
    if (key === undefined || (op !== "put" && op !== "get" && op !== "delete")) continue;
    const request = byId.get(event.request);
    if (name === "request" && event.request !== undefined) {
      byId.set(event.request, { op, node, key, at, detail, copies: [], ...unanswered });
    } else if (name === "stored") {
      if (request?.op !== "get" && detail.reason !== "read repair") request?.copies.push(event);
    } else if (name === "reply" && request?.node === node) {
      const dotsAt = (nodes: readonly string[]) =>
        nodes.map((each) => replicas.dotsAt(key, each as NodeId, event));
      const own = request.copies.flatMap((copy) => detailOf(copy, "stored").dot ?? []).slice(0, 1);
      request.reply = detail;
      request.answeredAt = at;
      request.dots = op === "get" ? [...new Set(dotsAt(detail.answered ?? []).flat())] : own;
      request.wasDivergent = differ(dotsAt(request.detail.replicas ?? []));
    }
  }
  for (const event of events)
    for (const { request: id, sentAt } of detailOf(event, "client-times").answers ?? []) {
      const request = byId.get(id);
      if (request !== undefined && sentAt !== undefined && request.at - sentAt > skewMs) request.at = sentAt;
    }
  const keys = new Set(byId.values().map(({ key }) => key));
  const held = new Map(keys.values().map((key) => [key, replicas.atEnd(key)]));
  const once = withEnded(asClientsSaw([...byId.values()], events), events);
  return { all: [...once, ...retried].sort((a, b) => a.at - b.at), held, hasMoved };
}

/**
 * A request of the load that has waited for a paused node gets the time at which it was sent. One that its node has
 * refused without an event is added.
 */
function withEnded(requests: Request[], events: readonly RecordedEvent[]): Request[] {
  const unclaimed = Map.groupBy(requests, placeOf);
  for (const event of events.filter((each) => isLab(each, "request-ended"))) {
    const { ms = 0, error, type, ...detail } = detailOf(event, "request-ended");
    if (type !== undefined) continue;
    const sent = sentRequest(detail, event.at - ms);
    const others = unclaimed.get(placeOf(sent)) ?? [];
    const index = others.findIndex(
      (each) =>
        each.at >= sent.at - skewMs &&
        each.answeredAt <= event.at + skewMs &&
        each.reply?.ok === (error === undefined) &&
        isAlike(each, sent),
    );
    const [request] = index === -1 ? [] : others.splice(index, 1);
    if (request !== undefined) request.at = Math.min(request.at, sent.at);
    else if (error !== undefined) {
      fail(sent, error, event.at);
      requests.push(sent);
    }
  }
  return requests.sort((a, b) => a.at - b.at);
}

function fail(request: Request, error: string, at: TimeMs): void {
  request.reply = { ok: false, error };
  request.answeredAt = at;
}

/**
 * Adds what only the lab has recorded: when a request was sent to a paused node, and that a client got no answer. The
 * node has recorded such a request later in the same life, or never.
 */
function asClientsSaw(requests: Request[], events: readonly RecordedEvent[]): Request[] {
  // A real node may serve before the lab has recorded its start.
  const starts = events.filter((event) => isLab(event, "restart") || isProcessStart(event));
  for (const name of ["request-sent", "request-failed"] as const) {
    const unclaimed = new Set(requests);
    const byPlace = Map.groupBy(requests, placeOf);
    for (const event of events.filter((each) => isLab(each, name))) {
      const { ms, error, definite } = detailOf(event, "request-failed");
      // The node itself has refused.
      if (error !== undefined && ms === undefined) continue;
      const sent = sentRequest(detailOf(event, name), event.at - (ms ?? 0));
      const nextStart = starts.find((start) => start.at > sent.at && fieldOf(start, "node") === sent.node);
      const latest = Math.min(
        nextStart?.at ?? Infinity,
        definite === true && error === "unreachable" ? event.at + skewMs : Infinity,
      );
      const earliest = ({ reply, answeredAt }: Request) =>
        error !== undefined && (answeredAt > sent.at || reply?.error === error)
          ? sent.at - lagMs
          : sent.at - skewMs;
      const [request = sent] = (byPlace.get(placeOf(sent)) ?? [])
        .filter(
          (each) =>
            unclaimed.has(each) && isAlike(each, sent) && each.at >= earliest(each) && each.at < latest,
        )
        .sort((a, b) => Math.abs(a.at - sent.at) - Math.abs(b.at - sent.at));
      if (!unclaimed.delete(request)) requests.push(request);
      request.at = Math.min(request.at, sent.at);
      if (error !== undefined) fail(request, error, event.at);
    }
    requests.sort((a, b) => a.at - b.at);
  }
  return requests;
}

const placeOf = ({ node, op, key }: Request): string => `${node} ${op} ${key}`;

function sentRequest(sent: DetailOf<"request-sent">, at: TimeMs): Request {
  const { node, op, key = "", value, consistency, options, load, client } = sent;
  const detail = withoutAbsent({
    value,
    load,
    client,
    options: { ...options, ...(consistency !== undefined && { consistency }) },
  });
  return { op: op as Request["op"], node: node as NodeId, key, at, detail, copies: [], ...unanswered };
}

/** `b` is what the lab has sent. */
const isAlike = (a: Request, b: Request) =>
  a.node === b.node &&
  a.op === b.op &&
  a.key === b.key &&
  valueOf(a) === valueOf(b) &&
  // A joined node of an earlier release records no client.
  (a.detail.client ?? b.detail.client) === b.detail.client;

export const differ = (holdings: readonly (readonly string[])[]): boolean =>
  new Set(holdings.map((dots) => dots.toSorted().join())).size > 1;

/** The value of a put. A long one is recorded only as its beginning and a digest, which stand in for it. */
export const valueOf = ({ detail }: Request): string => text(detail.value) ?? detail.digest ?? "";

/** The earlier request whose answer gave this write its context: the latest one, and if possible of the same client. */
export function sourceOf({ detail }: Request, earlier: readonly Request[]): Request | undefined {
  const { context = [], client } = detail;
  const givers = earlier.filter(
    ({ reply }) => reply?.context !== undefined && !differ([reply.context, context]),
  );
  const untold = earlier.filter(({ reply }) => reply?.context === undefined);
  return (
    givers.findLast((giver) => giver.detail.client === client) ??
    givers.at(-1) ??
    likelySource(context, untold)
  );
}

/** For recordings of earlier releases, whose replies lack their contexts. */
function likelySource(context: readonly string[], earlier: readonly Request[]): Request | undefined {
  const counters = Object.fromEntries(context.map(parseDot).map(({ node, counter }) => [node, counter]));
  const isCovered = (dot: string) => isSeen(parseDot(dot), counters);
  const matches = ({ dots }: Request) => dots.filter((dot) => context.includes(dot)).length;
  const possible = earlier.filter((request) => matches(request) > 0 && request.dots.every(isCovered));
  return possible.toSorted((a, b) => matches(a) - matches(b)).at(-1);
}
