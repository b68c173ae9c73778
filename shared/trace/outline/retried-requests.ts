/**
 * The rows and outcomes of the retrying client's requests. A request is one row, however many attempts it took, and its
 * latency covers them all. The nodes' events are those of single attempts, and get no rows.
 *
 * A node may respond to an attempt that its client has abandoned. Nobody was told of such a write, and nobody saw such a
 * read. So a node's success is held back from the other watchers until the client has recorded it.
 */
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { fieldOf, isLab } from "../../events/typed.ts";
import type { Key, TimeMs } from "../../ids.ts";
import { listed } from "../../text/listed.ts";
import { plural } from "../../text/phrases.ts";
import { attemptsOf, beginningOf, isUnansweredAttempt, type RecordedAttempt } from "../clients/attempts.ts";
import { isReply, isRequest, requestOf } from "../clients/requests.ts";
import { describeRefusal, isStrongAsked, keyAsked, keyTitle, opAsked } from "../keys/requests.ts";
import type { Facts } from "./facts.ts";
import type { Table } from "./journal.ts";
import type { Parts, Watcher } from "./kind.ts";
import type { Loads } from "./loads.ts";
import { describeQueueTime } from "./requests.ts";
import type { OutlineRow, RequestReader } from "./types.ts";

/** What a node has recorded of one attempt. */
interface Served {
  readonly asked: RecordedEvent;
  /** Only a success. */
  readonly reply?: RecordedEvent;
}

/** No client waits longer than a minute. */
const keptMs = 65_000;
/** Recorded times and durations are rounded to microseconds. */
const roundingMs = 0.002;

export class RetriedRequests implements Watcher {
  readonly #parts: Parts;
  readonly #loads: Loads;
  readonly #facts: Facts;
  readonly #kind: RequestReader;
  /** By the id of the attempt. */
  readonly #served: Table<string, Served>;

  constructor(parts: Parts, loads: Loads, facts: Facts, kind: RequestReader) {
    [this.#parts, this.#loads, this.#facts, this.#kind] = [parts, loads, facts, kind];
    this.#served = parts.journal.table();
  }

  /** True if the event is the success of an attempt, which `release` returns if its client gets it. */
  holdsBack(event: RecordedEvent): boolean {
    if (!isReply(event) || fieldOf(event, "ok") !== true) return false;
    const { attempt, asked } = this.#parts.requests.of(event) ?? {};
    if (attempt === undefined || asked === undefined) return false;
    this.#served.set(attempt, { asked, reply: event });
    return true;
  }

  /** The node's reply with which this event's request has succeeded. */
  release(event: RecordedEvent): RecordedEvent | undefined {
    const last = event.node === labLane ? attemptsOf(event).at(-1) : undefined;
    return last === undefined || last.error !== undefined ? undefined : this.#served.get(last.id)?.reply;
  }

  take(event: RecordedEvent): void {
    if (isLab(event, "client-request")) return this.#ended(event);
    const attempt = isRequest(event) ? fieldOf(event, "attempt") : undefined;
    if (attempt !== undefined) this.#served.set(attempt, { asked: event });
  }

  pass(now: TimeMs): void {
    this.#served.deleteIf(({ asked }) => now - asked.at > keptMs);
  }

  #ended(event: RecordedEvent): void {
    const { rows, requests, stream } = this.#parts;
    const attempts = attemptsOf(event);
    const last = attempts.at(-1);
    if (last === undefined) return;
    const served = attempts.map(({ id }) => this.#served.delete(id)).at(-1);
    const [id, at, isOk] = [`request-${event.id}`, beginningOf(event), last.error === undefined];
    const parent = this.#loads.ofLoad(event);
    const reply = isOk ? served?.reply : undefined;
    // The event to explain comes first. Only the client knows why it has retried.
    const first = attempts.length === 1 && reply !== undefined ? reply : event;
    const events = [...new Set([first, served?.asked, reply, event].flatMap((each) => each?.id ?? []))];
    // By its last attempt, a dead node would have only the requests that have failed.
    const { node, from, to, error } = attempts[0]!;
    const span = { from: from + roundingMs, to: error === undefined ? to : to + roundingMs };
    const state = stream.model.lifetimes.stateDuring(node, span);
    requests.buckets.count("requests", at, 1);
    if (!isOk) requests.buckets.count("failed", at, 1);
    this.#loads.count(parent, at, 1, Number(!isOk));
    this.#facts.put(
      id,
      {
        kind: opAsked(event) === "get" ? "read" : "write",
        node,
        ...(state !== "running" && { state }),
        at,
        endedAt: event.at,
        isOk,
        ...(!isOk && attempts.some(({ isUnknown }) => isUnknown) && { isUnknown: true }),
        attempts: attempts.length,
        ...(attempts.length > 1 && { retriedAt: to }),
        witness: requests.isExcerpt ? "part" : "client",
        events,
      },
      true,
    );
    const word = (): OutlineRow => ({
      id,
      kind: "request",
      at,
      title: `${keyTitle(event)}, at ${listed([...new Set(attempts.map((each) => each.node))])}`,
      outcome:
        this.#describeOutcome(attempts, reply) + (first === reply ? describeQueueTime(served?.asked) : ""),
      status: isOk ? "ok" : "failed",
      subject: {
        key: (keyAsked(event) ?? null) as Key | null,
        isStrong: isStrongAsked(served?.asked ?? event),
        request: (served && requestOf(served.asked)) ?? null,
        span: { from: at, to: event.at },
      },
      events,
    });
    rows.put(id, { quota: isOk ? "folded request" : "folded failure", parent, word });
  }

  #describeOutcome(attempts: readonly RecordedAttempt[], reply: RecordedEvent | undefined): string {
    const last = attempts.at(-1)!;
    const success = reply === undefined ? "ok" : this.#kind.outcome(reply);
    const failure = isUnansweredAttempt(last) ? "no response" : last.error && describeRefusal(last.error);
    return (failure ?? success) + (attempts.length > 1 ? `, ${plural(attempts.length, "attempt")}` : "");
  }
}
