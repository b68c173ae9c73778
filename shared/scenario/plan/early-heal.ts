/**
 * The early heal: makes the first cut of a storm heal while the load runs, because some bugs need a write after a heal.
 *
 * The cut moves to an earlier time, and keeps its length if there is room. If it lasted to the end of the load, it begins
 * again before that end, because other bugs show only when no later write can repair them. No other fault changes.
 */
import type { TimeMs } from "../../ids.ts";
import { timed, type TimedFault } from "./fault.ts";

/** After the heal, the network stays whole for this share of the load, but no longer than `wholeMaxMs`. */
const wholeShare = 1 / 8;
const wholeMaxMs = 1_000;

/** Cuts take this place, and no other. */
const network = "network";
const isCut = ({ fault: { places } }: TimedFault): boolean => places.length === 1 && places[0] === network;

/** `faults` are in the order of their beginnings. They stay as they are if there is no room for the heal. */
export function withEarlyHeal(faults: readonly TimedFault[], loadMs: TimeMs): readonly TimedFault[] {
  const index = faults.findIndex(isCut);
  const wholeMs = Math.floor(Math.min(wholeMaxMs, loadMs * wholeShare));
  if (index === -1 || faults[index]!.end <= loadMs - wholeMs) return faults;
  const { fault, at, end } = faults[index]!;
  const again = end < loadMs ? [] : [timed(fault, Math.max(at, loadMs - wholeMs), end)];
  const healAt = Math.min(again[0]?.at ?? loadMs, loadMs) - wholeMs;
  // The cut must not move into a fault that needs the network, or into the time in which lost copies are made again.
  const isHeldBack = faults.slice(0, index).some(({ fault: other }) => other.places.includes(network));
  const earliest = isHeldBack || faults.some(({ fault: other }) => other.isLoss) ? at : 0;
  const cutAt = Math.max(earliest, healAt - (end - at));
  return cutAt < healAt ? faults.toSpliced(index, 1, timed(fault, cutAt, healAt), ...again) : faults;
}
