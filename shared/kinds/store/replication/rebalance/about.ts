import type { About } from "../../../../node/types.ts";

/** The trace lists these messages as membership, because they say who is there and do not follow from a request. */
export const aboutTopology: About = { op: "membership" };
