/**
 * The reads and writes of a history as session guarantees and causal consistency need them: the session of each, its
 * position there, and which write each read returned.
 *
 * It is certain which write a read returned only when no value is written twice to a key ("differentiated" histories).
 * Writes that certainly failed are left out. A write with an unknown outcome may have happened, perhaps long after: it
 * comes after its process's earlier operations, but the process's later operations do not come after it. A read without
 * an answer says nothing. A delete writes absence, and a read that finds nothing may have found a delete or the initial
 * state.
 *
 * A store that keeps concurrent versions answers with several values. So a list in an answer is read as several values,
 * unless the list itself was written.
 *
 * Source: Bouajjani, Enea, Guerraoui, Hamza 2017, "On Verifying Causal Consistency", §2 and §4 (histories, data
 * independence).
 */
import type { Mutable } from "../../mutable.ts";
import { isRead } from "../functions.ts";
import { type Tick, untimed } from "../in-time.ts";
import { canonical, isList, type Value } from "../value.ts";
import type { History, Operation } from "../types.ts";

export const accessFunctions = ["read", "get", "write", "put", "delete"] as const;

export interface Access {
  readonly operation: Operation;
  readonly kind: "read" | "write";
  readonly key: string;
  /** Number of the session. A write with an unknown outcome has its own lane. */
  readonly lane: number;
  /** Position in the lane, from 1. */
  readonly at: number;
  /** The access that the same process made just before; null at its beginning. */
  readonly before: Access | null;
  /** For a read: the writes that it returned. Empty for writes, and for reads that found nothing or say nothing. */
  readonly sources: readonly Access[];
  /** True for a read that found nothing. */
  readonly isAbsent: boolean;
}

export interface Accesses {
  readonly writes: Writes;
  readonly all: readonly Access[];
  readonly lanes: number;
  /** The first read of a value that nobody can have written. */
  readonly thinAir: {
    readonly operation: Operation;
    readonly value: string;
    readonly failed: Operation | null;
  } | null;
  /** Two writes of the same value to the same key. It is not certain which one a read returned. */
  readonly repeated: readonly [Operation, Operation] | null;
  /** For each key, the deletes that may have happened, whether or not they are in `all`. */
  readonly deletes: ReadonlyMap<string, readonly Operation[]>;
}

export const isWriting = (f: string) => f === "write" || f === "put";
const isDelete = ({ f, input }: Operation) => f === "delete" || input === null;
const keyOf = ({ key }: Operation) => key ?? "";
const nameOf = (key: string, value: string) => `${key}\u0000${value}`;

/** The writes of a history by key and value. */
class Writes {
  readonly byName = new Map<string, Operation>();
  readonly failed = new Map<string, Operation>();
  repeated: readonly [Operation, Operation] | null = null;
  /** The value of every key before the first operation, as canonical text. A read of it has not found a write. */
  readonly initial: string | null;

  constructor(history: History, initial: Value, tick: Tick) {
    this.initial = initial === null ? null : canonical(initial);
    for (const operation of history) {
      tick();
      if (isRead(operation) || isDelete(operation)) continue;
      const name = nameOf(keyOf(operation), canonical(operation.input));
      if (operation.outcome === "fail") this.failed.set(name, operation);
      else if (this.byName.has(name)) this.repeated ??= [this.byName.get(name)!, operation];
      else this.byName.set(name, operation);
    }
  }

  /** The values a read returned, as canonical text. */
  valuesOf(read: Operation): string[] {
    const { output } = read;
    if (output === null) return [];
    const whole = canonical(output);
    if (whole === this.initial && !this.byName.has(nameOf(keyOf(read), whole))) return [];
    if (!isList(output) || this.byName.has(nameOf(keyOf(read), whole))) return [whole];
    return output.filter((value) => value !== null).map(canonical);
  }
}

/**
 * `wholeWrites`: the writes of the whole history when `history` is only a part of it. If the write of a read is missing
 * in the part, the read then says nothing, instead of showing a value that nobody wrote. `initial` is the value of
 * every key before the first operation.
 */
export function accessesOf(
  history: History,
  wholeWrites?: Writes,
  initial: Value = null,
  tick = untimed,
): Accesses {
  const writes = new Writes(history, initial, tick);
  const known = wholeWrites ?? writes;
  const reads = history.filter((operation) => isRead(operation) && operation.outcome === "ok");
  const isReturned = new Set<Operation>();
  let thinAir: Accesses["thinAir"] = null;
  const returned = new Map<Operation, readonly Operation[] | null>();
  for (const read of reads) {
    const names = known.valuesOf(read).map((value) => nameOf(keyOf(read), value));
    tick(1 + names.length);
    const found = names.map((name) => writes.byName.get(name));
    const strange = names.find((name) => !known.byName.has(name));
    if (strange !== undefined) {
      const value = strange.slice(strange.indexOf("\u0000") + 1);
      thinAir ??= { operation: read, value, failed: known.failed.get(strange) ?? null };
    }
    const sources = found.filter((write) => write !== undefined);
    returned.set(read, sources.length < names.length ? null : sources);
    for (const write of sources) isReturned.add(write);
  }
  const deletes = Map.groupBy(
    history.filter((operation) => !isRead(operation) && isDelete(operation) && operation.outcome !== "fail"),
    keyOf,
  );

  const lanes = new Map<string, number>();
  const latest = new Map<string, Access>();
  const all: Mutable<Access>[] = [];
  const accessOf = new Map<Operation, Access>();
  for (const operation of [...history].sort((a, b) => a.invoked - b.invoked)) {
    tick();
    const { process, outcome } = operation;
    if (outcome === "fail") continue;
    // An unknown write matters only if some read returned it.
    if (outcome === "unknown" && !isReturned.has(operation)) continue;
    const isAlone = outcome === "unknown";
    const session = isAlone ? `${process}\u0000${operation.id}` : process;
    if (!lanes.has(session)) lanes.set(session, lanes.size);
    const before = latest.get(process) ?? null;
    const access: Mutable<Access> = {
      operation,
      kind: isRead(operation) ? "read" : "write",
      key: keyOf(operation),
      lane: lanes.get(session)!,
      at: isAlone || before === null ? 1 : before.at + 1,
      before,
      sources: [],
      isAbsent: isRead(operation) && returned.get(operation)?.length === 0,
    };
    if (!isAlone) latest.set(process, access);
    all.push(access);
    accessOf.set(operation, access);
  }
  for (const access of all) {
    const sources = returned.get(access.operation);
    if (sources) access.sources = sources.map((write) => accessOf.get(write)!);
  }
  return { writes, all, lanes: lanes.size, thinAir, repeated: writes.repeated, deletes };
}
