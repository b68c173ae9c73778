/**
 * The margin: how many more nodes may be killed, whichever they are, so that reads and writes still work through at least
 * one node once the cluster has settled.
 *
 * Each way to serve a request is a team: a node that coordinates or leads, and the nodes that respond to it. The margin is
 * one less than the fewest kills that defeat all teams.
 */
import type { NodeId } from "../../../../ids.ts";
import type { Doubt } from "./outcome.ts";

export type Margin =
  /** With `isLowerBound`, more may be possible. */
  | { readonly is: "spare"; readonly nodes: number; readonly isLowerBound: boolean }
  /** Reads or writes already fail through every node. */
  | { readonly is: "lost" }
  | { readonly is: "unknown"; readonly doubt: Doubt };

export interface Team {
  readonly leader: NodeId;
  /** It needs so many nodes of each pool. */
  readonly needs: readonly { readonly pool: readonly NodeId[]; readonly count: number }[];
}

/** What is certain about a margin. -1 stands for "lost". */
export interface Bounds {
  readonly least: number;
  readonly most: number;
  /** Why they differ. Without a doubt, `least` is only a lower bound. */
  readonly doubt?: Doubt | undefined;
  /** The nodes without which the requests, which work now, would fail. */
  readonly needed: readonly NodeId[];
}

/** Among more nodes than this, teams that overlap are not searched. */
const searchedMax = 10;

const isDefeated = ({ leader, needs }: Team, killed: readonly NodeId[]): boolean =>
  killed.includes(leader) ||
  needs.some(({ pool, count }) => pool.filter((node) => !killed.includes(node)).length < count);

const nodesOf = (teams: readonly Team[]): NodeId[] => [
  ...new Set(teams.flatMap(({ leader, needs }) => [leader, ...needs.flatMap(({ pool }) => pool)])),
];

const needsName = ({ needs }: Team): string => needs.map(({ pool }) => pool.toSorted().join()).join(" ");

/** The fewest kills that defeat all teams, as a lower and an upper bound. */
function killsNeeded(teams: readonly Team[]): readonly [number, number] {
  const alike = [...Map.groupBy(teams, needsName).values()];
  const costs = alike.map((same) =>
    Math.min(same.length, ...same[0]!.needs.map(({ pool, count }) => pool.length - count + 1)),
  );
  const sum = costs.reduce((all, cost) => all + cost, 0);
  const nodes = nodesOf(teams);
  if (alike.reduce((all, same) => all + nodesOf(same).length, 0) === nodes.length) return [sum, sum];
  if (nodes.length > searchedMax) return [Math.max(...costs), sum];
  const canDefeat = (killed: readonly NodeId[], from: number, more: number): boolean =>
    more === 0
      ? teams.every((team) => isDefeated(team, killed))
      : nodes.some((node, index) => index >= from && canDefeat([...killed, node], index + 1, more - 1));
  let kills = Math.max(...costs);
  while (kills < sum && !canDefeat([], 0, kills)) kills += 1;
  return [kills, kills];
}

/** `certain` are the teams that work at worst, and `possible` those at best. Only with a doubt do they differ. */
export function boundsOf(
  certain: readonly Team[],
  possible: readonly Team[],
  doubt: Doubt | undefined,
): Bounds {
  const [least, atMost] = killsNeeded(certain);
  const most = possible === certain ? atMost : killsNeeded(possible)[1];
  const isNeeded = (node: NodeId): boolean => possible.every((team) => isDefeated(team, [node]));
  return {
    least: least - 1,
    most: most - 1,
    doubt,
    needed: least === 1 ? nodesOf(certain).filter(isNeeded) : [],
  };
}

/** The bounds of requests that must all work. */
export function allOf(parts: readonly Bounds[]): Bounds {
  const least = parts.reduce((low, part) => Math.min(low, part.least), Infinity);
  const most = parts.reduce((low, part) => Math.min(low, part.most), Infinity);
  const doubt = parts.find((part) => part.least < most && part.doubt !== undefined)?.doubt;
  return { least, most, doubt, needed: [...new Set(parts.flatMap(({ needed }) => needed))] };
}

/** The bounds of requests for which one of these holds. `doubt` says why it is not known which. */
export function oneOf(cases: readonly Bounds[], doubt: Doubt | undefined): Bounds {
  return {
    least: Math.min(...cases.map(({ least }) => least)),
    most: Math.max(...cases.map(({ most }) => most)),
    doubt: cases.find((each) => each.least < each.most && each.doubt !== undefined)?.doubt ?? doubt,
    needed: cases[0]!.needed.filter((node) => cases.every(({ needed }) => needed.includes(node))),
  };
}

export function marginOf({ least, most, doubt }: Bounds): Margin {
  if (least < most && doubt !== undefined) return { is: "unknown", doubt };
  return least < 0 ? { is: "lost" } : { is: "spare", nodes: least, isLowerBound: least < most };
}
