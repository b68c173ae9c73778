/**
 * What a recording knows of a fault, and a history cannot show.
 *
 * - hit: it lost an answer, or it began during an operation that then got none.
 * - idle: it met no traffic, or its node was never used.
 * - moot: it is a fault of links, and the nodes never talk to each other. No other run could make it hit.
 */
export const faultImpacts = ["hit", "idle", "moot"] as const;
export type FaultImpact = (typeof faultImpacts)[number];
