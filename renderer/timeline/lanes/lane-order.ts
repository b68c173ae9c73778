/** The order of the lanes at the finer levels. It is the story's, until a partition comes that the story did not have. */
import type { NodeId, TimeMs } from "../../../shared/ids.ts";
import type { Story } from "../../../shared/pictures/story/types.ts";
import type { Band } from "../../../shared/trace/faults/bands.ts";
import { bySides, byZones } from "../../../shared/trace/faults/sides.ts";
import { partitionIn } from "./layout.ts";

export interface StoryOrder {
  /** From top to bottom. */
  readonly order: readonly NodeId[];
  /** The ids of the events that began its partitions. */
  readonly partitions: readonly number[];
  /** The end of the story. */
  readonly until: TimeMs;
}

export const storyOrderOf = ({ order, faults }: Story, until: TimeMs): StoryOrder => ({
  order,
  partitions: faults.flatMap(({ kind, event }) => (kind === "partition" ? event : [])),
  until,
});

/** `from` and `to`: the time in view. */
export function laneOrder(
  nodes: readonly NodeId[],
  zones: ReadonlyMap<string, string>,
  bands: readonly Band[],
  { from, to }: { readonly from: TimeMs; readonly to: TimeMs },
  story: StoryOrder | null,
): readonly NodeId[] {
  const told = story?.order.filter((node) => nodes.includes(node)) ?? [];
  const usual = told.length === nodes.length ? told : byZones([...new Set([...told, ...nodes])], zones);
  // As in the story, a later partition leaves the lanes in its order when it ends.
  const cut = partitionIn(bands, Math.min(from, story?.until ?? from), to);
  const isTold =
    cut !== null && told.length === nodes.length && story?.partitions.includes(cut.event) === true;
  return cut === null || isTold ? usual : bySides(usual, [cut.groups]);
}
