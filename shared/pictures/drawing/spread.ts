/** Moves signs on a line or on the ring apart, as little as possible, and without changing their order. */

/**
 * The centres of signs of these widths, between `from` and `to`. `wanted` must be ascending, and the widths must fit.
 *
 * Source: Ayer et al. 1955, isotonic regression by pooling adjacent violators.
 */
export function spread(
  wanted: readonly number[],
  widths: readonly number[],
  from: number,
  to: number,
): number[] {
  let whole = 0;
  const packed = widths.map((width) => (whole += width) - width / 2);
  const pools: { sum: number; count: number }[] = [];
  for (const [index, at] of wanted.entries()) {
    const pool = { sum: at - packed[index]!, count: 1 };
    for (
      let last = pools.at(-1);
      last && last.sum / last.count > pool.sum / pool.count;
      last = pools.at(-1)
    ) {
      pool.sum += last.sum;
      pool.count += last.count;
      pools.pop();
    }
    pools.push(pool);
  }
  return pools
    .flatMap(({ sum, count }) => Array.from({ length: count }, () => sum / count))
    .map((shift, index) => packed[index]! + Math.max(from, Math.min(shift, to - whole)));
}

/** The same on a circle: these ascending turns, at least `gap` apart. The gaps must fit into one turn. */
export function spreadAround(turns: readonly number[], gap: number): number[] {
  if (turns.length < 2) return [...turns];
  // The circle is opened in its widest gap.
  const gaps = turns.map((turn, index) => turn - (turns[index - 1] ?? turns.at(-1)! - 1));
  const first = gaps.indexOf(Math.max(...gaps));
  const start = turns[first]! - gaps[first]! / 2;
  const opened = [...turns.slice(first), ...turns.slice(0, first).map((turn) => turn + 1)];
  const placed = spread(
    opened,
    opened.map(() => gap),
    start,
    start + 1,
  );
  const wrapped = turns.length - first;
  return [...placed.slice(wrapped).map((turn) => turn - 1), ...placed.slice(0, wrapped)];
}
