/** The kinds of node whose messages can be delivered by hand while they run (../lab/hand). */
import type { HandKind } from "../lab/hand/types.ts";
import { registerHand } from "./register/lab/hand.ts";
import { storeHand } from "./store/lab/hand.ts";

const hands = new Map<string, HandKind>([
  ["store", storeHand],
  ["register", registerHand],
]);

export const handKindOf = (kind = "store"): HandKind | undefined => hands.get(kind);
