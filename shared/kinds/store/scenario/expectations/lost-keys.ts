/**
 * Finds the keys of which a run has destroyed a write for good. A storm keeps its losses apart, but a node that is
 * removed while others are down cannot hand its keys over, and takes its disk along.
 *
 * The cluster's word is not enough for that, and neither is the lab's. The lab must have taken every disk that had the
 * write, and the cluster must have said that writes of these nodes may be lost.
 *
 * A node that the lab has removed does not count as a disk while the reporting node takes it out, even if a new machine
 * runs under its name. Nobody waits for a node that is taken out.
 */
import type { Key } from "../../../../ids.ts";
import { labLane, type RecordedEvent } from "../../../../events/event.ts";
import { holderOf, isEmptying } from "../../../../trace/keys/holdings.ts";
import { typed } from "../../../../events/typed.ts";

interface Copies {
  readonly key: Key;
  readonly ever: Set<string>;
  readonly now: Set<string>;
}

/** `inTime`: all events in the order of time. A write with fewer than `w` copies was not acknowledged. */
export function lostKeys(inTime: readonly RecordedEvent[], w: number): ReadonlySet<Key> {
  const lost = new Set<Key>();
  const writes = new Map<string, Copies>();
  const removed = new Set<string>();
  /** Pairs of a node and a removed node whose leave it carries out. */
  const evicted = new Set<string>();
  for (const event of inTime) {
    const { node, key } = event;
    const { name, detail } = typed(event);
    if (name === "stored" && key !== undefined) {
      const write = `${detail.dot} ${key}`;
      if (!writes.has(write)) writes.set(write, { key, ever: new Set(), now: new Set() });
      add(writes.get(write)!, node);
    } else if (name === "handover") {
      for (const copies of writes.values())
        if (copies.now.has(detail.from ?? "") && detail.keys?.includes(copies.key)) add(copies, node);
    } else if (name === "cleaned-up") {
      // The owners count instead, whether they have stored the write or not. So a wrong cleanup excuses nothing.
      for (const copies of writes.values())
        if (detail.keys?.includes(copies.key) && copies.now.delete(node))
          for (const owner of detail.owners ?? []) add(copies, owner);
    } else if (node === labLane && isEmptying(event)) {
      for (const { now } of writes.values()) now.delete(holderOf(event));
      if (name === "node-removed") removed.add(holderOf(event));
    } else if (name === "move" && detail.kind === "leave") {
      const about = detail.about ?? "";
      const isOver = detail.phase === "done" || detail.phase === "given up";
      if (isOver) evicted.delete(`${node} ${about}`);
      else if (about !== node && removed.has(about)) evicted.add(`${node} ${about}`);
    } else if (name === "may-be-lost") {
      const named = detail.nodes ?? [];
      for (const copies of writes.values()) {
        const isGone = [...copies.now].every((holder) => evicted.has(`${node} ${holder}`));
        if (isGone && named.filter((each) => copies.ever.has(each)).length >= w) lost.add(copies.key);
      }
    }
  }
  return lost;
}

function add({ ever, now }: Copies, node: string): void {
  ever.add(node);
  now.add(node);
}
