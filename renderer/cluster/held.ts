/** The bytes that faults keep waiting in links that carry streams. */
import type { TimeMs } from "../../shared/ids.ts";
import { bytesText } from "../../shared/text/size.ts";
import { type Held, kindIn, liveKind } from "../base/kind-views.ts";
import { labStore, useLab } from "../base/store.ts";

/** All views that show held bytes read them here, so that they show the same figure. */
export function useHeld(at: TimeMs): Held {
  useLab((state) => liveKind(state).streams && state.lab?.links);
  const state = labStore.getState();
  return kindIn(state.eventLog).streams?.heldAt(state, at) ?? new Map();
}

type Choice = (from: string, to: string) => boolean;

/** "3.1 kB" for the chosen links together; null when they hold nothing. */
export function heldSize(held: Held, isChosen: Choice): string | null {
  let sum = 0;
  for (const [pair, bytes] of held) if (isChosen(...(pair.split(">") as [string, string]))) sum += bytes;
  return sum === 0 ? null : bytesText(sum);
}

export const heldText = (held: Held, isChosen: Choice): string | null =>
  heldSize(held, isChosen)?.concat(" held") ?? null;
