/**
 * The lines of an exported history, by Jepsen's conventions. Knossos and Elle rely on them, and give a
 * wrong verdict or none without them:
 *
 * - Every invocation has a completion, and every line a time that never runs backwards.
 * - A completion repeats the value of its invocation, unless it has an answer. Knossos takes the value of a write from
 *   its `ok`, and asserts that a `fail` has the same value.
 * - A process is a whole number and does one thing at a time. After `info` its operation may still be under way, so
 *   the client continues under a new number.
 *
 * Source: `knossos.history`, `knossos.linear.config`, `knossos.model` and `jepsen.history`.
 */
import type { LineType } from "./history-line.ts";
import type { History, Operation } from "../types.ts";
import type { Value } from "../value.ts";

export interface ConventionalLine {
  readonly type: LineType;
  readonly process: number;
  readonly value: Value;
  /** Nanoseconds since the beginning. */
  readonly time: number;
  readonly operation: Operation;
}

type LineIdentity = Pick<ConventionalLine, "type" | "operation">;

export function* conventionalLines(history: History): Generator<ConventionalLine> {
  const processes = processNumbers(history);
  let time = 0;
  for (const { type, operation } of inOrder(history)) {
    const { input, output, invokedNs, returnedNs } = operation;
    time = Math.max(time, type === "invoke" ? invokedNs : (returnedNs ?? 0));
    const value = type === "ok" ? (output ?? input) : input;
    yield { type, process: processes.get(operation)!, value, time, operation };
  }
}

function processNumbers(history: History): ReadonlyMap<Operation, number> {
  const numbers = new Map<Operation, number>();
  const latest = new Map<string, Operation>();
  let count = 0;
  for (const operation of history) {
    const before = latest.get(operation.process);
    const isFree = before !== undefined && before.returned < operation.invoked;
    numbers.set(operation, isFree ? numbers.get(before)! : count++);
    latest.set(operation.process, operation);
  }
  return numbers;
}

const endOf = ({ returnedNs }: Operation) => returnedNs ?? Number.MAX_VALUE;

/** An unknown outcome has no position. Its `info` stands where its time puts it, or without a time at the end. */
function* inOrder(history: History): Generator<LineIdentity> {
  const placed = history
    .flatMap((operation): (LineIdentity & { position: number })[] => {
      const { outcome, invoked, returned } = operation;
      const invocation = { position: invoked, type: "invoke", operation } as const;
      if (outcome === "unknown") return [invocation];
      return [invocation, { position: returned, type: outcome, operation }];
    })
    .sort((a, b) => a.position - b.position);
  const unknown = history.filter(({ outcome }) => outcome === "unknown").sort((a, b) => endOf(a) - endOf(b));
  let next = 0;
  for (const { position, type, operation } of placed) {
    const now = type === "invoke" ? operation.invokedNs : (operation.returnedNs ?? 0);
    const isOver = (open?: Operation) => open !== undefined && endOf(open) < now && open.invoked < position;
    while (isOver(unknown[next])) yield { type: "info", operation: unknown[next++]! };
    yield { type, operation };
  }
  for (const operation of unknown.slice(next)) yield { type: "info", operation };
}
