/**
 * What a recording knows of a fault, and a history cannot show.
 *
 * - hit: it lost the answer to a write, it began during an operation that then got none, or it ended a connection
 *   before an operation that succeeded.
 * - idle: it met no traffic, or its node was never used.
 * - moot: it is a fault of links, and the nodes never talk to each other. Or it lost only answers to possible writes,
 *   and had no known write to aim at. No other run could make it hit.
 */
export const faultImpacts = ["hit", "idle", "moot"] as const;
export type FaultImpact = (typeof faultImpacts)[number];
