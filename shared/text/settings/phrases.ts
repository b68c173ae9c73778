/** Small phrases that the descriptions of actions, problems and results share. */
import type { TimeMs } from "../../ids.ts";

const textMax = 60;

export const quoted = (text: string): string =>
  `"${text.length > textMax ? `${text.slice(0, textMax - 1)}…` : text}"`;

/** 250 ms, 5 s, 24 h. */
export function formatDuration(ms: TimeMs): string {
  const [amount, unit] =
    ms >= 3_600_000 ? [ms / 3_600_000, "h"] : ms >= 1_000 ? [ms / 1_000, "s"] : [ms, "ms"];
  return `${Number(amount.toFixed(3))} ${unit}`;
}

/** A measured time: 302 ms, 17.3 s. */
export const roughDuration = (ms: TimeMs): string =>
  formatDuration(ms < 1_000 ? Math.max(1, Math.round(ms)) : Math.round(ms / 100) * 100);
