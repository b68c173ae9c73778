/**
 * The losses and stale reads of strong keys. An acknowledged write is lost when no log has its entry, or that of a later
 * write that replaced it. A forced recovery abandons all logs but one, so its losses show at once.
 */
import type { RecordedEvent } from "../../../../events/event.ts";
import { holderOf, listingOf } from "../../../../trace/keys/holdings.ts";
import { keysMax } from "../../../../trace/outline/copies.ts";
import { type Acknowledged, acknowledgedOf, replacedWritesMax } from "../../../../trace/outline/findings.ts";
import type { Cell, Table } from "../../../../trace/outline/journal.ts";
import type { Parts, Watcher } from "../../../../trace/outline/kind.ts";
import { Recent } from "../../../../trace/outline/recent.ts";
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

interface Entry extends Acknowledged, Pick<Log, "group" | "charter"> {
  readonly index: number;
  /** Undefined when it was in a snapshot already. */
  readonly term: number | undefined;
  readonly isListed: boolean;
  /** The number of the entry that it has replaced. */
  readonly earlier: number | undefined;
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
  readonly #replaced: Recent<Entry>;
  /** Some keys are not followed. */
  readonly #isFull: Cell<boolean>;
  readonly #generation: Cell<number>;

  constructor(parts: Parts) {
    const { journal } = (this.#parts = parts);
    this.#reads = new RegisterReads(parts, { ...keyValues, isFollowed: isStrongAsked });
    this.#sight = new Sight(journal);
    this.#overwritten = new OverwrittenWrites(parts);
    this.#logs = journal.table();
    this.#entries = journal.table();
    this.#replaced = new Recent(journal, replacedWritesMax);
    this.#isFull = journal.cell(false);
    this.#generation = journal.cell(0);
  }

  take(event: RecordedEvent): void {
    if (event.type !== "local") return;
    this.#reads.take(event);
    if (this.#sight.take(event) && this.#entries.all.size > 0) {
      this.#entries.deleteIf(() => true);
      this.#parts.findings.limit("loss", event.at);
    }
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
    else if (name === "raft-recovery") this.#recovered(event, detail);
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
    if (before === undefined && this.#entries.all.size >= keysMax) return void (this.#isFull.value ||= true);
    if (
      before?.charter === charter &&
      before.index > index &&
      (holds(log, before) || before.index > log.last)
    )
      return;
    // A log that lacks the earlier write has not replaced it knowingly.
    const isReplaced = before !== undefined && holds(log, before);
    if (before?.isListed === false && !isReplaced) this.#entries.set(before.asked.id, before);
    const earlier =
      before?.isListed === true
        ? this.#newestKept(before)
        : isReplaced
          ? this.#replaced.add(before)
          : undefined;
    this.#entries.set(key, {
      group,
      charter,
      index,
      term: termAt(log, index),
      ...acknowledgedOf(request.asked, reply),
      isListed: false,
      earlier,
    });
  }

  #newestKept({ earlier }: Entry): number | undefined {
    while (this.#replaced.get(earlier)?.isListed === true) earlier = this.#replaced.get(earlier)?.earlier;
    return earlier;
  }

  /** What a recovery keeps goes into new logs, where it cannot be followed. An older recording does not name the sources. */
  #recovered(
    event: RecordedEvent,
    { generation = 0, groups = [], sources }: DetailOf<"raft-recovery">,
  ): void {
    if (generation <= this.#generation.value) return;
    this.#generation.value = generation;
    const { lifetimes } = this.#parts.stream.model;
    const sourceOf = new Map(sources);
    const logs = [...this.#logs.all.values()].filter(({ node, group }) =>
      sourceOf.has(group) ? node === sourceOf.get(group) : !lifetimes.hasExited(node),
    );
    const isRecovered = ({ group }: Entry): boolean =>
      sources ? sourceOf.has(group) : groups.includes(group);
    for (const entry of this.#entries.all.values()) if (isRecovered(entry)) this.#judged(entry, logs, event);
    this.#entries.deleteIf((entry) => isRecovered(entry) || logs.some((log) => holds(log, entry)));
  }

  #judge(cause: RecordedEvent): void {
    const logs = [...this.#logs.all.values()];
    for (const [key, entry] of this.#entries.all) {
      const judged = this.#judged(entry, logs, cause);
      if (judged !== entry) this.#entries.set(key, judged);
    }
  }

  /** Also judges the entries that it has replaced, back to one that is kept and always was. */
  #judged(latest: Entry, logs: readonly Log[], cause: RecordedEvent): Entry {
    const { findings } = this.#parts;
    const marked = (entry: Entry, isLost: boolean): Entry => {
      if (isLost === entry.isListed) return entry;
      if (isLost) findings.loss(entry.asked, entry.reply, cause);
      else findings.withdrawLoss(entry.asked);
      return { ...entry, isListed: isLost };
    };
    const isGone = (entry: Entry): boolean => !logs.some((log) => holds(log, entry));
    const result = marked(latest, isGone(latest));
    let [isLost, wasLost, number] = [result.isListed, latest.isListed, latest.earlier];
    while (number !== undefined && (isLost || wasLost)) {
      const entry = this.#replaced.get(number);
      if (entry === undefined) {
        if (isLost && !wasLost) findings.limit("loss", cause.at);
        break;
      }
      [isLost, wasLost] = [isLost && isGone(entry), entry.isListed];
      if (isLost !== wasLost) this.#replaced.replace(number, marked(entry, isLost));
      number = entry.earlier;
    }
    if (result.isListed && !latest.isListed && this.#isFull.value) findings.limit("loss", cause.at);
    return result;
  }
}
