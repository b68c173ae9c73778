/** Checks whether keys have enough copies, and whether enough owners can be reached to read and write them. */
import type { Key } from "../../../../shared/ids.ts";
import type { Quorum } from "../../../../shared/kinds/store/replication/types.ts";
import type { Ring } from "../../../../shared/kinds/store/ring/ring.ts";
import type { SessionModel } from "../../../../shared/trace/state/model.ts";
import { shownNodes } from "../../../base/nodes.ts";

/** The health of one side of a partition, or of all nodes without a partition. */
export interface SideHealth {
  readonly side: readonly string[];
  readonly unreadable: readonly Key[];
  readonly unwritable: readonly Key[];
}

/** The groups of nodes that reach each other. A group whose nodes were all removed is not a side. */
export function reachingGroups(model: SessionModel): readonly (readonly string[])[] {
  const groups = model.partition?.groups.filter((group) => group.length > 0) ?? [];
  return groups.length > 1 ? groups : [shownNodes(model).map(({ node }) => node)];
}

export function healthOn(
  keys: readonly Key[],
  ring: Ring,
  { n, r, w }: Quorum,
  isRunning: (node: string) => boolean,
  sides: readonly (readonly string[])[],
): SideHealth[] {
  return sides.map((side) => {
    const here = new Set(side.filter(isRunning));
    const alive = keys.map((key) => ring.owners(key, n).filter((owner) => here.has(owner)).length);
    const short = (needed: number) => keys.filter((_, index) => alive[index]! < needed);
    return { side, unreadable: short(r), unwritable: short(w) };
  });
}

/** Explains why there are fewer copies than N. Null when there are enough nodes. */
export function copiesWarning(nodes: number, n: number): string | null {
  if (n <= nodes) return null;
  const have = nodes === 1 ? "there is only 1 node" : `there are only ${nodes} nodes`;
  return `Each key should have ${n} replicas, but ${have}: two replicas would be on the same node and be lost together, so only ${nodes} ${nodes === 1 ? "is" : "are"} kept.`;
}

export interface SideVerdict {
  /** The nodes on this side of a partition, or all nodes without a partition. */
  readonly side: readonly string[];
  /** Running owners on this side, in ring order. */
  readonly live: readonly string[];
  readonly canRead: boolean;
  readonly canWrite: boolean;
}

export function verdictsOn(
  owners: readonly string[],
  isRunning: (node: string) => boolean,
  sides: readonly (readonly string[])[],
  { r, w }: { readonly r: number; readonly w: number },
): SideVerdict[] {
  return sides.map((side) => {
    const live = owners.filter((owner) => side.includes(owner) && isRunning(owner));
    return { side, live, canRead: live.length >= r, canWrite: live.length >= w };
  });
}

/** A warning in one sentence. Null when reads and writes both work. */
export function quorumWarning(
  { live, canRead, canWrite }: SideVerdict,
  { n, r, w }: { readonly n: number; readonly r: number; readonly w: number },
): string | null {
  if (canRead && canWrite) return null;
  const count = `${live.length} of ${n} replicas can respond`;
  if (!canRead && !canWrite) return `${count}: reads need ${r} and writes need ${w}, so both are refused.`;
  return canRead
    ? `${count}: writes need ${w} and are refused; reads still work.`
    : `${count}: reads need ${r} and are refused; writes still work.`;
}
