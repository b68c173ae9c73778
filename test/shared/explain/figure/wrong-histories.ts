/** Random histories for the models that are not linearizable objects: a right system, of which some answers are spoiled. */
import type { ModelName } from "../../../../shared/checks/model-table.ts";
import type { History } from "../../../../shared/checks/types.ts";
import type { Random } from "../../../../shared/random.ts";
import type { Json } from "../../../../shared/events/event.ts";
import { timed, type TimedOperation } from "../../checks/histories.ts";

type Call = Pick<TimedOperation, "f" | "key" | "input" | "output" | "isFinal">;
type Below = (count: number) => number;
/** Makes the next call. `isLast` asks for a final read. */
type System = (isWrong: boolean, isLast: boolean, process: string) => Call;

/** The list with one item lost, doubled or invented, or in reverse. */
function spoiled<Item>(items: readonly Item[], invented: Item, below: Below): Item[] {
  const at = below(items.length);
  return [
    items.toSpliced(at, 1),
    items.toSpliced(at, 1),
    [...items, ...items.slice(at, at + 1)],
    [...items, invented],
    items.toReversed(),
  ][below(5)]!;
}

const set =
  (f: string, removes = false) =>
  (below: Below): System => {
    let [held, count] = [[] as number[], 0];
    const all: number[] = [];
    return (isWrong, isLast) => {
      if (isLast || below(4) === 0) {
        const output = isWrong ? spoiled(below(2) === 0 ? held : all, 99, below) : held;
        return { f: "read", output, ...(isLast && { isFinal: true }) };
      }
      if (removes && held.length > 0 && below(3) === 0) {
        const input = held[0]!;
        held = held.slice(1);
        return { f: "remove", input };
      }
      held = [...held, ++count];
      all.push(count);
      return { f, input: count };
    };
  };

const counter =
  (least: number) =>
  (below: Below): System => {
    let sum = 0;
    return (isWrong, isLast) => {
      if (isLast || below(4) === 0)
        return { f: "read", output: sum + (isWrong ? below(7) - 3 : 0), ...(isLast && { isFinal: true }) };
      const input = least + 2 * below(3);
      sum += input;
      return { f: "add", input };
    };
  };

const accesses = (below: Below): System => {
  const versions: Record<string, (number | null)[]> = { x: [null], y: [null] };
  let count = 0;
  return (isWrong) => {
    const key = below(2) === 0 ? "x" : "y";
    const known = versions[key]!;
    if (below(2) === 0) return { f: "write", key, input: known[known.push(++count) - 1]! };
    return {
      f: "read",
      key,
      output: isWrong ? [...known, count + 1][below(known.length + 1)]! : known.at(-1)!,
    };
  };
};

const bank = (below: Below): System => {
  let [a, b] = [10, 10];
  return (isWrong, isLast) => {
    if (!isLast && below(2) === 0) {
      const amount = 1 + below(2);
      [a, b] = [a - Math.min(a, amount), b + Math.min(a, amount)];
      return { f: "transfer", input: { from: "a", to: isWrong && below(4) === 0 ? "z" : "b", amount } };
    }
    const wrong: Json[] = [
      { a, b: b + 1 },
      { a: -1, b: 21 },
      { a: 20, b: 0 },
      { a, c: b },
      { a: 10, b: 10 },
    ];
    return {
      f: "read",
      output: isWrong ? wrong[below(wrong.length)]! : { a, b },
      ...(isLast && { isFinal: true }),
    };
  };
};

const kafka = (below: Below): System => {
  const log: [number, number][] = [];
  const positions = new Map<string, number>();
  return (isWrong, isLast, process) => {
    if (!isLast && below(2) === 0) {
      const message = 100 + log.length;
      const offset = isWrong ? below(log.length + 1) : log.length;
      log.push([log.length, message]);
      return { f: "send", input: [["send", "k", message]], output: [["send", "k", [offset, message]]] };
    }
    const due = log.slice(isLast ? 0 : positions.get(process));
    positions.set(process, log.length);
    const k = isWrong ? spoiled(due, [log.length + below(2), 99 + below(log.length + 2)], below) : due;
    return { f: "poll", input: [["poll"]], output: [["poll", { k }]], ...(isLast && { isFinal: true }) };
  };
};

const ids = (below: Below): System => {
  let count = 0;
  return (isWrong) => ({ f: "generate", output: isWrong ? below(count + 1) || null : ++count });
};

const echo =
  (below: Below): System =>
  (isWrong) => {
    const input = `hello ${below(100)}`;
    return { f: "echo", input, output: isWrong ? input.toUpperCase() : input };
  };

export const systems = {
  "set-full": set("add", true),
  "g-set": set("add"),
  broadcast: set("broadcast"),
  "g-counter": counter(2),
  "pn-counter": counter(-1),
  session: accesses,
  causal: accesses,
  bank,
  kafka,
  "unique-ids": ids,
  echo,
} satisfies Partial<Record<ModelName, (below: Below) => System>>;

export function wrongHistory(model: keyof typeof systems, random: Random): History {
  const below: Below = (count) => Math.floor(random() * count);
  const system = systems[model](below);
  const length = 3 + below(14);
  return timed(
    Array.from({ length }, (_, at): TimedOperation => {
      const isLast = at === length - 1;
      // A client is free again after three operations of others.
      const process = String((at % 2) * 2 + (below(8) === 0 ? 4 + at : (at >> 1) % 2));
      const fate = isLast ? 2 : below(16);
      const invoked = isLast ? at + 4 : at;
      return {
        ...system(below(isLast ? 2 : 6) === 0, isLast, process),
        process,
        invoked,
        returned: invoked + below(3) + 0.5 + at / 100,
        outcome: fate === 0 ? "fail" : fate === 1 ? "unknown" : "ok",
      };
    }),
  );
}
