/**
 * The service lww-kv: a last-write-wins key-value store with two replicas. Each request goes to a random replica, so a
 * caller may miss its own write. The replicas merge once a second, and the write with the higher Lamport time wins.
 */
import type { Value } from "../../../checks/value.ts";
import type { TimeMs } from "../../../ids.ts";
import type { Random } from "../../../random.ts";
import type { Service } from "../types.ts";
import { effectOf, keyOf } from "./key-value.ts";

const mergeEveryMs = 1000;

interface Replica {
  clock: number;
  /** The writes since the last merge. */
  readonly own: Map<string, { readonly time: number; readonly value: Value }>;
}

export function createLwwKv(random: Random): Service {
  /** What both replicas held after the last merge. */
  const merged = new Map<string, Value>();
  const first: Replica = { clock: 0, own: new Map() };
  const second: Replica = { clock: 0, own: new Map() };
  let mergedAt: TimeMs = -Infinity;

  function merge(): void {
    for (const [key, { value }] of first.own) merged.set(key, value);
    for (const [key, { time, value }] of second.own) {
      if (time >= (first.own.get(key)?.time ?? 0)) merged.set(key, value);
    }
    first.own.clear();
    second.own.clear();
    first.clock = second.clock = Math.max(first.clock, second.clock);
  }

  return (_, body, now) => {
    if (now - mergedAt >= mergeEveryMs) {
      merge();
      mergedAt = now;
    }
    const replica = random() < 0.5 ? first : second;
    const key = keyOf(body);
    const own = replica.own.get(key);
    const held = own === undefined ? merged.get(key) : own.value;
    // Maelstrom's lww-kv never creates a key in a cas.
    const { reply, written } = effectOf({ ...body, create_if_not_exists: false }, held);
    if (written !== undefined) replica.own.set(key, { time: ++replica.clock, value: written });
    return reply;
  };
}
