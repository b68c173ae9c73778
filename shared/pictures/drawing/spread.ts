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

/**
 * A distortion of the whole ring after which these turns are at least `gap` apart. Arcs and keys go through it too, so
 * no key is ever drawn on the wrong side of a node.
 */
export function warpFor(turns: readonly number[], gap: number): (turn: number) => number {
  const sorted = [...new Set(turns)].sort((a, b) => a - b);
  if (sorted.length < 2) return (turn) => turn;
  // The ring is opened in its widest gap.
  const gaps = sorted.map((turn, index) => (turn - sorted.at(index - 1)! + 1) % 1);
  const first = gaps.indexOf(Math.max(...gaps));
  const start = sorted[first]! - gaps[first]! / 2;
  const real = [...sorted.slice(first), ...sorted.slice(0, first).map((turn) => turn + 1)];
  const drawn = spread(
    real,
    real.map(() => gap),
    start,
    start + 1,
  );
  const [from, to] = [real, drawn].map((stops) => [start, ...stops, start + 1]) as [number[], number[]];
  return (turn) => {
    const rounds = Math.floor(turn - start);
    const within = turn - rounds;
    const next = Math.max(
      1,
      from.findIndex((stop) => stop >= within - 1e-12),
    );
    const share = (within - from[next - 1]!) / (from[next]! - from[next - 1]!);
    return rounds + to[next - 1]! + share * (to[next]! - to[next - 1]!);
  };
}
