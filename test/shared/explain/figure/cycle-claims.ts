/** Tests the dependencies of a cycle against the steps and times of the history, with no code of the checker. */
import { expect } from "vitest";
import type { ConsistencyModel } from "../../../../shared/checks/transactions/consistency.ts";
import type { CounterExample, Dependency, History, Operation } from "../../../../shared/checks/types.ts";
import type { Step } from "../../checks/transactions/twin.ts";
import { isBefore } from "./order-claims.ts";

const stepsOf = ({ input, output, outcome }: Operation) =>
  (outcome === "ok" ? output : input) as unknown as Step[];

export const writtenBy = (operation: Operation, key: string): number[] =>
  stepsOf(operation).flatMap(([kind, where, value]) =>
    kind !== "r" && where === key ? [value as number] : [],
  );

/** The values in each read of the key. */
export const readsBy = (operation: Operation, key: string): number[][] =>
  stepsOf(operation).flatMap(([kind, where, value]) =>
    kind === "r" && where === key && operation.outcome === "ok" ? [[value ?? []].flat()] : [],
  );

const isSeenBy = (writer: Operation, reader: Operation) =>
  stepsOf(writer).some(
    ([kind, where, value]) =>
      kind !== "r" &&
      readsBy(reader, where)
        .flat()
        .includes(value as number),
  );

/** What a dependency may rely on. */
interface Premises {
  readonly history: History;
  readonly level: ConsistencyModel;
  /** The order of writes that a proof by cases supposes. */
  readonly condition: string;
}

const forbidsLostUpdates = (level: ConsistencyModel) => /serial|snapshot|repeatable/.test(level);
const hasAtomicView = (level: ConsistencyModel) => !level.endsWith("committed");

/** Whether the level demands that `first` takes effect before `second`, because it had returned. */
const isOrdered = (level: ConsistencyModel, first: Operation, second: Operation) =>
  /^(strong|strict)/.test(level) &&
  isBefore(first, second) &&
  (!level.includes("session") || first.process === second.process);

/** Whether some answers or times, or the condition of a case, put the write of `newer` after that of `older`. */
function isNewer(
  { history, level, condition }: Premises,
  key: string,
  older: number,
  newer: number,
): boolean {
  const supposed = [...condition.matchAll(/(\d+) comes before (\d+) in (\w)/g)].filter(
    (each) => each[3] === key,
  );
  const uses = (value: number) =>
    history.filter((each) =>
      [...writtenBy(each, key), ...readsBy(each, key).flatMap((read) => read.slice(-1))].includes(value),
    );
  const values = history.flatMap((each) => writtenBy(each, key));
  const reads = history.flatMap((each) => readsBy(each, key));
  const isDirectly = (a: number, b: number) =>
    (forbidsLostUpdates(level) && valuesUpTo(history, key, a)?.includes(b) === false) ||
    supposed.some(([, first, second]) => Number(first) === a && Number(second) === b) ||
    (isList(history)
      ? reads.some((read) => read.includes(a) && (!read.includes(b) || read.indexOf(a) < read.indexOf(b)))
      : uses(a).some((first) => uses(b).some((second) => isOrdered(level, first, second))) ||
        (hasAtomicView(level) &&
          uses(b).some((each) =>
            history.some(
              (writer) => writtenBy(writer, key).includes(a) && writer !== each && isSeenBy(writer, each),
            ),
          ))) ||
    history.some(
      (each) =>
        writtenBy(each, key).includes(b) &&
        (readsBy(each, key).flat().includes(a) ||
          writtenBy(each, key).slice(0, writtenBy(each, key).indexOf(b)).includes(a)),
    );
  const reached = new Set([older]);
  for (const a of reached) for (const b of values) if (a !== b && isDirectly(a, b)) reached.add(b);
  return older !== newer && reached.has(newer);
}

/**
 * The value and all before it, if the key has had no others: its writer read them all, or read the last of such values.
 * Null otherwise.
 */
function valuesUpTo(history: History, key: string, value: number, left = history.length): number[] | null {
  const writer = history.find((each) => writtenBy(each, key).includes(value));
  if (writer === undefined || left === 0) return null;
  const own = writtenBy(writer, key);
  const [read] = readsBy(writer, key).map((values) => values.filter((each) => !own.includes(each)));
  if (read === undefined || (!isList(history) && read.length < readsBy(writer, key)[0]!.length)) return null;
  const earlier = isList(history) || read.length === 0 ? read : valuesUpTo(history, key, read[0]!, left - 1);
  return earlier && [...earlier, ...own];
}

const isList = (history: History) =>
  history.some((each) => stepsOf(each).some(([kind]) => kind === "append"));

export function holds(edge: Dependency, premises: Premises): boolean {
  const { history, level } = premises;
  const [from, to, key, value] = [history[edge.from]!, history[edge.to]!, edge.key!, edge.value as number];
  const follows = (older: number) => isNewer(premises, key, older, value);
  switch (edge.why) {
    case "time":
      return isOrdered(level, from, to);
    case "session":
      return isOrdered(level, from, to) && from.process === to.process;
    case "read":
      return writtenBy(from, key).includes(value) && readsBy(to, key).flat().includes(value);
    case "missed": {
      // A register may lack a value because it has a newer one. That is not a miss.
      const isMissing = (read: number[]) =>
        !read.includes(value) && (isList(history) || read.length === 0 || follows(read[0]!));
      return writtenBy(to, key).includes(value) && readsBy(from, key).some(isMissing);
    }
    case "overwrote":
      return writtenBy(to, key).includes(value) && writtenBy(from, key).some(follows);
  }
}

export function checkCycles(
  history: History,
  level: ConsistencyModel,
  { anomaly, cases, blame }: CounterExample,
): void {
  const all = cases?.first ?? [{ condition: "", cycle: anomaly!.cycle! }];
  for (const { condition, cycle } of all) {
    expect(
      cycle.map(({ to }) => to),
      "the cycle is closed",
    ).toEqual([...cycle.slice(1), cycle[0]!].map(({ from }) => from));
    for (const edge of cycle) {
      expect(history[edge.from]!.outcome).not.toBe("fail");
      expect(holds(edge, { history, level, condition }), `${JSON.stringify(edge)} if ${condition}`).toBe(
        true,
      );
    }
  }
  if (cases === undefined) expect(all[0]!.cycle.map(({ from }) => from)).toContain(blame!.operation);
}

/** The arrows that the words beside a ring speak of. Transactions have the numbers of their names. */
export function edgesIn(
  words: string,
): { from: number; to: number; why: string; key?: string; value?: number }[] {
  return words
    .split(/(?=T\d+ before T\d+: )/)
    .slice(1)
    .map((label) => {
      const [, from, to, reason] = /^T(\d+) before T(\d+): (.*)/.exec(label)!;
      const write = String.raw`(?:append|write) of (?<value>\d+) to (?<key>\w)`;
      const forms = {
        read: `T${to} saw T${from}'s ${write}`,
        missed: `T${from} did not see T${to}'s ${write}`,
        overwrote: `T${to}'s ${write} came after T${from}'s`,
        time: `T${from} returned before T${to} began`,
        session: `one client made T${from}, and then T${to}`,
      };
      const [why, form] = Object.entries(forms).find(([, each]) => new RegExp(`^${each}`).test(reason!))!;
      const { groups } = new RegExp(form).exec(reason!)!;
      return {
        from: Number(from),
        to: Number(to),
        why,
        ...(groups && { key: groups["key"]!, value: Number(groups["value"]) }),
      };
    });
}
