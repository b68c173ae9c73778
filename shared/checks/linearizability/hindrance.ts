/** Words for why an answer does not fit. Each is a clause without its subject, as the `reason` of a blame is. */
import { blamed } from "../describe.ts";
import { isReading, isUpdating } from "../functions.ts";
import { type Action, type CompiledObject, type Model, shortened } from "../models/model.ts";
import type { Blame, Operation } from "../types.ts";
import { canonical, inShort, isList, isSame, type Value } from "../value.ts";
import { precedes, type Setting } from "./setting.ts";

/** What the operation did that does not fit. */
export function misfitOf({ f, input, output, access }: Operation): string {
  if (access !== undefined) return `answered ${shortened(canonical(output))}`;
  if (f === "cas" && output === false) return "found another value";
  if (f === "cas" || f === "acquire" || f === "release") return "could not have succeeded";
  if (f === "contains") return `${output === true ? "found" : "did not find"} ${inShort(input)}`;
  return output === null ? "found nothing" : `answered ${shortened(canonical(output))}`;
}

/** As {@link misfitOf}, with the answer that a user's model gives in this state. */
export function misfitIn(operation: Operation, action: Action | null | undefined, state: string): string {
  const right = action?.expected?.(state);
  return misfitOf(operation) + (right === undefined ? "" : ` where the model expects ${shortened(right)}`);
}

/** Why the operation cannot take effect in this state. */
export function hindranceOf(
  operation: Operation,
  { needs, isRead, expected: answerIn }: Action,
  state: string,
  { show }: CompiledObject,
  object: string,
): string {
  const { f, outcome, input, output } = operation;
  const now = `${object} ${show(state)}`;
  if (outcome !== "ok") return `can have no effect while ${now}`;
  const right = answerIn?.(state);
  if (right !== undefined) return `${misfitOf(operation)}, but must answer ${shortened(right)} while ${now}`;
  if (f === "cas" && isList(input)) {
    const expected = `expected ${input[0] === null ? "nothing" : shortened(canonical(input[0]!))}`;
    return output === false
      ? `${expected} and was refused, although ${now}`
      : `${expected} and succeeded, but ${now}`;
  }
  if (f === "acquire" || f === "release") return `succeeded, but ${now}`;
  if (needs === undefined || isRead) return `${misfitOf(operation)}, but ${now}`;
  return `can answer ${inShort(output)} only if ${object} ${show(needs)}, but it ${show(state)}`;
}

const isAdding = ({ f }: Operation) => f === "append" || f === "add";

/**
 * Blames an answer without going through an order, which would have to have every change of the object so far. Nobody
 * would find the difference between two long answers by eye, either.
 */
export function plainBlame(setting: Setting): Blame | null {
  const { model, guilty } = setting;
  if (model.isOpaque) return null;
  if (guilty.f === "dequeue") return overtaking(setting);
  return model.isCumulative && model.name !== "counter" && isReading(guilty.f) ? shrinking(setting) : null;
}

/** The last put that had returned before a read of a string, if neither it nor a later one begins the answer. */
export function missedPut(
  model: Model,
  read: Operation,
  operations: readonly Operation[],
): Operation | undefined {
  if (model.name !== "kv-append" || !isReading(read.f)) return undefined;
  const puts = operations
    .filter(({ f, invoked }) => (f === "put" || f === "write") && invoked <= read.returned)
    .sort((a, b) => a.invoked - b.invoked);
  const last = puts.findLast((put) => precedes(put, read));
  const has = model.shownBy(read);
  const sources = puts.filter((put) => put.input === "" || has(put) !== null);
  return last && sources.every((source) => precedes(source, last)) ? last : undefined;
}

/** A read that lacks what a growing object had before, or has something else in its place. */
function shrinking({ model, guilty, shown, hidden }: Setting): Blame | null {
  const changes = [...shown, ...hidden].filter(({ f }) => isUpdating(f));
  const put = missedPut(model, guilty, changes);
  if (put !== undefined && shown.includes(put))
    return blamed(
      guilty,
      `does not begin with ${inShort(put.input)}, which was put before it began`,
      put,
      put.input,
    );
  const has = model.shownBy(guilty);
  // A string that was put in between would be the beginning of the answer.
  const mayExplain = (change: Operation) =>
    change.f === "remove" || change.input === "" || has(change) !== null;
  const removals = changes.filter((change) => !isAdding(change) && mayExplain(change));
  const growsFrom = (operation: Operation) => removals.every((removal) => precedes(removal, operation));
  const isLacking = (change: Operation) => isAdding(change) && change.input !== "" && has(change) === null;
  for (const other of shown.filter((each) => each !== guilty && each.outcome === "ok" && growsFrom(each))) {
    const had = model.shownBy(other);
    const lost =
      precedes(other, guilty) &&
      changes.find((each) => (each === other || had(each) !== null) && isLacking(each));
    if (lost) {
      const how = lost === other ? "was acknowledged before it began" : "an earlier read had";
      return blamed(guilty, `lacks ${inShort(lost.input)}, which ${how}`, other, lost.input);
    }
    const fork =
      model.name !== "set" && isReading(other.f) && growsFrom(guilty) && forkOf(guilty.output, other.output);
    if (fork)
      return blamed(
        guilty,
        `has ${inShort(fork[0])} where another read has ${inShort(fork[1])}`,
        other,
        fork[0],
      );
  }
  return null;
}

/** A dequeue that gets a value which is taken already, or that passes over one which is still there. */
function overtaking({ model, guilty, shown, hidden }: Setting): Blame | null {
  const others = [...shown, ...hidden].filter((each) => each !== guilty && each.invoked <= guilty.returned);
  const dequeues = others.filter(({ f }) => f === "dequeue");
  const { output } = guilty;
  const [source, again] = others.filter(({ f, input }) => f === "enqueue" && isSame(input, output));
  const isInitial = model.compile([], () => {}).queued!.includes(canonical(output));
  if (output !== null && (source === undefined || again !== undefined || isInitial)) return null;
  const taker = dequeues.find(
    (each) => output !== null && shown.includes(each) && isSame(each.output, output),
  );
  if (taker !== undefined)
    return blamed(
      guilty,
      `${misfitOf(guilty)}, which was enqueued once, and another dequeue got it too`,
      taker,
    );
  if (dequeues.some(({ outcome }) => outcome !== "ok")) return null;
  const waiting = shown.find(
    (each) =>
      each.f === "enqueue" &&
      precedes(each, source ?? guilty) &&
      !dequeues.some((other) => isSame(other.output, each.input)),
  );
  if (waiting === undefined) return null;
  return blamed(
    guilty,
    `${misfitOf(guilty)}, although ${inShort(waiting.input)} was enqueued earlier and nobody had taken it`,
    waiting,
  );
}

const forkLength = 12;

/** What two lists or strings have where they first differ. Null when one is the beginning of the other. */
function forkOf(one: Value, other: Value): readonly [Value, Value] | null {
  if (isList(one) && isList(other)) {
    const at = one.findIndex(
      (item, index) => index < other.length && canonical(item) !== canonical(other[index]!),
    );
    return at < 0 ? null : [one[at]!, other[at]!];
  }
  if (typeof one !== "string" || typeof other !== "string" || one.startsWith(other) || other.startsWith(one))
    return null;
  let at = 0;
  while (one[at] === other[at]) at++;
  return [one.slice(at, at + forkLength), other.slice(at, at + forkLength)];
}
