/**
 * The consistency models by their definitions: every order of a few transactions is tried, with and without each one
 * that got no answer. It shares no code with the checker.
 */
import type { ConsistencyModel } from "../../../../shared/checks/transactions/consistency.ts";
import type { History, Outcome } from "../../../../shared/checks/types.ts";
import { timed } from "../histories.ts";

type Held = number | readonly number[] | null;
export type Step = readonly [kind: "append" | "r" | "w", key: string, value: Held];
export type State = Readonly<Record<string, Held>>;

export interface Txn {
  readonly process: string;
  readonly steps: readonly Step[];
  readonly invoked: number;
  readonly returned: number;
  readonly outcome: Outcome;
  readonly node?: string;
}

export const historyOf = (txns: readonly Txn[]): History =>
  timed(
    txns.map(({ steps, ...rest }) => ({
      ...rest,
      f: "txn",
      input: steps.map(([kind, key, value]) => [kind, key, kind === "r" ? null : value]),
      output: steps,
    })),
  );

const elementsOf = (held: Held | undefined) => [held ?? []].flat();

export const written = (state: State, [kind, key, value]: Step): State =>
  kind === "r"
    ? state
    : { ...state, [key]: kind === "w" ? value : [...elementsOf(state[key]), value as number] };

/** Whether the transaction gives its answers when it runs alone on the state. */
function fits({ steps, outcome }: Txn, state: State): boolean {
  return steps.every(([kind, key, value], at) => {
    const held = steps.slice(0, at).reduce(written, state)[key];
    return kind !== "r" || outcome !== "ok" || elementsOf(held).join() === elementsOf(value).join();
  });
}

function* orders(txns: readonly Txn[]): Generator<readonly Txn[]> {
  if (txns.every(({ outcome }) => outcome !== "ok")) yield [];
  for (const txn of txns)
    for (const rest of orders(txns.filter((other) => other !== txn))) yield [txn, ...rest];
}

const writesTo = ({ steps }: Txn, key: string) =>
  steps.filter((step) => step[0] !== "r" && step[1] === key).map((step) => step[2]);

/** Each transaction runs on a snapshot: the state after some of those before it. */
function runsOnSnapshots(order: readonly Txn[], model: ConsistencyModel): boolean {
  const mustSee = (a: Txn, b: Txn) =>
    a.outcome === "ok" &&
    a.returned < b.invoked &&
    model.startsWith("str") &&
    (!model.includes("session") || a.process === b.process);
  const conflict = (a: Txn, b: Txn) =>
    a.steps.some(([kind, key]) => kind !== "r" && writesTo(b, key).length > 0);
  return order.every((txn, at) =>
    order.slice(0, at + 1).some((_, cut) => {
      const missed = order.slice(cut, at);
      return (
        (model.includes("snapshot") ? !missed.some((other) => conflict(other, txn)) : cut === at) &&
        !order.slice(cut).some((other) => mustSee(other, txn)) &&
        fits(
          txn,
          order
            .slice(0, cut)
            .flatMap(({ steps }) => steps)
            .reduce(written, {}),
        )
      );
    }),
  );
}

function readsOf(txn: Txn, all: readonly Txn[]) {
  return txn.steps.flatMap(([kind, key, value], step) => {
    if (kind !== "r" || txn.outcome !== "ok") return [];
    const writerOf = (element: number) => all.find((other) => writesTo(other, key).includes(element));
    const newest = elementsOf(value).findLast((element) => writerOf(element) !== txn);
    const isOwn = typeof value === "number" && newest === undefined;
    return isOwn
      ? []
      : [{ key, value, step, newest, writerOf, from: newest === undefined ? undefined : writerOf(newest) }];
  });
}

const isPrefix = (list: readonly number[], of: readonly number[]) =>
  list.every((each, at) => each === of[at]);

/** Whether two reads of the key show lists of which neither is the beginning of the other. */
function isForked(key: string, all: readonly Txn[]): boolean {
  const lists = all
    .flatMap((txn) => readsOf(txn, all))
    .filter((read) => read.key === key)
    .map(({ value }) => elementsOf(value));
  return lists.some((a) => lists.some((b) => !isPrefix(a, b) && !isPrefix(b, a)));
}

/**
 * The models up to read atomic. `order` is that of the commits, and so that of the writes to each key. A read of a list
 * shows its beginning. Under read uncommitted replicas may disagree, and then each shows some elements in their order.
 */
function readsInOrder(order: readonly Txn[], all: readonly Txn[], model: ConsistencyModel): boolean {
  const final = order.flatMap(({ steps }) => steps).reduce(written, {});
  const place = (txn: Txn | undefined) => (txn === undefined ? -1 : order.indexOf(txn));
  return order.every((txn) => {
    const reads = readsOf(txn, all);
    return reads.every(({ key, value, step, newest, from, writerOf }) => {
      const isDirty = model === "read-uncommitted";
      const list = elementsOf(value).filter((element) => !isDirty || place(writerOf(element)) >= 0);
      const whole = elementsOf(final[key]);
      const due = isDirty && isForked(key, all) ? whole.filter((element) => list.includes(element)) : whole;
      if (typeof value !== "number" && !isPrefix(list, due)) return false;
      if (isDirty) {
        const isOverwritten = txn.steps.slice(step).some((other) => other[0] === "w" && other[1] === key);
        return !isOverwritten || place(from) < place(txn);
      }
      if (from && (place(from) < 0 || place(from) > place(txn) || writesTo(from, key).at(-1) !== newest))
        return false;
      const seen =
        model === "read-committed"
          ? []
          : reads.filter((other) => model === "read-atomic" || other.step < step);
      return seen.every(
        (other) => !other.from || writesTo(other.from, key).length === 0 || place(other.from) <= place(from),
      );
    });
  });
}

/** Whether some state lets the transaction give its answers. */
function isConsistent(txn: Txn): boolean {
  const start = (key: string): Held => {
    const first = txn.steps.findIndex((step) => step[0] === "r" && step[1] === key);
    return elementsOf(txn.steps[first]?.[2]).filter((element) => !writesTo(txn, key).includes(element));
  };
  return fits(txn, Object.fromEntries(txn.steps.map(([, key]) => [key, start(key)])));
}

/**
 * What every model demands (Adya 1999, §3.1): a read shows only values that were written, each writer's appends from its
 * first on and once, and exactly those writes of its own transaction that came before it.
 */
function isWellFormed(txn: Txn, all: readonly Txn[]): boolean {
  return txn.steps.every(([kind, key, value], at) => {
    if (kind !== "r" || txn.outcome !== "ok") return true;
    const shown = elementsOf(value);
    const of = (writer: Txn) => shown.filter((element) => writesTo(writer, key).includes(element));
    const before = writesTo({ ...txn, steps: txn.steps.slice(0, at) }, key);
    if (all.flatMap(of).length < shown.length) return false;
    if (typeof value === "number") return of(txn).join() === before.slice(-1).join();
    return (
      of(txn).join() === before.join() &&
      all.every((writer) => isPrefix(of(writer), writesTo(writer, key) as number[]))
    );
  });
}

export function satisfies(txns: readonly Txn[], model: ConsistencyModel): boolean {
  if (!txns.every((txn) => isWellFormed(txn, txns))) return false;
  const possible = txns.filter(({ outcome }) => outcome !== "fail");
  if (/serial|snapshot|repeatable/.test(model))
    return orders(possible).some((order) => runsOnSnapshots(order, model));
  if (model === "read-atomic" && !txns.every(isConsistent)) return false;
  return orders(possible).some((order) => readsInOrder(order, txns, model));
}
