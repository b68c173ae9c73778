/** Compares the latency of a link with the time that was available, to tell whether it can have mattered. */
import { isRecord } from "../../events/detail.ts";
import type { Detail } from "../../events/event.ts";

/** No exchange needs more messages in a row than this, even with forwarding, a read before a write, or a retry. */
const hopsMax = 10;
/** Fewer than 1 % of exponential delays exceed this many means. */
const meansMax = 5;

/** The range of the delays that a link's settings give to a message, in milliseconds. */
export function latencyOf({ latency }: Detail): { least: number; most: number } {
  const field = (name: string): number | undefined =>
    isRecord(latency) && typeof latency[name] === "number" ? latency[name] : undefined;
  return {
    least: field("ms") ?? field("minMs") ?? 0,
    most: field("ms") ?? field("maxMs") ?? meansMax * (field("meanMs") ?? Infinity),
  };
}

/** Whether the latency in these settings is too short to use up a wait of this length. */
export const isHarmless = (settings: Detail, waitMs: number): boolean =>
  hopsMax * latencyOf(settings).most < waitMs;
