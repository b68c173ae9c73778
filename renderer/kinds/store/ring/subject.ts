/** What the ring is about at the moment: its nodes, the walk from a key, or a join or leave. */
import type { Ring } from "../../../../shared/kinds/store/ring/ring.ts";
import type { RingChange } from "./change.ts";
import type { Move, WalkStep } from "../../../../shared/kinds/store/ring/arcs.ts";
import type { CountedKeys, Preview } from "./preview.ts";

export interface KeyTopic {
  readonly kind: "key";
  readonly key: string;
  readonly position: number;
  readonly steps: readonly WalkStep[];
}

export interface ChangeTopic {
  readonly kind: "change";
  readonly change: RingChange;
  readonly before: Ring;
  readonly after: Ring;
  readonly moves: readonly Move[];
  readonly keys: CountedKeys;
  readonly preview: Preview;
}

type Topic =
  | { readonly kind: "nodes" }
  | { readonly kind: "strong"; readonly key: string }
  | KeyTopic
  | ChangeTopic;

export interface RingSubject {
  /** The ring that is drawn. A node that joins or leaves is on it. */
  readonly ring: Ring;
  readonly topic: Topic;
  /** The share of each node as first owner. */
  readonly shares: ReadonlyMap<string, number>;
  /** The status of each node that does not run. */
  readonly down: ReadonlyMap<string, string>;
  /** The node that is selected or pointed at. */
  readonly active: string | null;
  /** The positions of the keys that are drawn as dots. */
  readonly dots: readonly number[];
  /** The Raft groups that are marked: their positions, and who leads them. */
  readonly leaders: readonly {
    readonly group: number;
    readonly position: number;
    readonly node: string | null;
  }[];
}
