/** How many requests of the lab's load may be in flight. Further ones are skipped, and counted. */

/** For the simple client: in all, or at each node if the load also goes to paused and dead nodes. */
export const inFlightMax = 32;
/** For a configured client. Each request has at most one socket. */
export const openRequestsMax = 5_000;
