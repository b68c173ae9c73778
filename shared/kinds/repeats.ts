/** What each kind of node adds when a demonstration is repeated (../lab/hand/continue). The register adds nothing. */
import type { KindRepeating } from "../lab/hand/continue/types.ts";
import { storeRepeating } from "./store/lab/repeating.ts";

export const repeatingOf = (kind = "store"): KindRepeating | undefined =>
  kind === "store" ? storeRepeating : undefined;
