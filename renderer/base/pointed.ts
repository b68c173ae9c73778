/**
 * The things that a lesson points at beside the timeline. Views in other folders follow this without knowing the
 * lessons.
 */
import { create } from "zustand";
import type { Show } from "../../shared/scenario/schema.ts";

interface Pointed {
  /** Keys whose copies are shown on the map. */
  readonly keys: readonly string[];
  /** With a key, the timeline draws only events about it. Null draws all events. */
  readonly only: string | null;
  /** The panel to show beside the timeline; null when the timeline is enough. */
  readonly show: Show | null;
}

const nothing: Pointed = { keys: [], only: null, show: null };

export const usePointed = create<Pointed>()(() => nothing);

export function pointTo(pointed: Partial<Pointed>): void {
  usePointed.setState({ ...nothing, ...pointed });
}
