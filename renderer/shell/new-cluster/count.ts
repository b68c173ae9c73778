/** Why the lab would refuse a cluster of so many nodes, or null. */
export const countProblem = (nodes: number): string | null =>
  Number.isInteger(nodes) && nodes >= 1 && nodes <= 32 ? null : "A cluster here has 1 to 32 nodes.";
