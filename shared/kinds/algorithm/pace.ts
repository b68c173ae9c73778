/**
 * The time of an algorithm's node in slow motion. Its timers and `now()` run slower by one factor, so they keep their
 * proportion to messages that travel longer.
 *
 * The anchor gives a restarted node the same `now()` as the others.
 */
import type { TimeMs } from "../../ids.ts";

/** At the host's time `at`, the algorithm's clock shows `shows`. */
interface Anchor {
  readonly at: TimeMs;
  readonly shows: TimeMs;
}

/** The host's command. With the same `anchor`, all nodes show the same time, also one that starts later. */
export interface Slowdown {
  readonly kind: "retime";
  /** 1 at real speed. */
  readonly factor: number;
  readonly anchor?: Anchor;
}

export const noSlowdown: Slowdown = { kind: "retime", factor: 1 };

/** How far the algorithm's clock is behind the host's. */
export const lagOf = ({ factor, anchor }: Slowdown, now: TimeMs): TimeMs =>
  anchor === undefined ? 0 : anchor.at - anchor.shows + (now - anchor.at) * (1 - 1 / factor);

/** Changes the factor without a jump of the clock. */
export const continued = (before: Slowdown, factor: number, now: TimeMs): Slowdown => ({
  kind: "retime",
  factor,
  anchor: { at: now, shows: now - lagOf(before, now) },
});
