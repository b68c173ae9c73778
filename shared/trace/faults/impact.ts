/**
 * What a recording knows of a fault, and a history cannot show.
 *
 * - hit: it lost the answer to a write, it began during an operation that then got none, or it ended a connection
 *   before an operation that succeeded. In a replay, a possible write counts too.
 * - idle: it met no traffic, it lost only answers to writes that changed nothing, or its node was never used.
 * - moot: it is a fault of links, and the nodes never talk to each other. Or it lost only answers to possible writes,
 *   and had no known write to aim at. No other run could make it hit.
 */
export const faultImpacts = ["hit", "idle", "moot"] as const;
export type FaultImpact = (typeof faultImpacts)[number];
