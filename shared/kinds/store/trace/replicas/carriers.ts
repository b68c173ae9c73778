/** The ways by which a version reaches a replica, in words. */
import type { Carrier } from "../../../../trace/keys/versions.ts";

const carriers: Readonly<Record<Carrier, readonly [one: string, many: string]>> = {
  hint: ["a hint", "hints"],
  "read repair": ["a read repair", "read repair"],
  comparison: ["a comparison", "comparison"],
  write: ["a new write", "new writes"],
  log: ["the log", "the log"],
  handover: ["a key transfer", "key transfer"],
  other: ["another change", "other changes"],
};

/** What repaired one key, or several. */
export const describeCarrier = (by: Carrier, keys = 1): string => carriers[by][keys === 1 ? 0 : 1];
