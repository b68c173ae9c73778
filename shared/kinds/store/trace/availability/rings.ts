/**
 * The rings that the nodes may be using. Only the node that carries out a move reports it, and it reports the end only
 * when all nodes that it believes to be alive have heard of it. So a move may be further than its last report, and a node
 * that was cut off may not know of it at all. Each combination of such phases is a possible ring.
 */
import type { NodeId } from "../../../../ids.ts";
import { Placements } from "../../replication/rebalance/placements.ts";
import { isStaying, type Phase, Records, type TopologyRecord } from "../../replication/rebalance/records.ts";
import type { Contacts } from "./contacts.ts";
import type { Doubt } from "./outcome.ts";
import type { Place, Situation } from "./situation.ts";

export interface PossibleRing {
  readonly placements: Placements;
  /** The nodes that refuse their clients. */
  readonly leaving: readonly NodeId[];
  /** The nodes that respond to no read. */
  readonly resyncing: readonly NodeId[];
}

export interface PossibleRings {
  /** The first is the reported one. Empty when there are too many. */
  readonly rings: readonly PossibleRing[];
  readonly doubt: Doubt | undefined;
}

const ringsMax = 16;

/** `users` are the nodes whose rings are wanted. */
export function possibleRings(
  situation: Situation,
  contacts: Contacts,
  users: readonly NodeId[],
): PossibleRings {
  const phasesOf = ({ phase, by, later, isFollowed, unaware, earlier }: Place): Phase[] => [
    ...new Set([
      phase,
      ...(isFollowed && situation.running.includes(by) && !contacts.mayWait(by) ? [] : later),
      ...(unaware.some((node) => users.includes(node)) ? earlier : []),
    ]),
  ];
  const choices = situation.places.map((place) =>
    phasesOf(place).map((phase) => recordOf(situation, place, phase)),
  );
  const open = choices.find(({ length }) => length > 1)?.[0];
  const doubt = open && ({ kind: "move", node: open.node } as const);
  if (choices.reduce((count, { length }) => count * length, 1) > ringsMax) return { rings: [], doubt };
  const combinations = choices.reduce<TopologyRecord[][]>(
    (lists, records) => lists.flatMap((list) => records.map((record) => [...list, record])),
    [[]],
  );
  return { rings: combinations.map((records) => ringOf(situation, records)), doubt };
}

function recordOf({ replication }: Situation, { node, by }: Place, phase: Phase): TopologyRecord {
  const zone = replication.zones?.[node];
  return { node, by, phase, address: "", version: 1, ...(zone !== undefined && { zone }) };
}

function ringOf({ replication }: Situation, records: readonly TopologyRecord[]): PossibleRing {
  const { virtualNodes, zones } = replication;
  const nodesThat = (test: (record: TopologyRecord) => boolean): NodeId[] =>
    records.filter(test).map(({ node }) => node);
  return {
    placements: new Placements(new Records(records), virtualNodes, replication, zones !== undefined),
    leaving: nodesThat(
      (record) => !isStaying(record) && record.phase !== "left" && record.by === record.node,
    ),
    resyncing: nodesThat(({ phase }) => phase === "rebuilding"),
  };
}
