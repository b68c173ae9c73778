/** The focus of a proof: the violated key or element, its last right answer, and the operations on it since then. */
import { asked } from "../../checks/describe.ts";
import { nameOf } from "../../checks/reading/edn.ts";
import { isReading } from "../../checks/functions.ts";
import { suspectsOf } from "../../checks/suspects.ts";
import { isWrite, keysReadBy } from "../../checks/evidence/touches.ts";
import type { CounterExample, History, Operation } from "../../checks/types.ts";
import { isList, isMap, isSame, type Value } from "../../checks/value.ts";
import { isEverything, type Topic } from "./source.ts";
import { describeTopic } from "./words.ts";

export interface Focus {
  readonly topic: Topic;
  /** The operations that the checker names, unless the last right answer stands for them. */
  readonly cited: History;
  /** Those of them that it blames, by id, each with its reason if it gives one. */
  readonly wrong: ReadonlyMap<number, string | null>;
  /** Absent where no answer is known to be right. */
  readonly lastRight: Operation | undefined;
  /** The last acknowledged write before the span, if the span has none that is beyond suspicion. */
  readonly priorWrite?: Operation | undefined;
  /** The operation at whose call the span begins. */
  readonly first: Operation | undefined;
  /** The cited operations, all on the topic in the span, the prior write, and earlier ones of unknown outcome. In the order of calls. */
  readonly operations: History;
}

/** Maximum number of writes of unknown outcome from before the span. The latest are kept. */
const unknownMax = 5;

/** A transaction, a send and a poll have their keys in their steps. */
export function keysOf({ f, key, input, output }: Operation): string[] {
  if (key !== null) return [key];
  const parts = [input, output];
  if (f === "assign") return isList(input) ? input.map(nameOf) : [];
  if (f.endsWith("_offsets")) return parts.filter(isMap).flatMap((offsets) => Object.keys(offsets));
  if (!["txn", "send", "poll"].includes(f)) return [];
  // This runs for each operation of the history, and `flatMap` is several times slower.
  const keys: string[] = [];
  for (const steps of parts.filter(isList)) {
    for (const step of steps) {
      const name = isList(step) ? step[1] : undefined;
      if (isMap(name)) keys.push(...Object.keys(name));
      else if (name !== undefined) keys.push(nameOf(name));
    }
  }
  return keys;
}

export const contains = (whole: Value, part: Value): boolean =>
  typeof whole !== "object" || whole === null
    ? whole === part
    : (typeof part === "object" && isSame(whole, part)) ||
      ((isList(whole) || isMap(whole)) && Object.values(whole).some((item) => contains(item, part)));

/** Tells a register from a collection. All operations on a register matter, whichever values they have. */
function showsOneValue({ f, access, output }: Operation): boolean {
  if (access === undefined && ["write", "put", "cas"].includes(f)) return true;
  return (access === "read" || isReading(f)) && typeof output === "string";
}

function findTopic({ anomaly, blame }: CounterExample, cited: History, guilty: Operation): Topic {
  const element = anomaly?.value ?? blame?.value;
  const isOfSet = isList(guilty.output) && guilty.f === "read" && !isList(element ?? null);
  if (element != null && (isOfSet || guilty.f === "generate")) return { keys: [], elements: [element] };
  const named = [anomaly, ...(anomaly?.cycle ?? [])].flatMap((each) => each?.key ?? []);
  const keys = [...new Set(named.length > 0 ? named : cited.flatMap(keysOf))];
  if (keys.length > 0 || cited.some(showsOneValue)) return { keys, elements: [] };
  // Without keys, a text that was written is the name of an element. A number may be an amount.
  const texts = cited.filter(isWrite).flatMap(({ input }) => (typeof input === "string" ? input : []));
  return { keys, elements: [...new Set(texts)] };
}

const touches = (operation: Operation, topic: Topic): boolean =>
  isEverything(topic) ||
  keysOf(operation).some((key) => topic.keys.includes(key)) ||
  topic.elements.some((element) => contains([operation.input, operation.output], element));

const isAnswer = (operation: Operation): boolean =>
  operation.outcome === "ok" && keysReadBy(operation).length > 0;

/** Whether a read of a counter has all additions that had returned, and none that had not begun. */
function isUpToDate(read: Operation, additions: History): boolean {
  let least = 0;
  let most = 0;
  for (const { input, invoked, returned, outcome } of additions) {
    if (outcome === "fail" || invoked > read.returned) continue;
    const amount = Number(input ?? 1);
    least += returned < read.invoked ? amount : Math.min(0, amount);
    most += returned < read.invoked ? amount : Math.max(0, amount);
  }
  return typeof read.output === "number" && least <= read.output && read.output <= most;
}

const isReadBefore = (read: Operation, later: Operation): boolean =>
  isAnswer(read) && !isWrite(read) && read.returned < later.invoked;

/** For a set or a counter, whose checker gives no order. Their nodes may lag behind, so it is a read at the guilty node. */
function findLastRight(
  { anomaly }: CounterExample,
  { elements }: Topic,
  related: History,
  guilty: Operation,
): Operation | undefined {
  const own = related.filter((each) => each.node === guilty.node && isReadBefore(each, guilty));
  if (anomaly?.kind === "lost" && elements.length > 0) return own.at(-1);
  if (anomaly?.kind !== "miscounted") return undefined;
  const additions = related.filter(isWrite);
  return own.findLast((read) => isUpToDate(read, additions));
}

/**
 * Goes back to the last right answer, or else to the answer before the cited ones, and to the writes under way then.
 * Without such an answer, a read may depend on any earlier write, but writes that contradict each other need none.
 */
function findFirst(related: History, cited: History, lastRight: Operation | undefined): Operation {
  const earliest = cited[0]!;
  const start =
    lastRight ??
    related.findLast((each) => isAnswer(each) && each.returned < earliest.invoked && !each.isFinal) ??
    (cited.length > 1 && cited.every(isWrite) ? earliest : related[0]!);
  const isUnderWay = (each: Operation) =>
    isWrite(each) && each.outcome !== "unknown" && each.returned > start.invoked;
  return related.find((each) => each === start || isUnderWay(each))!;
}

/** Two reads can contradict each other under a user's model, and then the checker cites no write of the lost value. */
function findPriorWrite(innocent: History, first: Operation): Operation | undefined {
  const last = innocent.findLast((each) => each.outcome === "ok" && isWrite(each));
  return last !== undefined && last.invoked < first.invoked ? last : undefined;
}

/** Maximum number of the operations of an order that a row names. */
const orderedMax = 4;

/** What a user's model expects depends on the order, where operations overlap, and on the other suspects. So the reason names its order. */
function reasonOf({ operations, order, blame }: CounterExample, hasRivals: boolean): string {
  const { reason } = blame!;
  if (order === undefined || order.steps.length === 0 || reason !== order.blocked[0]!.reason) return reason;
  const all = [...operations, ...(order.others ?? [])].sort((a, b) => a.invoked - b.invoked);
  const overlap = all.some((each, index) => index > 0 && all[index - 1]!.returned > each.invoked);
  if (!(overlap || hasRivals) || all[0]!.access === undefined) return reason;
  const calls = order.steps.map(({ operation }) => {
    const each = all.find(({ id }) => id === operation)!;
    return `${asked(each)} by ${each.process}`;
  });
  const last = [...(calls.length > orderedMax ? ["…"] : []), ...calls.slice(-orderedMax)];
  return `after the order “${last.join(", ")}”, it ${reason}; every other order fails too`;
}

/** Needs no events, so it serves a history file too. A checker may renumber operations, so they are found by their calls. */
export function focusOn(example: CounterExample, history: History): Focus {
  const { operations: proof, failures = [], order, anomaly, blame } = example;
  const named = [...proof, ...failures, ...(order?.others ?? [])];
  const calls = new Set(named.map(({ invoked }) => invoked));
  const called = history.filter(({ invoked }) => calls.has(invoked));
  const byCall = new Map(called.map((operation) => [operation.invoked, operation]));
  const originals = (some: History) => some.flatMap(({ invoked }) => byCall.get(invoked) ?? []);
  const ids = new Set(originals(named).map(({ id }) => id));
  const cited = history.filter(({ id }) => ids.has(id));
  const ordered =
    order && originals(named.filter(({ id }) => order.steps.some((step) => step.operation === id)));
  const [blamed] = originals(proof.filter(({ id }) => id === blame?.operation));
  const suspects = originals(proof.length === 1 && blame === undefined ? proof : suspectsOf(example));
  // Of several suspects, none is known to have the wrong answer. A user's rule still says what it expects of the last.
  const hasRivals = suspects.length > 1;
  const hasReason = !hasRivals || blamed?.access !== undefined;
  const wrong = new Map(
    suspects.map((each) => [each.id, each === blamed && hasReason ? reasonOf(example, hasRivals) : null]),
  );
  const guilty = blamed ?? cited.at(-1);
  if (guilty === undefined) {
    const topic = { keys: [], elements: [] };
    return { topic, cited, wrong, lastRight: undefined, first: undefined, operations: [] };
  }
  const topic = findTopic(example, cited, guilty);
  const end = Math.max(...cited.map(({ invoked, returned }) => (returned === Infinity ? invoked : returned)));
  const related = history.filter((each) => ids.has(each.id) || (each.invoked < end && touches(each, topic)));
  const innocent = related.filter(({ id }) => !wrong.has(id));
  // The search under a user's model stops at the first answer that no order explains, so all before it are right.
  const isSearched = guilty.access !== undefined && (order ?? example.leftOut) !== undefined;
  const right = isSearched ? innocent : ordered?.filter((each) => innocent.includes(each));
  const firstSuspect = suspects.find(({ outcome }) => outcome === "ok") ?? guilty;
  const lastRight = right
    ? right.findLast((each) => isReadBefore(each, firstSuspect))
    : findLastRight(example, topic, innocent, guilty);
  const wasNeverRight = anomaly?.kind === "miscounted" && lastRight === undefined;
  const first = wasNeverRight ? related[0]! : findFirst(related, cited, lastRight);
  const unknown = related
    .filter((each) => each.invoked < first.invoked && each.outcome === "unknown" && isWrite(each))
    .slice(-unknownMax);
  // Such a proof cites every write since the start, and the last right answer stands for all but the last before it.
  const lastWrite = cited.findLast(
    (each) => each.outcome === "ok" && isWrite(each) && each.invoked < first.invoked,
  );
  const needed = cited.filter(
    ({ id, invoked }) => !isSearched || wrong.has(id) || invoked >= (lastWrite ?? first).invoked,
  );
  const priorWrite = guilty.access === undefined ? undefined : findPriorWrite(innocent, first);
  const kept = new Set([...needed, ...unknown, priorWrite]);
  const operations = related.filter((each) => each.invoked >= first.invoked || kept.has(each));
  return { topic, cited: needed, wrong, lastRight, priorWrite, first, operations };
}

export function describeFocus({ topic, lastRight }: Focus): string {
  const steps = isEverything(topic) ? "the steps" : `the steps that name ${describeTopic(topic)}`;
  return `These are ${steps} ${lastRight === undefined ? "during the violation" : "since the last correct result"}`;
}
