/**
 * The decision at a node's start: whether its folder is what its name and its place on the ring assume.
 *
 * The name assumes that the node has all writes that it made under it (../actor). The place assumes that it has all
 * writes that it acknowledged for its ranges, and no key whose deletion was purged. Recovery and `restore` only record
 * what they did. `decideStart` alone says what follows, and ./start carries that out.
 */
import type { LossCause } from "../../../../node/tables/types.ts";

/** The settings that say where the copies of an acknowledged write are. */
export interface RingSettings {
  readonly n: number;
  readonly virtualNodes: number;
  readonly w: number;
  /** This node's zone. Those of the others are in their records. */
  readonly zone?: string;
}

/** Stays in the folder until the node is refilled, so that a start after a crash goes on with the same work. */
export interface RefillMark {
  /** Why the node has only a part of its data, or an older state of it. */
  readonly cause?: LossCause | "old copy";
  /** The number of the last purge that its keys reflect (./purge-history). Absent once it has asked its peers. */
  readonly lastPurge?: number;
  /** After a change of the ring's settings: the number of copies that a write needed before. */
  readonly formerW?: number;
  /** The settings by which the keys were placed before that change. */
  readonly formerRing?: RingSettings;
}

export interface FolderFacts {
  readonly hasServed: boolean;
  readonly hasClock: boolean;
  /** True when the recovery mode `rebuild` has just taken all keys out of use. */
  readonly isEmptied: boolean;
  /** True while some of these are still held back (./held-rows). */
  readonly hasHeldRows?: boolean;
  /** True when the node may have sent writes that a power cut has taken from its own disk. */
  readonly isUnflushed?: boolean;
  readonly mark: RefillMark | undefined;
  /** Folders of 0.8.0 and earlier have none, and count as unchanged. */
  readonly ring: RingSettings | undefined;
}

type StartReason = NonNullable<RefillMark["cause"]> | "rebuild" | "lost clock" | "unflushed" | "changed ring";

export interface StartDecision {
  /** Empty for an ordinary start. */
  readonly reasons: readonly StartReason[];
  readonly needsNewName: boolean;
  readonly needsRefill: boolean;
  /** True when the node must announce that it lacks writes that it has acknowledged. */
  readonly hasLost: boolean;
  readonly mark: RefillMark | undefined;
}

export function decideStart(folder: FolderFacts, settings: RingSettings): StartDecision {
  const { ring = settings, isEmptied, hasHeldRows = false, isUnflushed = false } = folder;
  const isChanged =
    ring.n !== settings.n || ring.virtualNodes !== settings.virtualNodes || ring.zone !== settings.zone;
  const formerW = Math.min(ring.w, folder.mark?.formerW ?? Infinity);
  const mark = isChanged ? { formerRing: ring, ...folder.mark, formerW } : folder.mark;
  const hasLost = isEmptied || mark?.cause !== undefined;
  const hasLostClock = folder.hasServed && !folder.hasClock;
  const reasons: StartReason[] = [];
  if (mark?.cause !== undefined) reasons.push(mark.cause);
  if (isEmptied || hasHeldRows) reasons.push("rebuild");
  if (hasLostClock) reasons.push("lost clock");
  if (isUnflushed) reasons.push("unflushed");
  if (mark?.formerW !== undefined) reasons.push("changed ring");
  const needsRefill = hasLost || mark !== undefined;
  return { reasons, needsNewName: hasLost || hasLostClock || isUnflushed, needsRefill, hasLost, mark };
}
