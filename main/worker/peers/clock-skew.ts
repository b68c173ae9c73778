/**
 * Reports a peer whose wall clock is far from this node's.
 *
 * Such a peer is not refused: vector clocks and Raft need no wall clock. But last-write-wins and lifetimes read it, and
 * so do people who compare logs.
 */
import { plural } from "../../../shared/text/phrases.ts";
import type { Introduction } from "./handshake.ts";

/** Well above the time that a handshake may take, by which the measurement can be wrong. */
const skewMsMax = 10_000;

/** Null when the clocks agree. */
export function describeSkew(self: string, { node, time }: Introduction, now: number): string | null {
  const ms = Math.abs(time - now);
  if (ms <= skewMsMax) return null;
  const how = `${roughly(ms / 1_000)} ${time > now ? "ahead of" : "behind"}`;
  return `The clock of ${node} is ${how} that of ${self}, so last-write-wins may keep the older write: set both clocks by NTP.`;
}

function roughly(seconds: number): string {
  if (seconds < 120) return plural(Math.round(seconds), "second");
  if (seconds < 7_200) return plural(Math.round(seconds / 60), "minute");
  return seconds < 172_800
    ? plural(Math.round(seconds / 3_600), "hour")
    : plural(Math.round(seconds / 86_400), "day");
}
