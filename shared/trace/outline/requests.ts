/**
 * The rows of requests, each with the outcome that its client saw.
 *
 * A paused node records a request late or never, and it may answer when nobody waits any more. So the lab records such
 * requests too (../../lab/requests.ts). Most of its events have no request id, and are matched by node, key, value and time.
 */
import type { Key, TimeMs } from "../../ids.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { isReply, isRequest, requestOf, definiteErrors, isUnanswered } from "../clients/requests.ts";
import { detailOf, fieldOf, isLab } from "../../events/typed.ts";
import { Buckets } from "./buckets.ts";
import type { Cell, Journal, Table } from "./journal.ts";
import type { Loads } from "./loads.ts";
import type { Draft, Rows } from "./rows.ts";
import type { OutlineRow, RequestStatus, RequestReader } from "./types.ts";
import {
  isStrongAsked,
  keyAsked,
  keyOutcome,
  nodeAsked,
  opAsked,
  sentTitle,
  valueAsked,
} from "../keys/requests.ts";
import type { HandMode } from "./hand-mode.ts";
import { isFurtherClient } from "../clients/names.ts";
import { type Facts, staleId } from "./facts.ts";
import type { ClientOutcome, Witness } from "../impact/figures.ts";
import type { TimeSpan } from "../search/subject.ts";
import { isExit, isProcessStart } from "../faults/processes.ts";
import type { FaultStream } from "./fault-stream.ts";
import { duration } from "../../text/time.ts";

/** After this time a request counts as unanswered, until an answer comes. */
const patienceMs = 20_000;
/** A request is followed for so long, or for much longer while it has no answer. */
const followedMs = { answered: 30_000, unanswered: 600_000 };
/** Beyond this number, a request is followed only until its client has given up at the latest. */
const followedMax = 1_000;
/** Beyond this number, it is followed only until the lab has recorded its times. */
const crowdedMax = 5_000;
const timesDueMs = 3_000;
const clientWaitMs = 10_000;
/** The clocks of the lab and of a node may differ by so much. */
const skewMs = 100;
/** The lab records a failure up to so long after it. */
const lagMs = 20;
/** Recorded times and durations are rounded to microseconds. */
const roundingMs = 0.002;

export interface Request {
  readonly id: string;
  readonly parent: string | undefined;
  readonly at: TimeMs;
  /** The time of its latest direct effect. */
  readonly to: TimeMs;
  readonly status: RequestStatus;
  /** The node's event, or the lab's while there is none. */
  readonly asked: RecordedEvent;
  /** The event that was recorded first. */
  readonly first: RecordedEvent;
  readonly reply: RecordedEvent | undefined;
  /** The lab's event that says that its client got no answer, or a refusal that the node has not recorded. */
  readonly givenUp: RecordedEvent | undefined;
  /** The lab's event that says how it has ended for its client. */
  readonly ended?: RecordedEvent;
  /** When its client sent it, and had the answer. */
  readonly waited?: TimeSpan;
  /** What became of a write apart from its answer: "overwritten". It follows the outcome in its row. */
  readonly sequel?: string | undefined;
  /** The id of an attempt of the retrying client. It is only followed: its row and outcome are ./retried-requests.ts'. */
  readonly attempt?: string;
  /** Whether it may get a sequel long after its answer. */
  readonly awaitsSequel?: true;
}

/** The first is the one to explain. */
function eventsOf({ asked, first, reply, givenUp }: Request): number[] {
  const events = [givenUp === undefined ? reply : undefined, asked, givenUp, reply, first];
  return [...new Set(events.flatMap((event) => event?.id ?? []))];
}

const clientAsking = (asked: RecordedEvent) => fieldOf(asked, "client");

/** Whether the lab's `note` may be about this request. A joined node of an earlier release records no client. */
function areAlike(asked: RecordedEvent, note: RecordedEvent): boolean {
  if (nodeAsked(asked) !== nodeAsked(note) || fieldOf(asked, "attempt") !== undefined) return false;
  const { request, type } = detailOf(note, "request-ended");
  if (request !== undefined) return request === asked.request;
  if (type !== undefined) return detailOf(asked, "raft-request").type === type;
  return (
    [keyAsked, opAsked, valueAsked].every((read) => read(asked) === read(note)) &&
    new Set([asked, note].flatMap((each) => clientAsking(each) ?? [])).size < 2
  );
}

function describeOutcome({ status, reply, givenUp }: Request, kind: RequestReader): string {
  if (givenUp !== undefined) return isUnanswered(givenUp) ? "no response" : keyOutcome(givenUp);
  if (reply !== undefined) return kind.outcome(reply);
  return status === "ok" ? "ok" : "no response";
}

/** ", after 2.5 s in the queue". Empty for a request that has hardly waited there. */
export function describeQueueTime(asked: RecordedEvent | undefined): string {
  const { queuedMs = 0 } = detailOf(asked, "request");
  return queuedMs < 100 ? "" : `, after ${duration(Math.round(queuedMs / 100) * 100)} in the queue`;
}

const withSequel = (outcome: string, { sequel }: Request): string =>
  sequel === undefined ? outcome : `${outcome}, ${sequel}`;

/** The client's times where they are recorded, and else the node's. */
function timesOf({ waited, givenUp, ended, asked, reply, at, to }: Request): TimeSpan {
  if (waited !== undefined && givenUp === undefined) return waited;
  const note = givenUp ?? ended;
  if (note !== undefined) return { from: note.at - (fieldOf(note, "ms") ?? 0), to: note.at };
  return { from: at - (fieldOf(asked, "queuedMs") ?? 0), to: reply?.at ?? to };
}

function quotaOf({ parent, status }: Request): string {
  if (parent === undefined) return status === "failed" ? "failure" : "request";
  return status === "failed" ? "folded failure" : "folded request";
}

function wordRow(
  request: Request,
  kind: RequestReader,
  isByHand: boolean,
  client: string | undefined,
): OutlineRow {
  const { id, at, to, status, asked } = request;
  const key = keyAsked(asked) ?? detailOf(asked, "raft-request").keys?.[0] ?? null;
  const sentAt = timesOf(request).from;
  return {
    id,
    kind: "request",
    at,
    // The run of a scenario has no event for a request that waits for a paused node.
    ...(at - sentAt > skewMs && { chosenAt: sentAt }),
    title: `${(asked.node === labLane ? sentTitle : kind.title)(asked, client)}, at ${nodeAsked(asked)}`,
    ...(status !== "pending" && {
      outcome: withSequel(describeOutcome(request, kind), request) + describeQueueTime(asked),
    }),
    ...(status === "pending" && isByHand && { outcome: withSequel("waits", request) }),
    status,
    subject: {
      key: key as Key | null,
      isStrong: isStrongAsked(asked),
      request: requestOf(asked) ?? null,
      span: { from: at, to },
    },
    events: eventsOf(request),
  };
}

export class Requests {
  readonly buckets: Buckets;
  readonly #rows: Rows;
  readonly #loads: Loads;
  readonly #hand: HandMode;
  readonly #facts: Facts;
  readonly #stream: FaultStream;
  /** Whose outcomes the session records. */
  readonly #outcomes: Cell<"all" | "own" | "part" | undefined>;
  readonly #isJoined: Cell<boolean>;
  readonly #kind: RequestReader;
  /** By the id of the request. */
  readonly #recorded: Table<string, Request>;
  /** Those that only the lab has recorded so far, by the id of the row. */
  readonly #sent: Table<string, Request>;
  readonly #showsClients: Cell<boolean>;
  /** Until then: the first client's requests, by the id of the row. */
  readonly #ofFirstClient: Table<string, Request>;

  constructor(
    journal: Journal,
    rows: Rows,
    loads: Loads,
    kind: RequestReader,
    hand: HandMode,
    facts: Facts,
    stream: FaultStream,
  ) {
    this.#stream = stream;
    this.#facts = facts;
    this.#outcomes = journal.cell<"all" | "own" | "part" | undefined>(undefined);
    this.#isJoined = journal.cell(false);
    this.#hand = hand;
    this.buckets = new Buckets(journal);
    this.#rows = rows;
    this.#loads = loads;
    this.#kind = kind;
    this.#recorded = journal.table();
    this.#sent = journal.table();
    this.#showsClients = journal.cell(false);
    this.#ofFirstClient = journal.table();
  }

  /** True for the events of a page that leaves requests out. */
  get isExcerpt(): boolean {
    return this.#outcomes.value === "part";
  }

  /** The recent request that an event belongs to. */
  of(event: RecordedEvent): Request | undefined {
    return this.withId(requestOf(event));
  }

  withId(request: string | undefined): Request | undefined {
    return this.#recorded.get(request);
  }

  /** Whether this recent request has failed for its client, whatever its node has replied. */
  hasFailed(asked: RecordedEvent | undefined): boolean {
    return asked !== undefined && this.of(asked)?.status === "failed";
  }

  setSequel(request: string, sequel: string | undefined): void {
    const known = this.withId(request);
    if (known !== undefined && known.sequel !== sequel) this.#put({ ...known, sequel }, known);
  }

  awaitSequel(request: string): void {
    const known = this.withId(request);
    if (known !== undefined) this.#recorded.set(request, { ...known, awaitsSequel: true });
  }

  take(event: RecordedEvent): void {
    if (event.node === labLane) return this.#takeAct(event);
    // Requests that set a program up are internal.
    if (event.op === "internal") return;
    if (isRequest(event)) return this.#arrive(event);
    const known = this.of(event);
    if (known === undefined) return;
    const to = Math.max(known.to, event.at);
    if (isReply(event) && known.reply === undefined) {
      const isOk = fieldOf(event, "ok") === true && known.givenUp === undefined;
      this.#put({ ...known, to, reply: event, status: isOk ? "ok" : "failed" }, known);
    } else if (to > known.to && isWorthShowing(known, event)) this.#put({ ...known, to }, known);
  }

  pass(now: TimeMs): void {
    this.#fail(({ at }) => this.#hand.ageMs(at, now) > patienceMs, now);
    for (const table of [this.#recorded, this.#sent]) {
      const { size } = table.all;
      const limits = { ...followedMs, ...(size > followedMax && { answered: clientWaitMs }) };
      table.deleteIf(
        ({ status, reply, to, awaitsSequel, attempt }) =>
          status !== "pending" &&
          this.#hand.ageMs(to, now) >
            (size > crowdedMax
              ? timesDueMs
              : limits[(reply && !awaitsSequel) || attempt ? "answered" : "unanswered"]),
      );
    }
  }

  #takeAct(act: RecordedEvent): void {
    if (isLab(act, "request-sent")) this.#announce(act);
    else if (isLab(act, "request-failed")) this.#giveUp(act);
    else if (isLab(act, "request-ended")) this.#end(act);
    else if (isLab(act, "client-times")) this.#time(act);
    else if (isLab(act, "cluster")) this.#isJoined.value = fieldOf(act, "joined") !== undefined;
    else if (isLab(act, "node-added")) this.#outcomes.value ??= fieldOf(act, "outcomes");
    else if (isLab(act, "hand-mode"))
      for (const each of this.#select(({ status }) => status === "pending")) this.#put(each, each);
    else if (isExit(act) || isProcessStart(act)) {
      const isAsked = ({ asked }: Request) => nodeAsked(asked) === nodeAsked(act);
      // The host of a named client records its outcome, and another node may serve it.
      if (isExit(act))
        this.#fail(
          (each) => isAsked(each) && (this.#kind.hasOutsideClients ?? !clientAsking(each.asked)),
          act.at,
        );
      this.#sent.deleteIf((each) => isAsked(each) && each.givenUp !== undefined);
    }
  }

  #fail(isHopeless: (request: Request) => boolean, to: TimeMs): void {
    const hopeless = this.#select((each) => each.status === "pending" && isHopeless(each));
    for (const each of hopeless) this.#put({ ...each, to, status: "failed" }, each);
  }

  /** The oldest comes first. */
  #select(isWanted: (request: Request) => boolean, tables = [this.#recorded, this.#sent]): Request[] {
    return tables
      .flatMap(({ all }) => [...all.values()].filter(isWanted))
      .sort((a, b) => a.at - b.at || a.asked.id - b.asked.id);
  }

  /** By the clock of a joined node, the request may have arrived before it was sent. It is recorded later, though. */
  #announce(act: RecordedEvent): void {
    const [early] = this.#select(
      ({ asked, first, at }) =>
        asked.id > act.id && first === asked && act.at - at < skewMs && areAlike(asked, act),
      [this.#recorded],
    );
    if (early === undefined) return void this.#begin(act, act.at);
    if (early.parent !== undefined)
      this.#loads.count(early.parent, early.at, -1, -Number(early.status === "failed"));
    this.#put({ ...early, first: act, parent: undefined }, early);
  }

  #arrive(asked: RecordedEvent): void {
    const isAwaited = this.#sent.all.size > 0;
    const [sent] = isAwaited ? this.#select((each) => areAlike(asked, each.asked), [this.#sent]) : [];
    if (sent === undefined) return void this.#begin(asked, asked.at);
    this.#sent.delete(sent.id);
    this.#put({ ...sent, asked, to: asked.at }, sent);
  }

  #giveUp(act: RecordedEvent): void {
    const ms = fieldOf(act, "ms");
    if (ms === undefined) return this.#refuse(act);
    const sentAt = act.at - ms;
    const alike = this.#select(
      ({ givenUp, ended, waited, at, reply, asked }) =>
        (givenUp ?? ended ?? waited) === undefined &&
        at >= sentAt - (reply ? lagMs : skewMs) &&
        areAlike(asked, act),
    );
    const offset = ({ at }: Request) => Math.abs(at - sentAt);
    alike.sort((a, b) => offset(a) - offset(b));
    // A reply that is recorded may have waited for a slow disk until the client gave up.
    const isTimedOut = fieldOf(act, "error") === "timed_out";
    const fits = (each: Request) => each.reply === undefined || (isTimedOut && offset(each) <= lagMs);
    const known = alike.find(fits) ?? alike.find(({ at }) => at >= sentAt) ?? this.#begin(act, sentAt);
    const asked = known.asked.node === labLane ? act : known.asked;
    this.#put({ ...known, asked, givenUp: act, to: act.at, status: "failed" }, known);
    if (!isTimedOut) this.#sent.delete(known.id);
  }

  #time(act: RecordedEvent): void {
    for (const { request, sentAt, ms } of detailOf(act, "client-times").answers ?? []) {
      const known = this.withId(request);
      if (known === undefined || sentAt === undefined || ms === undefined) continue;
      this.#put({ ...known, waited: { from: sentAt, to: sentAt + ms } }, known);
    }
  }

  /** A node answers requests that are alike in the order of their arrival. */
  #end(act: RecordedEvent): void {
    const { ms = 0, error, type } = detailOf(act, "request-ended");
    const [sentAt, status] = [act.at - ms, error === undefined ? "ok" : "failed"] as const;
    const alike = this.#select(
      (each) =>
        each.asked.at >= sentAt - lagMs &&
        each.status === status &&
        (each.ended ?? each.givenUp) === undefined &&
        each.reply !== undefined &&
        areAlike(each.asked, act),
      [this.#recorded],
    );
    const known = alike.find(({ asked }) => asked.at >= sentAt) ?? alike.at(-1);
    if (known !== undefined) return this.#put({ ...known, ended: act }, known);
    // By the clock of a joined node, its reply may be yet to come.
    if (this.#isJoined.value) return;
    if (error !== undefined) return this.#giveUp(act);
    if (type === undefined) return;
    const begun = this.#begin(act, sentAt);
    this.#put({ ...begun, ended: act, to: act.at, status }, begun);
    this.#sent.delete(begun.id);
  }

  /** A node that has recorded the request has recorded its refusal too. */
  #refuse(act: RecordedEvent): void {
    const sent = this.#select(
      (each) => each.status === "pending" && areAlike(each.asked, act),
      [this.#sent],
    ).at(-1);
    if (sent === undefined) return;
    this.#put({ ...sent, reply: act, to: act.at, status: "failed" }, sent);
    this.#sent.delete(sent.id);
  }

  #begin(asked: RecordedEvent, at: TimeMs): Request {
    const attempt = fieldOf(asked, "attempt");
    const parent =
      attempt === undefined ? this.#loads.parentOf(asked, this.#fold) : this.#loads.ofLoad(asked);
    const id = `request-${asked.id}`;
    const request = {
      id,
      parent,
      at,
      to: at,
      status: "pending",
      asked,
      first: asked,
      reply: undefined,
      givenUp: undefined,
      ...(attempt !== undefined && { attempt }),
    } as const;
    if (attempt === undefined) this.buckets.count("requests", at, 1);
    this.#put(request);
    return request;
  }

  readonly #fold = (earlier: RecordedEvent, parent: string): void => {
    const known = this.of(earlier);
    if (known !== undefined && known.parent === undefined) this.#put({ ...known, parent }, known);
  };

  #put(request: Request, before?: Request): void {
    const { id, parent, at, asked, status } = request;
    if (asked.node === labLane) this.#sent.set(id, request);
    else this.#recorded.set(requestOf(asked) ?? id, request);
    if (request.attempt !== undefined) return;
    const failed = Number(status === "failed");
    const more = failed - Number(before?.status === "failed");
    if (more !== 0) this.buckets.count("failed", at, more);
    if (parent !== undefined && parent !== before?.parent) this.#loads.count(parent, at, 1, failed);
    else if (parent !== undefined && more !== 0) this.#loads.count(parent, at, 0, more);
    if (this.#kind.hasOutsideClients && !this.#showsClients.value) this.#noteClient(request);
    this.#list(request, before);
    const isNews = (["status", "asked", "reply", "givenUp", "ended", "waited"] as const).some(
      (field) => request[field] !== before?.[field],
    );
    if (status !== "pending" && isNews)
      this.#noteOutcome(request, (before?.status ?? "pending") === "pending");
  }

  #noteOutcome(request: Request, isNew: boolean): void {
    const { id, asked, reply, status } = request;
    const note = request.givenUp ?? request.ended;
    const { from: at, to: endedAt } = timesOf(request);
    const isRead = opAsked(note ?? asked) === "get";
    // A kill fails a request at the very moment at which the node goes down.
    const span = { from: at + roundingMs, to: status === "ok" ? endedAt : endedAt + roundingMs };
    const state = this.#stream.model.lifetimes.stateDuring(nodeAsked(asked), span);
    const outcome: ClientOutcome = {
      kind: isRead ? "read" : "write",
      node: nodeAsked(asked),
      ...(state !== "running" && { state }),
      at,
      endedAt,
      isOk: status === "ok",
      ...(status === "failed" && !isRead && !this.#isDefinite(note ?? reply) && { isUnknown: true }),
      witness: this.#witnessOf(request),
      events: eventsOf(request),
    };
    this.#facts.put(id, outcome, isNew);
    if (this.#facts.get(staleId(id))) this.#facts.put(staleId(id), { kind: "stale read", at });
  }

  #isDefinite(end: RecordedEvent | undefined): boolean {
    if (end === undefined) return false;
    return (
      fieldOf(end, "definite") ??
      (this.#kind.definiteErrors ?? definiteErrors).has(fieldOf(end, "error") ?? "")
    );
  }

  #witnessOf({ asked, first, waited, ended, givenUp }: Request): Witness {
    const outcomes = this.#outcomes.value;
    if (outcomes === undefined) return "old";
    if (outcomes === "part") return "part";
    if (outcomes === "all" || !this.#kind.hasOutsideClients || (waited ?? ended ?? givenUp)) return "client";
    return first.node === labLane || fieldOf(asked, "load") === true ? "client" : "node";
  }

  /** When a second client appears, the rows of the first get its name. */
  #noteClient(request: Request): void {
    const [client, earlier] = [clientAsking(request.asked), this.#ofFirstClient];
    if (isFurtherClient(client)) {
      this.#showsClients.value = true;
      for (const each of earlier.all.values()) this.#list(each, each);
      earlier.deleteIf(() => true);
    } else if (client !== undefined) {
      if (earlier.all.size % followedMax === 0) earlier.deleteIf(({ id }) => !this.#rows.has(id));
      earlier.set(request.id, request);
    }
  }

  #list(request: Request, before?: Request): void {
    const { id, parent, asked } = request;
    const client = this.#showsClients.value ? clientAsking(asked) : undefined;
    const { isOn } = this.#hand;
    const draft: Draft = {
      quota: quotaOf(request),
      parent,
      word: () => wordRow(request, this.#kind, isOn, client),
    };
    this.#rows.put(id, draft, before && { quota: quotaOf(before), parent: before.parent });
  }
}

/** Whether the event lengthens the span of its request. */
function isWorthShowing({ parent, status, reply }: Request, { op, at }: RecordedEvent): boolean {
  // Its end will do that, and a load has many requests.
  if (status === "pending") return parent === undefined;
  // A log also brings an entry to a node that comes back much later.
  return op !== "consensus" || (reply !== undefined && at - reply.at < 1_500);
}
