/**
 * The log of one member: a base that stands for the compacted entries, the entries after it, and the commit index.
 *
 * Every change goes to the disk and every committed entry to the state machine from here, so this is where the
 * invariants of the log are asserted. The configuration is always derived from the log. So it cannot outlive its entry
 * when the log is cut back or replaced by a snapshot.
 */
import { InvariantError } from "./errors.ts";
import type { Configuration, Entry, LogBase, RaftEffects, Stored } from "./types.ts";

type LogEffects<Command> = Pick<
  RaftEffects<Command, never>,
  "sizeOf" | "saveEntries" | "installSnapshot" | "apply"
>;

export class RaftLog<Command> {
  readonly #fx: LogEffects<Command>;
  #base: LogBase;
  readonly #entries: Entry<Command>[] = [];
  /** The running total of sizes at the base and at each entry. */
  #totals = [0];
  /** Indexes of the entries that have a configuration, rising. */
  #changes: number[] = [];
  #commit: number;

  constructor({ base, entries, applied }: Stored<Command>, fx: LogEffects<Command>) {
    this.#fx = fx;
    this.#base = base;
    this.#commit = applied;
    for (const entry of entries) this.#push(entry);
  }

  get base(): LogBase {
    return this.#base;
  }

  /** Entries up to this one are committed and applied. */
  get commit(): number {
    return this.#commit;
  }

  get lastIndex(): number {
    return this.#base.index + this.#entries.length;
  }

  get lastTerm(): number {
    return (this.#entries.at(-1) ?? this.#base).term;
  }

  get configuration(): Configuration {
    return this.configurationAt(this.lastIndex);
  }

  get isConfigurationCommitted(): boolean {
    return (this.#changes.at(-1) ?? 0) <= this.#commit;
  }

  configurationAt(index: number): Configuration {
    const change = this.#changes.findLast((each) => each <= index);
    return change === undefined ? this.#base.configuration : this.#at(change)!.configuration!;
  }

  /** Undefined before the base and after the end. */
  termAt(index: number): number | undefined {
    return index === this.#base.index ? this.#base.term : this.#at(index)?.term;
  }

  /** The base of a snapshot that ends with this entry. */
  baseAt(index: number): LogBase {
    return { index, term: this.termAt(index)!, configuration: this.configurationAt(index) };
  }

  /** The entries after `after`, up to and including `last`. */
  between(after: number, last: number): Entry<Command>[] {
    return this.#entries.slice(after - this.#base.index, last - this.#base.index);
  }

  /** The size of the same entries. */
  bytesBetween(after: number, last: number): number {
    return this.#totals[last - this.#base.index]! - this.#totals[after - this.#base.index]!;
  }

  /**
   * The last index up to `index` whose term is at most `term`, or an index before the base. With it, a leader and a
   * follower skip a whole term of conflicting entries in one round trip.
   */
  lastWithTermAtMost(term: number, index: number): number {
    let found = Math.min(index, this.lastIndex);
    while ((this.termAt(found) ?? 0) > term) found -= 1;
    return found;
  }

  /** Positive when a log with this end is more up to date than this log, 0 when they are equal (§5.4.1). */
  compareEnd({ lastIndex, lastTerm }: { readonly lastIndex: number; readonly lastTerm: number }): number {
    return lastTerm - this.lastTerm || lastIndex - this.lastIndex;
  }

  append(entries: readonly Entry<Command>[]): void {
    const index = this.lastIndex + 1;
    for (const entry of entries) this.#push(entry);
    this.#fx.saveEntries(index, entries);
  }

  /**
   * Takes a leader's entries. The log is cut only at a conflict, because a late message must not shorten it. Returns how
   * many of them it had already, and its own entries that the others replace.
   */
  merge(
    previousIndex: number,
    entries: readonly Entry<Command>[],
  ): { readonly known: number; readonly replaced: readonly Entry<Command>[] } {
    const known = entries.findIndex(({ term }, offset) => this.termAt(previousIndex + 1 + offset) !== term);
    if (known === -1) return { known: entries.length, replaced: [] };
    const kept = previousIndex + known;
    this.assertAgrees(kept + 1, entries[known]!.term);
    const replaced = this.between(kept, this.lastIndex);
    if (replaced.length > 0) {
      this.#entries.length = kept - this.#base.index;
      this.#totals.length = this.#entries.length + 1;
      this.#changes = this.#changes.filter((change) => change <= kept);
    }
    this.append(entries.slice(known));
    return { known, replaced };
  }

  /** Throws when the leader has another entry at an index that is committed here. */
  assertAgrees(index: number, leaderTerm: number): void {
    const own = this.termAt(index);
    if (index > this.#commit || own === undefined || own === leaderTerm) return;
    throw new InvariantError(
      "leader completeness",
      `Entry ${index} was committed with term ${own}, but the leader has one of term ${leaderTerm} there.`,
    );
  }

  commitTo(index: number): void {
    const before = this.#commit;
    if (index <= before) return;
    if (index > this.lastIndex) {
      const message = `Entry ${index} is called committed, but the log ends at ${this.lastIndex}.`;
      throw new InvariantError("state machine safety", message);
    }
    this.#commit = index;
    this.#fx.apply(before + 1, this.between(before, index));
  }

  /** Forgets the committed entries up to `index`. */
  compact(index: number): void {
    const count = Math.min(index, this.#commit) - this.#base.index;
    if (count <= 0) return;
    this.#base = this.baseAt(this.#base.index + count);
    this.#entries.splice(0, count);
    this.#totals.splice(0, count);
    this.#changes = this.#changes.filter((change) => change > this.#base.index);
  }

  /** Replaces the whole log by a snapshot whose chunks are saved. */
  install(base: LogBase): void {
    if (base.index <= this.#commit) {
      const message = `A snapshot at ${base.index} would undo entries that are applied up to ${this.#commit}.`;
      throw new InvariantError("state machine safety", message);
    }
    this.#base = base;
    this.#commit = base.index;
    this.#entries.length = 0;
    this.#totals = [0];
    this.#changes = [];
    this.#fx.installSnapshot(base);
  }

  #at(index: number): Entry<Command> | undefined {
    return index > this.#base.index ? this.#entries[index - this.#base.index - 1] : undefined;
  }

  #push(entry: Entry<Command>): void {
    if (entry.term < this.lastTerm) {
      const message = `Entry ${this.lastIndex + 1} of term ${entry.term} follows one of term ${this.lastTerm}.`;
      throw new InvariantError("log matching", message);
    }
    this.#entries.push(entry);
    this.#totals.push(
      this.#totals.at(-1)! + (entry.command === undefined ? 0 : this.#fx.sizeOf(entry.command)),
    );
    if (entry.configuration !== undefined) this.#changes.push(this.lastIndex);
  }
}
