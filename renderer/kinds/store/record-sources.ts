import type { KindViews } from "../../base/kind-views.ts";

/** In a cleanup, a node logs a key again without changing it. Its log does not tell such a record from a repair. */
export const recordSources: NonNullable<KindViews["recordSources"]> = {
  "anti-entropy": { OFFER: "confirmed for a cleanup", WANTED: "kept as an extra replica" },
};
