/**
 * The accesses of a run, for the checks of stale reads. A purge removes a key's context together with its tombstone, so
 * a later read shows none of the purged writes, although it reflects them all. It counts as having seen them, unless it
 * returns one of them.
 */
import { parseDot } from "../../../../clock/dotted.ts";
import { emptyClock, merge, type VectorClock } from "../../../../clock/vector-clock.ts";
import { detailOf, fieldOf } from "../../../../events/typed.ts";
import type { TimeMs } from "../../../../ids.ts";
import type { Access } from "../../checks/fresh-reads.ts";
import type { Subject } from "./subject.ts";
import { accessesOf, dataCallsOf } from "./writes.ts";

interface Purge {
  readonly at: TimeMs;
  /** The versions that the purging node had stored. */
  readonly stored: VectorClock;
}

function purgesByKey({ inTime }: Subject): ReadonlyMap<string, readonly Purge[]> {
  const purges = new Map<string, Purge[]>();
  const stored = new Map<string, VectorClock>();
  for (const event of inTime) {
    const { name, node, key, at } = event;
    const dot = name === "stored" ? fieldOf(event, "dot") : undefined;
    if (dot !== undefined) {
      const { node: writer, counter } = parseDot(dot);
      stored.set(`${node} ${key}`, merge(stored.get(`${node} ${key}`) ?? emptyClock, { [writer]: counter }));
    }
    for (const each of detailOf(event, "reaped").keys ?? [])
      purges.set(each, [
        ...(purges.get(each) ?? []),
        { at, stored: stored.get(`${node} ${each}`) ?? emptyClock },
      ]);
  }
  return purges;
}

function covers(context: VectorClock, dot: string): boolean {
  const { node, counter } = parseDot(dot);
  return counter <= (context[node] ?? 0);
}

export function accessesWithPurges(subject: Subject): Access[] {
  const accesses = accessesOf(subject);
  const { span } = subject.record;
  if (span === undefined || !subject.inTime.some(({ name }) => name === "reaped")) return accesses;
  const purges = purgesByKey(subject);
  const callOf = new Map(dataCallsOf(subject).map(({ operation, record }) => [operation, record]));
  const deletes = Map.groupBy(
    accesses.filter(({ operation, dot }) => operation.f === "delete" && dot !== null),
    ({ operation }) => operation.key,
  );
  return accesses.map((access) => {
    const { operation, dot, seen } = access;
    const { answer, returnedAt } = callOf.get(operation)!;
    if (dot !== null || answer?.ok !== true) return access;
    const stored = (purges.get(operation.key ?? "") ?? [])
      .filter(({ at }) => at <= span.from + returnedAt!)
      .reduce((all, purge) => merge(all, purge.stored), emptyClock);
    // A tombstone also stands for the writes that it has replaced, which the purging node may never have stored.
    const purged = (deletes.get(operation.key) ?? [])
      .filter((each) => covers(stored, each.dot!))
      .reduce((all, each) => merge(all, each.seen), stored);
    const isBack = answer.dots?.some((each) => covers(purged, each)) === true;
    return isBack ? access : { ...access, seen: merge(seen, purged) };
  });
}
