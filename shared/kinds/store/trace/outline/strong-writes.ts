/** The losses and stale reads of strong keys. The latest acknowledged write of a key is lost when no log has its entry. */
import type { RecordedEvent } from "../../../../events/event.ts";
import { holderOf, listingOf } from "../../../../trace/keys/holdings.ts";
import { keysMax } from "../../../../trace/outline/copies.ts";
import type { Cell, Table } from "../../../../trace/outline/journal.ts";
import type { Parts, Watcher } from "../../../../trace/outline/kind.ts";
import { keyValues, RegisterReads } from "../../../../trace/outline/register-reads.ts";
import { Sight } from "../../../../trace/outline/sight.ts";
import { isStrongAsked } from "../../../../trace/keys/requests.ts";
import { requestOf } from "../../../../trace/clients/requests.ts";
import { type DetailOf, detailOf, fieldOf, typed } from "../../../../events/typed.ts";
import { OverwrittenWrites, type Place } from "./overwritten-writes.ts";

interface Log {
  readonly node: string;
  readonly group: number;
  readonly charter: string;
  /** The entries up to here are in a snapshot. */
  readonly base: number;
  readonly last: number;
  /** The first index and the term of each run of entries. */
  readonly terms: readonly (readonly [number, number])[];
}

interface Entry extends Pick<Log, "group" | "charter"> {
  readonly index: number;
  /** Undefined when it was in a snapshot already. */
  readonly term: number | undefined;
  readonly asked: RecordedEvent;
  readonly reply: RecordedEvent;
  readonly isListed: boolean;
}

const termAt = ({ terms }: Log, index: number) => terms.findLast(([first]) => first <= index)?.[1];

const holds = (log: Log, { group, charter, index, term }: Entry): boolean =>
  log.group === group &&
  log.charter === charter &&
  index <= log.last &&
  (index <= log.base || term === undefined || termAt(log, index) === term);

/** An entry that a snapshot has replaced does not count. */
const lists = (log: Log, { group, charter, index, term }: Place): boolean =>
  log.group === group &&
  log.charter === charter &&
  index > log.base &&
  index <= log.last &&
  termAt(log, index) === term;

function appended(log: Log, { index = 0, entries = [] }: DetailOf<"raft-append">): Log {
  const terms = log.terms.filter(([first]) => first < index);
  for (const [offset, { term = 0 }] of entries.entries())
    if (terms.at(-1)?.[1] !== term) terms.push([index + offset, term]);
  return { ...log, terms, last: index + entries.length - 1 };
}

export class StrongWrites implements Watcher {
  readonly #parts: Parts;
  readonly #reads: RegisterReads;
  readonly #sight: Sight;
  readonly #overwritten: OverwrittenWrites;
  /** By node and group. */
  readonly #logs: Table<string, Log>;
  /** The latest one of each key, and by the id of its request each that a rival log has passed over. */
  readonly #entries: Table<string | number, Entry>;
  readonly #generation: Cell<number>;

  constructor(parts: Parts) {
    const { journal } = (this.#parts = parts);
    this.#reads = new RegisterReads(parts, { ...keyValues, isFollowed: isStrongAsked });
    this.#sight = new Sight(journal);
    this.#overwritten = new OverwrittenWrites(parts);
    this.#logs = journal.table();
    this.#entries = journal.table();
    this.#generation = journal.cell(0);
  }

  take(event: RecordedEvent): void {
    if (event.type !== "local") return;
    this.#reads.take(event);
    if (this.#sight.take(event)) this.#entries.deleteIf(() => true);
    if (fieldOf(event, "ok") === false) this.#overwritten.failed(requestOf(event));
    if (event.name === "reply") this.#answered(event);
    else if (event.op === "consensus" || event.op === "lab") this.#follow(event);
  }

  pass(): void {
    this.#overwritten.forgetOld();
  }

  #follow(event: RecordedEvent): void {
    const [node, { name, detail }] = [holderOf(event), typed(event)];
    if (name === "raft-request") for (const key of detail.keys ?? []) this.#reads.giveUp(key);
    else if (name === "raft-recovery") this.#recovered(detail);
    else if (listingOf(event)?.logs === "none") {
      this.#logs.deleteIf((log) => log.node === node);
      this.#judge(event);
    } else if (name === "raft-log") {
      const { group = 0, charter = "", base = 0, last = 0, terms = [], reason } = detail;
      const before = this.#logs.get(`${node} ${group}`);
      this.#logs.set(`${node} ${group}`, { node, group, charter, base, last, terms });
      // The snapshot holds only committed entries. Where the lab sees all commits, the others are gone.
      if (reason === "snapshot" && before !== undefined && this.#sight.isWhole)
        this.#overwritten.cut((place) => lists(before, place));
      if (reason !== "compacted") this.#judge(event);
    } else if (name === "raft-append") {
      const log = this.#logs.get(`${node} ${detail.group}`);
      if (log === undefined) return;
      this.#logs.set(`${node} ${log.group}`, appended(log, detail));
      const { index = 0 } = detail;
      if (index <= log.last) {
        this.#overwritten.cut((place) => place.index >= index && lists(log, place));
        this.#judge(event);
      }
      this.#overwritten.appended(log, detail);
    } else if (name === "raft-commit") {
      const log = this.#logs.get(`${node} ${detail.group}`);
      if (log !== undefined) this.#overwritten.committed(log, detail);
    }
  }

  #answered(reply: RecordedEvent): void {
    const { key, node, op } = reply;
    if (op === "get" || key === undefined || this.#logs.all.size === 0 || !this.#sight.isWhole) return;
    const { group = 0, index = Infinity } = detailOf(reply, "reply");
    const [request, log] = [this.#parts.requests.of(reply), this.#logs.get(`${node} ${group}`)];
    if (request?.status !== "ok" || log === undefined || index > log.last) return;
    const [{ charter }, before] = [log, this.#entries.get(key)];
    if (before === undefined && this.#entries.all.size >= keysMax) return;
    if (
      before?.charter === charter &&
      before.index > index &&
      (holds(log, before) || before.index > log.last)
    )
      return;
    // A log that lacks the earlier write has not replaced it knowingly.
    if (before?.isListed === false && !holds(log, before)) this.#entries.set(before.asked.id, before);
    this.#entries.set(key, {
      group,
      charter,
      index,
      term: termAt(log, index),
      asked: request.asked,
      reply,
      isListed: false,
    });
  }

  /** A recovery takes what the running nodes have into new logs, where its entries cannot be followed. */
  #recovered({ generation = 0 }: DetailOf<"raft-recovery">): void {
    if (generation <= this.#generation.value) return;
    this.#generation.value = generation;
    const { lifetimes } = this.#parts.stream.model;
    const logs = [...this.#logs.all.values()].filter(({ node }) => !lifetimes.hasExited(node));
    this.#entries.deleteIf((entry) => logs.some((log) => holds(log, entry)));
  }

  #judge(cause: RecordedEvent): void {
    const logs = [...this.#logs.all.values()];
    for (const [key, entry] of this.#entries.all) {
      const isLost = !logs.some((log) => holds(log, entry));
      if (isLost === entry.isListed) continue;
      this.#entries.set(key, { ...entry, isListed: isLost });
      if (isLost) this.#parts.findings.loss(entry.asked, entry.reply, cause);
      else this.#parts.findings.withdrawLoss(entry.asked);
    }
  }
}
