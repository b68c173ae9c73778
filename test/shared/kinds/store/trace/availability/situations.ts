/** Situations that are written down instead of played. */
import { asNodeId, type NodeId } from "../../../../../../shared/ids.ts";
import {
  type Availability,
  availabilityIn,
} from "../../../../../../shared/kinds/store/trace/availability/availability.ts";
import { usualService } from "../../../../../../shared/kinds/store/trace/availability/service.ts";
import type { Situation } from "../../../../../../shared/kinds/store/trace/availability/situation.ts";
import type { Replication } from "../../../../../../shared/kinds/store/trace/owners.ts";

/** "13" stands for node-1 and node-3. */
export const named = (digits: string): NodeId[] => digits.split("").map((digit) => asNodeId(`node-${digit}`));

/** Both directions of each pair. */
export const blocked = (...pairs: readonly string[]): Situation["links"] =>
  Object.fromEntries(
    pairs.map(named).flatMap(([a, b]) => [
      [`${a}>${b}`, "blocked"],
      [`${b}>${a}`, "blocked"],
    ]),
  );

/** A cluster of the store that has settled. */
export function settled(
  count: number,
  settings: Partial<Replication> = {},
  more: Partial<Situation> = {},
): Availability {
  const nodes = Array.from({ length: count }, (_, index) => asNodeId(`node-${index + 1}`));
  return availabilityIn({
    ...usualService,
    replication: { n: 3, r: 2, w: 2, virtualNodes: 150, conflicts: {}, consistency: {}, ...settings },
    probeHelpers: 3,
    running: nodes,
    troubled: {},
    overloaded: [],
    unready: [],
    links: {},
    beliefs: null,
    places: nodes.map((node) => ({
      node,
      phase: "serving",
      by: node,
      later: [],
      isFollowed: false,
      unaware: [],
      earlier: [],
    })),
    splits: [],
    members: [],
    ...more,
  });
}
