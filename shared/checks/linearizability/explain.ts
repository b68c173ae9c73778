/**
 * Explains in sentences why no order exists: which operations are ordered by their times, and where each possible order
 * fails. The explanation is meant for a small counter-example. For a large one it leaves out these details.
 */
import { prepositionOf } from "../../trace/clients/operation-words.ts";
import { asSentence, plural } from "../../text/phrases.ts";
import { asked, keyName, processName } from "../describe.ts";
import { type CompiledObject, lost, type Model, placeOf, shortened, workOn } from "../models/model.ts";
import { asRecorded } from "../answers/errors.ts";
import type { Blame, Operation, Order } from "../types.ts";
import { listed } from "../../text/listed.ts";
import { canonical } from "../value.ts";
import type { DeadEnd } from "./call.ts";
import type { Problem } from "./decide.ts";
import { misfitIn } from "./hindrance.ts";
import { precedes } from "./setting.ts";

export const describedMax = 8;
const endsMax = 4;
/** The explanation is made even when the time is up, so its work has a limit of its own. */
const workMax = 50_000;

/** The name of the object in a sentence: its key, or the kind of object. */
export const objectName = (key: string | null, model: Model["name"]) =>
  key === null ? `the ${model.split("-")[0]}` : keyName(key);

/** The request of these says nothing. Some histories repeat the answer in it. */
const reads = ["read", "get", "dequeue"];

/** "write of 2 to x by process 1". */
export function nameOf(operation: Operation): string {
  const { f, key, process, input: request } = asRecorded(operation);
  if (operation.access !== undefined) return `${asked(operation)} by ${processName(process)}`;
  const input = request === null || reads.includes(f) ? "" : ` of ${shortened(canonical(request))}`;
  const link = f === "cas" ? "on" : input === "" ? "of" : prepositionOf(f);
  return `${f}${input}${key === null ? "" : ` ${link} ${keyName(key)}`} by ${processName(process)}`;
}

/** Names that distinguish the operations from each other. */
function namesOf(operations: readonly Operation[]): readonly string[] {
  const names = operations.map(nameOf);
  return names.map((name, index) => {
    const isAlone = names.every((other, at) => at === index || other !== name);
    return isAlone ? `the ${name}` : `the ${name} (${placeOf(operations[index]!)})`;
  });
}

/** Sentences for the pairs that are ordered by their times, without pairs that follow from two others. */
function orderSentences(operations: readonly Operation[], names: readonly string[]): string[] {
  const sentences: string[] = [];
  operations.forEach((a, index) => {
    operations.forEach((b, other) => {
      if (!precedes(a, b) || operations.some((c) => precedes(a, c) && precedes(c, b))) return;
      sentences.push(asSentence(`${names[index]} had returned before ${names[other]} began`));
    });
  });
  operations.forEach((operation, index) => {
    if (operation.outcome === "ok") return;
    sentences.push(
      asSentence(`${names[index]} got no answer: it may take effect at any time after it began, or never`),
    );
  });
  return sentences;
}

/**
 * The end of an order that cannot be continued: the operations taken so far, the state after them, and the operations
 * that could come next if their answers fitted.
 */
interface End {
  readonly taken: readonly number[];
  readonly state: string;
  readonly stuck: readonly number[];
}

/** The longest first. Null when there are too many orders, or when one of them explains every answer. */
function endsOf(operations: readonly Operation[], { actions }: CompiledObject, start: string): End[] | null {
  const ends: End[] = [];
  let work = 0;
  const walk = (taken: readonly number[], state: string): boolean => {
    work += operations.length + workOn(state);
    const left = operations.flatMap((_, index) => (taken.includes(index) ? [] : [index]));
    if (work > workMax || left.every((index) => operations[index]!.outcome !== "ok")) return false;
    const possible = left.filter((b) => !left.some((a) => precedes(operations[a]!, operations[b]!)));
    const next = possible.flatMap((index) => {
      const after = actions[index]?.apply(state) ?? null;
      return after === null ? [] : [{ index, after }];
    });
    const stuck = possible.filter((index) => operations[index]!.outcome === "ok");
    if (next.length === 0) ends.push({ taken, state, stuck });
    return next.every(({ index, after }) => walk([...taken, index], after));
  };
  return walk([], start) ? ends.sort((a, b) => b.taken.length - a.taken.length) : null;
}

/**
 * The state to begin with, and where the orders end from there. Operations before the example may have changed the
 * initial state. An explanation that fails only for lack of them would mislead, so the state that gets furthest is used.
 */
function bestStart(
  operations: readonly Operation[],
  compiled: CompiledObject,
  hasOthers: boolean,
): { readonly start: string; readonly ends: readonly End[] } {
  const needed = hasOthers ? compiled.actions.flatMap((action) => action?.needs ?? []) : [];
  const tried = [...new Set([compiled.initial, ...needed])].map((start) => ({
    start,
    ends: endsOf(operations, compiled, start) ?? [],
  }));
  const reach = ({ ends }: (typeof tried)[number]) => ends[0]?.taken.length ?? -1;
  return tried.reduce((best, each) => (reach(each) > reach(best) ? each : best));
}

/** The operations of a proof, with those that its order needs. */
export interface Explained {
  readonly operations: readonly Operation[];
  /** The same, as the model sees them in the part of the object that has no order. */
  readonly seen: readonly Operation[];
  /** False when operations that are left out have a part in the states. */
  readonly isWhole: boolean;
  readonly order: Order | null;
  /** Stands in place of the orders, where these would end for lack of the operations that are left out. */
  readonly blame: Blame | null;
}

function stepByStep(
  model: Model,
  { operations, seen, isWhole, order, blame }: Explained,
  hasOthers: boolean,
  object: string,
): string[] {
  const names = namesOf(operations);
  if (blame !== null) {
    const name = names[operations.findIndex(({ id }) => id === blame.operation)]!;
    return [...orderSentences(operations, names), asSentence(`${name} ${blame.reason}`)];
  }
  const compiled = model.compile(seen, () => {}, true);
  const { start, ends } = bestStart(seen, compiled, hasOthers && order?.start === undefined);
  const endSentence = ({ taken, state, stuck }: End) => {
    const when =
      taken.length === 0 ? "at the start" : `after ${taken.map((index) => names[index]!).join(", then ")},`;
    const misfits = stuck.map(
      (index) => `${names[index]!} ${misfitIn(seen[index]!, compiled.actions[index], state)}`,
    );
    return asSentence(
      `${isWhole ? "" : "of these operations alone, "}${when} ${object} ${compiled.show(state)}, but ${listed(misfits)}`,
    );
  };
  return [
    ...orderSentences(operations, names),
    ...(start === compiled.initial
      ? []
      : [`Suppose that ${object} ${compiled.show(start)} before these operations.`]),
    ...ends.slice(0, endsMax).map(endSentence),
    ...(ends.length > endsMax ? [`${ends.length - endsMax} more orders end in the same way.`] : []),
    ...(ends.length === 0 ? [noOrderOf(operations)] : []),
  ];
}

const noOrderOf = ({ length }: readonly Operation[]) =>
  `None of the orders of these ${length} operations that their times allow explains every answer.`;

function endOfLongest({ operations, order, blame }: Explained): string[] {
  const guilty = order?.blocked[0] ?? blame;
  if (guilty === null) return [];
  const name = namesOf(operations)[operations.findIndex(({ id }) => id === guilty.operation)]!;
  const when =
    order === null
      ? ""
      : `after the longest order that works, which has ${plural(order.steps.length, "step")}, `;
  return [asSentence(`${when}${name} ${guilty.reason}`)];
}

/** The explanation in short sentences. `others` is the number of other operations on this object. */
export function explain(model: Model, example: Explained, others: number, object: string): readonly string[] {
  const { operations } = example;
  const why =
    operations.length <= describedMax
      ? stepByStep(model, example, others > 0, object)
      : [noOrderOf(operations), ...endOfLongest(example)];
  if (others === 0) return why;
  return [
    ...why,
    others === 1
      ? `The one other operation on ${object} does not help, whether or not it took effect.`
      : `The ${others} other operations on ${object} do not help, whichever of them took effect.`,
  ];
}

/** Where the search got stuck. This needs no further search, so it serves when there is no small example. */
export function explainDeadEnd(
  { calls, compiled }: Problem,
  { last, state, stuck }: DeadEnd,
  object: string,
): readonly string[] {
  const operations = [...last, stuck].map((index) => calls[index]!.operation);
  const names = namesOf(operations);
  const holds = state === lost ? "holds a value that no answer shows" : compiled.show(state);
  const misfit = `${names.at(-1)!} ${misfitIn(operations.at(-1)!, calls[stuck]!.action, state)}`;
  if (last.length === 0)
    return [`At the start ${object} ${holds}, but ${misfit}.`, "No other order explains that answer."];
  return [
    `No order of the operations on ${object} gets past the return of ${names.at(-1)!}.`,
    `One of the orders that get furthest ends with ${names.slice(0, -1).join(", then ")}.`,
    `After that, ${object} ${holds}, but ${misfit}.`,
  ];
}
