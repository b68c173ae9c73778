/**
 * The stale reads of eventual keys, by the checkers' definition (../../checks/fresh-reads.ts): the context of the response
 * lacks a write that was acknowledged before the read began.
 *
 * A purge removes a key's context with its tombstone. A later read counts as having seen the purged writes, unless it
 * returns one of them.
 */
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf, isLab } from "../../../../events/typed.ts";
import type { TimeMs } from "../../../../ids.ts";
import { none } from "../../../../lists.ts";
import { leftAt } from "../../../../trace/clients/requests.ts";
import { isStrongAsked, keyAsked } from "../../../../trace/keys/requests.ts";
import { type Copies, keysMax, versionsIn } from "../../../../trace/outline/copies.ts";
import type { Acknowledged } from "../../../../trace/outline/findings.ts";
import type { Table } from "../../../../trace/outline/journal.ts";
import type { Parts, Watcher } from "../../../../trace/outline/kind.ts";
import type { Request } from "../../../../trace/outline/requests.ts";
import { type Context, isSeen, merged, noContext, partsOf } from "../replicas/contexts.ts";
import type { MadeVersions } from "./made-versions.ts";

interface Owed extends Acknowledged {
  readonly actor: string;
  readonly counter: number;
  /** When the acknowledgement left its node. */
  readonly doneAt: TimeMs;
}

/** What a read of one key must have seen. */
interface Promises {
  /** The newest write of each actor, and the recent ones, whose responses may still wait for a disk. */
  readonly writes: readonly Owed[];
  readonly purged: Context;
}

interface Ended {
  readonly request: Request;
  readonly reply: RecordedEvent;
  readonly seen: Context;
  readonly isStale: boolean;
}

const noPromises: Promises = { writes: none, purged: noContext };
/** So many of a key's newest writes, and of its ended reads, may still be corrected. */
const recentMax = 16;
/** A client records its outcome within this time. */
const recentMs = 12_000;

/** A write is needless when a later one of its actor is certainly acknowledged. They are dropped in batches. */
function withWrite(writes: readonly Owed[], write: Owed): Owed[] {
  const isIdle = (writes.at(-1)?.doneAt ?? Infinity) < write.reply.at - recentMs;
  if (writes.length < 2 * recentMax && !isIdle) return [...writes, write];
  const certain = merged([
    (isIdle ? writes : writes.slice(0, -recentMax)).map(({ actor, counter }) => [actor, counter] as const),
  ]);
  return [...writes.filter(({ actor, counter }) => counter >= (certain.get(actor) ?? 0)), write];
}

const misses = ({ request, seen }: Omit<Ended, "isStale">, { actor, counter, doneAt }: Owed): boolean =>
  counter > (seen.get(actor) ?? 0) && doneAt < request.asked.at;

export class StaleReads implements Watcher {
  readonly #parts: Parts;
  readonly #copies: Copies;
  readonly #made: MadeVersions;
  readonly #promises: Table<string, Promises>;
  /** By request: the promises when a pending read began. */
  readonly #pending: Table<string, Promises>;
  /** By key. A retrying client may record an earlier acknowledgement only after such a read has ended. */
  readonly #ended: Table<string, readonly Ended[]>;

  /** It must get each event before `copies` is told of it. */
  constructor(parts: Parts, copies: Copies, made: MadeVersions) {
    [this.#parts, this.#copies, this.#made] = [parts, copies, made];
    this.#promises = parts.journal.table();
    this.#pending = parts.journal.table();
    this.#ended = parts.journal.table();
    made.onAcknowledged = (dot, { asked, reply }) => {
      const [actor, counter] = partsOf(dot);
      this.#acknowledged({ asked, reply, actor, counter, doneAt: leftAt(reply) });
    };
  }

  take(event: RecordedEvent): void {
    const { op, name, key, node, request } = event;
    if (event.type !== "local") return;
    if (isLab(event, "request-failed")) this.#abandoned(keyAsked(event) ?? "");
    else if (name === "reaped")
      for (const each of detailOf(event, name).keys ?? [])
        this.#purge(each, versionsIn(this.#copies.of(each), node));
    else if (key === undefined || request === undefined) return;
    else if (name === "stored" && detailOf(event, name).purged === true)
      this.#purge(key, [detailOf(event, name).dot!]);
    else if (op === "get" && name === "request" && !isStrongAsked(event))
      this.#pending.set(request, this.#of(key));
    else if (op === "get" && name === "reply") this.#replied(event, key);
  }

  pass(now: TimeMs): void {
    this.#pending.deleteIf((_, request) => this.#parts.requests.withId(request) === undefined);
    this.#ended.deleteIf((reads) => now - reads.at(-1)!.reply.at > recentMs);
  }

  #of(key: string): Promises {
    return this.#promises.get(key) ?? noPromises;
  }

  #acknowledged(write: Owed): void {
    const key = write.asked.key!;
    const { writes, purged } = this.#of(key);
    this.#promises.set(key, { writes: withWrite(writes, write), purged });
    const reads = this.#ended.get(key);
    if (reads?.some((read) => !read.isStale && misses(read, write)) === true)
      this.#ended.set(
        key,
        reads.map((read) => (read.isStale ? read : this.#judged(read, [write]))),
      );
  }

  #replied(reply: RecordedEvent, key: string): void {
    const [began, request] = [this.#pending.delete(reply.request), this.#parts.requests.of(reply)];
    const { context, versions = none } = detailOf(reply, "reply");
    if (began === undefined || request?.status !== "ok" || context === undefined) return;
    const now = this.#of(key);
    if (now === noPromises && this.#promises.all.size >= keysMax)
      return this.#parts.findings.limit("stale read", request.at);
    const isBack = versions.some((dot) => isSeen(dot, now.purged));
    const seen = merged([context.map(partsOf), isBack ? noContext : now.purged]);
    const read = this.#judged(
      { request, reply, seen },
      now === began ? now.writes : [...began.writes, ...now.writes],
    );
    this.#ended.set(key, [...(this.#ended.get(key) ?? none).slice(1 - recentMax), read]);
  }

  #judged(read: Omit<Ended, "isStale">, writes: readonly Owed[]): Ended {
    const { requests, findings } = this.#parts;
    const missed = writes.findLast((write) => misses(read, write) && !requests.hasFailed(write.asked));
    if (missed !== undefined) findings.staleRead(read.request, read.reply, missed.asked);
    return { request: read.request, reply: read.reply, seen: read.seen, isStale: missed !== undefined };
  }

  /** A response may wait for a slow disk until its client has given up. */
  #abandoned(key: string): void {
    const { requests, findings } = this.#parts;
    const [promises, reads] = [this.#of(key), this.#ended.get(key) ?? none];
    const writes = promises.writes.filter(({ asked }) => !requests.hasFailed(asked));
    if (writes.length < promises.writes.length) this.#promises.set(key, { ...promises, writes });
    const failed = reads.find(({ request }) => requests.hasFailed(request.asked));
    if (failed === undefined) return;
    if (failed.isStale) findings.withdrawStaleRead(failed.request, failed.reply);
    if (reads.length === 1) this.#ended.delete(key);
    else this.#ended.set(key, reads.toSpliced(reads.indexOf(failed), 1));
  }

  /** A tombstone also stands for the writes that it has replaced. */
  #purge(key: string, tombstones: readonly string[]): void {
    const promises = this.#promises.get(key) ?? noPromises;
    const fresh = tombstones.filter((dot) => !isSeen(dot, promises.purged));
    if (fresh.length === 0 || (promises === noPromises && this.#promises.all.size >= keysMax)) return;
    const made = this.#made.of(key).filter(([, { dot }]) => fresh.includes(dot));
    const entries = [...fresh, ...made.take(fresh.length).flatMap(([, { context }]) => context)];
    this.#promises.set(key, { ...promises, purged: merged([promises.purged, entries.map(partsOf)]) });
  }
}
