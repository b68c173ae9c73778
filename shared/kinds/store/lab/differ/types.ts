/** What the two ways of choosing the keys for `merkle.differ` have in common. */
import { LabError } from "../../../../contract/errors.ts";
import type { Ring } from "../../ring/ring.ts";

/** The two nodes that are to differ, and the placement of keys. */
export interface Situation {
  readonly from: string;
  readonly to: string;
  readonly ring: Ring;
  readonly n: number;
  /** Whether `from` can write to this node. */
  readonly isInReach: (node: string) => boolean;
}

export interface Candidate {
  readonly key: string;
  /** In the order of the ring. */
  readonly owners: readonly string[];
  readonly range: string;
}

export const keyNumbered = (number: number): string => `demo-${number}`;

export const rangeOf = (owners: readonly string[]): string => owners.toSorted().join(",");

/** Whether both nodes own such keys, and `from` can write them to all their owners. */
export const canShare = ({ from, to, isInReach }: Situation, owners: readonly string[]): boolean =>
  owners.includes(from) && owners.includes(to) && owners.every(isInReach);

export const noSharedKey = ({ from, to }: Situation): LabError =>
  new LabError(
    "wrong_state",
    `${from} and ${to} own no key whose other owners they can all reach: restart those owners, heal the network, or choose two other nodes.`,
  );
