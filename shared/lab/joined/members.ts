/** What the lists of members, as the nodes of a joined cluster report them, say about that cluster. */

export interface Member {
  readonly node: string;
  readonly address: string;
  /** The belief of the node that reports it; null where the members are fixed. */
  readonly status: string | null;
  readonly zone?: string | undefined;
}

/** A node as it introduces itself. */
export interface Introduction {
  readonly node: string;
  readonly life: number;
  /** The address that it advertises. */
  readonly address: string;
  readonly zone?: string | undefined;
  readonly cluster: string;
  readonly nodeKind: string;
  readonly members: readonly Member[];
}

/**
 * Why two nodes are not of one cluster, as the end of a sentence; null when they are. Many clusters have the default name
 * and the same names of nodes, so the two must also know a node at the same address.
 */
export function differenceOf(a: Introduction, b: Introduction): string | null {
  if (a.cluster !== b.cluster) return `one is named "${a.cluster}", and the other "${b.cluster}"`;
  if (a.nodeKind !== b.nodeKind) return `one is a ${a.nodeKind}, and the other a ${b.nodeKind}`;
  if (a.node === b.node && a.life !== b.life) return `each has its own ${a.node}`;
  const shared = placesOf(a).some((one) => placesOf(b).some((other) => isSamePlace(one, other)));
  return shared ? null : `${a.node} and ${b.node} have no member in common`;
}

const placesOf = ({ node, address, members }: Introduction): Member[] => [
  { node, address, status: "alive" },
  ...members,
];

/** Addresses of fixed members were typed by a person, who may have spelled the host in another way. */
function isSamePlace(a: Member, b: Member): boolean {
  if (a.node !== b.node) return false;
  const isTyped = a.status === null || b.status === null;
  return isTyped ? a.address.split(":").at(-1) === b.address.split(":").at(-1) : a.address === b.address;
}

/** Whether some of these lists name the node, and all that do give it one of these statuses. */
export function isBelieved(
  lists: readonly (readonly Member[])[],
  node: string,
  statuses: readonly string[],
): boolean {
  const beliefs = lists.flat().filter((member) => member.node === node);
  return beliefs.length > 0 && beliefs.every(({ status }) => status !== null && statuses.includes(status));
}
