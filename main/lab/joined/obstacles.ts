/** Why a joined lab cannot do something now: by the rights of its token, the flags of the nodes, and its connections. */
import { joinedObstacles } from "../../../shared/lab/needs.ts";
import type { Need } from "../../../shared/lab/types.ts";
import type { Standing } from "../../worker/labs/protocol.ts";

export interface NodeStanding {
  readonly id: string;
  /** Null while the lab has no connection to it. */
  readonly standing: Standing | null;
  /** True when the other nodes take it for dead, or it has not been tried yet. */
  readonly isAbsent: boolean;
}

/** For the node, or without one for the whole cluster. Null when nothing is in the way. */
export function obstacleOf(nodes: readonly NodeStanding[], need: Need, node?: string): string | null {
  const lasting = joinedObstacles[need];
  if (lasting !== undefined) return lasting;
  if (need === "link") return nodes.map(obstacleToLinks).find((each) => each !== null) ?? null;
  if (node !== undefined) {
    const found = nodes.find(({ id }) => id === node);
    return found === undefined ? null : obstacleAt(found, need);
  }
  const obstacles = nodes.filter(({ standing }) => standing !== null).map((each) => obstacleAt(each, need));
  const [first, ...others] = new Set(obstacles);
  if (first === undefined || obstacles.includes(null)) return null;
  // Only refusals of faults differ by node. The command may be meant for another node than the first.
  return others.length === 0 ? first : `No node accepts faults from this lab. ${first}`;
}

function obstacleAt({ id, standing }: NodeStanding, need: Need): string | null {
  if (standing === null)
    return `The lab has no connection to ${id}: choose another node, or wait until it is back.`;
  if (need === "reach") return null;
  if (need !== "write" && need !== "operate") return standing.faultsRefusal;
  if (standing.rights.includes(need)) return null;
  return `The lab's token lacks the right "${need}": join again with a token that has it.`;
}

/** Each sender makes the faults of its own links. If one did not, the lab would show a partition that does not exist. */
function obstacleToLinks({ id, standing, isAbsent }: NodeStanding): string | null {
  if (standing !== null)
    return (
      standing.faultsRefusal &&
      `Every running node must take part in a network fault. ${standing.faultsRefusal}`
    );
  return isAbsent
    ? null
    : `Every running node must take part in a network fault, but the lab has no connection to ${id}.`;
}
