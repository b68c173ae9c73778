/** In a story of several keys, the bands of a lane lie one above the other, always in the same order of keys. */
import type { Story, ValueBand } from "../types.ts";

/** In multiples of the font size: the height of a value's stripe, and the gap between the bands of two keys. */
export const keyStripe = 1.22;
const keyGap = 0.08;
/** Of more siblings than this, the earliest share a stripe. */
export const stripesMax = 5;

/** In multiples of the font size. */
interface KeyStack {
  readonly height: number;
  /** By the name of a key: how far the middle of its bands lies below the line of the lane. */
  readonly offsets: ReadonlyMap<string | undefined, number>;
}

/** `bands`: those of one lane that are in sight. Only keys with a band get room, but on a few lanes two keys keep their sides of the line. */
export function keyStackOf({ keys = [], nodes }: Story, bands: readonly ValueBand[]): KeyStack {
  const byKey = Map.groupBy(bands, ({ values }) => values[0]!.keyName);
  const keepSides = keys.length === 2 && nodes.length <= 3 && bands.length > 0;
  const stacked = keys.filter(({ name }) => keepSides || byKey.has(name));
  const heights = stacked.map(({ name }) => {
    const counts = (byKey.get(name) ?? []).map(({ values }) => values.length);
    return Math.min(stripesMax, Math.max(1, ...counts)) * keyStripe + keyGap;
  });
  const height = heights.reduce((sum, each) => sum + each, 0);
  let bottom = -height / 2;
  const offsets = stacked.map(({ name }, index) => {
    bottom += heights[index]!;
    return [name, bottom - heights[index]! / 2] as const;
  });
  return { height: Math.max(0, height - keyGap), offsets: new Map(offsets) };
}
