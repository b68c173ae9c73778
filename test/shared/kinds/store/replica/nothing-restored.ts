/** The disk of a node that starts for the first time. */
import type { Restored } from "../../../../../shared/kinds/store/replica/types.ts";

export const nothingRestored: Restored = {
  clock: null,
  incarnation: 0,
  members: [],
  topology: [],
  keys: [],
  hints: [],
  logIndex: 0,
  operations: [],
  broadcast: null,
};
