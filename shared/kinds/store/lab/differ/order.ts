/** Which of two nodes can be left behind. A write with a smaller N misses only the last owners of a key. */
import type { NodeId } from "../../../../ids.ts";
import { type Members, ringIn } from "../../trace/owners.ts";

type Pair = readonly [NodeId, NodeId];

/** As `from` and `to` of `merkle.differ`. They are swapped if the first precedes the second among the owners of no key. */
export function inWritableOrder(model: Members, [first, second]: Pair): Pair {
  const [ring, n] = [ringIn(model), model.replication?.n ?? 0];
  const precedes = ring.points.some(({ position }) => {
    const owners = ring.ownersAt(position, n);
    return owners.includes(first) && owners.indexOf(first) < owners.indexOf(second);
  });
  return precedes ? [first, second] : [second, first];
}
