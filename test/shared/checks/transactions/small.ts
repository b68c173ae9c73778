/** Small random histories of transactions, of which many are near the edge of some consistency model. */
import type { Random } from "../../../../shared/random.ts";
import { type State, type Step, type Txn, written } from "./twin.ts";

const stateOf = (txns: readonly Txn[]): State => txns.flatMap(({ steps }) => steps).reduce(written, {});

/**
 * Each key has an order of its writers, and each transaction reads some point of it. In half of the histories all keys
 * have one order and each transaction one point. A few reads are wild.
 */
export function smallHistory(writing: "append" | "w", random: Random, sizeMax = 5): Txn[] {
  const below = (count: number) => Math.floor(random() * count);
  const shuffled = <Item>(items: readonly Item[]) =>
    items
      .map((item) => ({ item, place: random() }))
      .sort((a, b) => a.place - b.place)
      .map(({ item }) => item);
  const keys = ["x", "y", "z"].slice(0, 2 + below(2));
  const [isOrderly, isWild] = [below(2) === 0, below(4) === 0];
  const free = [0, 0, 0];
  let count = 0;
  const drafts = Array.from({ length: 2 + below(sizeMax - 1) }, (_, at) => {
    const steps = Array.from({ length: 1 + below(3) }, (): Step => {
      const key = keys[below(keys.length)]!;
      return below(2) === 0 ? ["r", key, null] : [writing, key, ++count];
    });
    const [process, length, fate] = [below(3), below(8), below(14)];
    const invoked = free[process]! + below(3) + at / 100;
    free[process] = Math.floor(invoked) + length + 1;
    const outcome = fate === 0 ? "fail" : fate < 3 ? "unknown" : "ok";
    const txn: Txn = { process: String(process), steps, invoked, returned: invoked + length + 0.5, outcome };
    return { txn, isApplied: fate > 1 || (isWild && below(2) === 0) };
  });
  const applied = drafts.filter(({ isApplied }) => isApplied).map(({ txn }) => txn);
  const common = below(2) === 0 ? shuffled(applied) : applied.toSorted((a, b) => a.returned - b.returned);
  const orders = new Map(keys.map((key) => [key, isOrderly ? common : shuffled(applied)]));
  return drafts.map(({ txn }) => {
    const ages = keys.map(() => (below(2) === 0 ? 0 : below(3)));
    const steps = txn.steps.map((step, at): Step => {
      const [kind, key] = step;
      if (kind !== "r") return step;
      if (isWild && below(4) === 0) {
        const all = shuffled(drafts).flatMap((draft) => draft.txn.steps);
        return [kind, key, all.filter(() => below(3) > 0).reduce(written, {})[key] ?? null];
      }
      const order = orders.get(key)!;
      const age = below(12) === 0 ? below(3) : ages[isOrderly ? 0 : keys.indexOf(key)]!;
      const snapshot = stateOf(order.slice(0, Math.max(0, order.indexOf(txn) - age)));
      return [kind, key, txn.steps.slice(0, at).reduce(written, snapshot)[key] ?? null];
    });
    return { ...txn, steps };
  });
}

/**
 * Transactions that read some keys and write others without reading them, all at nearly the same time. The answers
 * show little of the order of the writes, so these are the histories that need the search.
 */
export function blindHistory(writing: "append" | "w", random: Random, sizeMax = 5): Txn[] {
  const below = (count: number) => Math.floor(random() * count);
  const keys = ["x", "y", "z", "u"].slice(0, 2 + below(3));
  const drafts = Array.from({ length: sizeMax - below(2) }, (_, at) =>
    keys.flatMap(
      (key): Step[] =>
        [
          [["r", key, null] as const],
          [[writing, key, at + 1] as const],
          [[writing, key, at + 1] as const],
          [],
        ][below(4)]!,
    ),
  );
  return drafts.map((draft, at) => {
    const steps = draft.map(([kind, key, value]): Step => {
      if (kind !== "r") return [kind, key, value];
      const earlier = drafts
        .slice(0, at)
        .flat()
        .filter((step) => step[0] !== "r" && step[1] === key);
      const seen = earlier.slice(0, Math.max(0, earlier.length - (writing === "w" ? below(2) : below(4))));
      return [kind, key, seen.reduce(written, {})[key] ?? null];
    });
    const invoked = below(4) + at / 100;
    const outcome = below(12) === 0 ? "unknown" : "ok";
    return { process: String(below(4)), steps, invoked, returned: invoked + 1.5 + below(8), outcome };
  });
}

/** The operations of a proof as a history of their own: without what their reads show of other transactions. */
export function alone(part: readonly Txn[]): Txn[] {
  const all = part.flatMap(({ steps }) => steps);
  const isKept = (key: string, value: number) =>
    all.some((step) => step[0] !== "r" && step[1] === key && step[2] === value);
  return part.map((txn) => ({
    ...txn,
    steps: txn.steps.flatMap(([kind, key, value]): Step[] => {
      if (typeof value === "number") return isKept(key, value) ? [[kind, key, value]] : [];
      return [[kind, key, value?.filter((element) => isKept(key, element)) ?? null]];
    }),
  }));
}
