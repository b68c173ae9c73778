/** What the views show of one subject at one moment, as plain data. */
import type { Box, Disc } from "../../../../renderer/cluster/labels.ts";

export interface Holding {
  readonly view: string;
  readonly node: string;
  readonly at: number;
  readonly values: readonly string[];
  /** Each as "value for owner". Absent in a view without hints. */
  readonly keptFor?: readonly string[];
}

export interface Drawing {
  readonly name: string;
  readonly bounds: Box;
  /** What it has to say, and what it says or offers in a fold. */
  readonly wanted: readonly string[];
  readonly said: readonly string[];
  readonly values: readonly { readonly whole: string; readonly text: string }[];
  readonly labels: readonly (Box & { readonly text: string })[];
  readonly discs: readonly Disc[];
}

export interface SeenDiff {
  readonly pair: readonly string[];
  /** The moment of which it counts keys. */
  readonly at: number;
  readonly sentences: readonly string[];
  readonly exchange: string | null;
  readonly offered: readonly string[];
}

export interface Seen {
  /** These three are by view. */
  readonly keys: Readonly<Record<string, string | null>>;
  readonly owners: Readonly<Record<string, readonly string[]>>;
  readonly leaders: Readonly<Record<string, string | null>>;
  readonly holdings: readonly Holding[];
  readonly standIns: readonly string[];
  /** The marked entries of the Raft logs, as "node index". */
  readonly marks: readonly string[];
  readonly diff: SeenDiff | null;
  /** What the ring says about a join or a leave. */
  readonly change: { readonly node: string; readonly sentence: string } | null;
  readonly drawings: readonly Drawing[];
}
