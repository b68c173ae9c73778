/**
 * Tells of an invalid history, for any workload. What is wrong comes from the checker's anomaly. The events add which
 * node gave which answer when, and the kind of node adds why one operation did not see another.
 */
import { stepsOf } from "../../checks/transactions/steps.ts";
import type { Anomaly, Dependency, Operation, Verdict } from "../../checks/types.ts";
import { canonical, type Value } from "../../checks/value.ts";
import { listed } from "../../text/listed.ts";
import { capitalised } from "../../text/phrases.ts";
import { claimsOf, deed } from "./clauses.ts";
import type { Evidence, Traced } from "./evidence.ts";
import { type Account, better, inOrder, type Mark, none, note, type Passage, show, told } from "./told.ts";
import { andMore, barOf, listIn, sentBy, shortened, shown, stepWords } from "./words.ts";

/** A key and the value that was written to it. */
export interface Entry {
  readonly key: string;
  readonly value: Value;
}

/** What the kind of node can see. */
export interface Insight {
  /** Why `read` did not see `write`. */
  readonly why: (write: Traced, read: Traced, entry: Entry | null) => readonly Passage[];
  /** What has undone a write, whoever missed it. Empty when nothing shows that. */
  readonly undone?: (write: Traced, entry: Entry) => Passage;
}

const toldMax = 5;

/** What an operation has written last to a key, or to any key. */
function entryOf(operation: Operation, key: string | null): Entry | null {
  const { f, input } = operation;
  if (f === "send") return { key: sentBy(operation).key, value: sentBy(operation).message };
  if (f === "txn")
    return stepsOf(operation).findLast((step) => step.kind !== "r" && step.key === (key ?? step.key)) ?? null;
  if ((f !== "write" && f !== "cas") || operation.key === null) return null;
  return { key: operation.key, value: f === "cas" ? (listIn(input)[1] ?? null) : input };
}

/**
 * The headline, unless the checker's own sentence says it better, and the note at the wrong answer. `node`: that of the
 * operation which shows the anomaly.
 */
function wordsFor(
  { kind, key, value, expected, offset }: Anomaly,
  node: string,
  isLog: boolean,
): [headline: string | null, note: string] {
  const place = offset === undefined || kind === "doubled" ? "" : ` at offset ${offset}`;
  const [own, other] = [shown(value), shown(expected)];
  const it = `${isLog ? "message" : "value"} ${own}${key === null ? "" : ` of key ${key}`}${place}`;
  switch (kind) {
    case "lost":
      return [`${capitalised(it)} was acknowledged and is lost`, `misses ${own}`];
    case "stale":
      return [`${node} gave a stale answer: it missed ${it}`, `stale: misses ${own}`];
    case "skipped":
      return [`A poll of ${node} skipped ${it}`, `misses ${own}`];
    case "doubled":
      return [`${node} showed ${it} ${isLog ? "at a second offset" : "twice"}`, `${own} again`];
    case "aborted":
      return [`${node} showed ${it}, although its write had failed`, `sees ${own} of a failed write`];
    case "intermediate":
      return [
        `${node} showed ${it} from the middle of another transaction`,
        `sees ${own} of an unfinished transaction`,
      ];
    case "internal": {
      const headline = `A transaction on ${node} read ${own} from key ${key}, but after its own steps it had to read ${other}`;
      return [expected === undefined ? null : headline, "contradicts its own steps"];
    }
    case "conflict":
      return isLog
        ? [`Offset ${offset} of key ${key} has two messages, ${other} and ${own}`, "same offset"]
        : [
            `Two reads of key ${key} have ${other} and ${own} at the same place of the list`,
            `has ${own} where the other read has ${other}`,
          ];
    default:
      return [null, kind === "reordered" ? "out of order" : "an impossible answer"];
  }
}

/** The operation that wrote a value. Values are unique for each key, except in a register. */
function writerOf(evidence: Evidence, key: string | null, value: Value | undefined): Traced | null {
  const isIt = (entry: Entry | null) =>
    entry?.key === key && canonical(entry.value) === canonical(value ?? null);
  return evidence.trace(
    evidence.run.history.find((operation) =>
      operation.f === "txn"
        ? stepsOf(operation).some((step) => step.kind !== "r" && isIt(step))
        : isIt(entryOf(operation, key)),
    ),
  );
}

/**
 * Labels that have only the step of each transaction that matters: an acknowledged append, and whether the reads of
 * others have its value.
 */
function appendMarks(writer: Traced, { key, value }: Entry, readers: readonly Traced[]): Mark[] {
  const stepIn = ({ operation }: Traced, kind: string) =>
    operation.f === "txn" && operation.outcome === "ok"
      ? stepsOf(operation).findLast((step) => step.kind === kind && step.key === key)
      : undefined;
  if (stepIn(writer, "append") === undefined) return [];
  const reads = readers.flatMap((each) => {
    const read = each.operation.id === writer.operation.id ? undefined : stepIn(each, "r");
    const has = listIn(read?.value).some((item) => canonical(item) === canonical(value));
    return read
      ? show(each.reply, has ? "context" : "wrong", `read: ${has ? "has" : "no"} ${shown(value)}`)
      : [];
  });
  return [show(writer.reply, "write", `append ${shown(value)}: ok`), ...reads].map(better);
}

/** A register's old value stays on the lane of the node that acknowledged it and later answered with it. */
const oldValueMarks = ({ operation, reply }: Traced, others: readonly Traced[]): Mark[] =>
  others
    .filter(
      (each) =>
        operation.f === "read" &&
        each.reply.node === reply.node &&
        each.reply.life === reply.life &&
        each.operation.outcome === "ok" &&
        canonical(entryOf(each.operation, operation.key)?.value ?? []) === canonical(operation.output),
    )
    .map((old) => better(show(old.reply, "context", barOf(old.operation), shown(operation.output))));

interface Case extends Insight {
  readonly evidence: Evidence;
  readonly verdict: Verdict;
  /** Those of the counter-example. */
  readonly operations: readonly Traced[];
}

/** Two values at one place: the later of their writers has not seen the other. */
function tellConflict(given: Case, { key, value, expected }: Anomaly, others: readonly Traced[]): Passage[] {
  const { evidence, why, undone } = given;
  const writes = [value, expected]
    .flatMap((each) => {
      const writer = writerOf(evidence, key, each);
      return writer === null ? [] : [{ writer, entry: { key: key!, value: each ?? null } }];
    })
    .sort((a, b) => a.writer.request.at - b.writer.request.at);
  const [first, second] = writes;
  if (first === undefined || second === undefined) return [];
  const deeds = writes
    .filter(({ writer }) => !others.some(({ operation }) => operation.id === writer.operation.id))
    .map(({ writer, entry }) => [
      deed(evidence, writer, "write", key).with(...appendMarks(writer, entry, [])),
    ]);
  for (const { writer, entry } of writes) {
    const [opening, ...rest] = (writer.operation.f === "txn" && undone?.(writer, entry)) || [];
    if (opening) return [...deeds, [told`${opening}`.with(...appendMarks(writer, entry, others)), ...rest]];
  }
  return [...deeds, ...why(first.writer, second.writer, first.entry)];
}

/** An anomaly of one value. Null when the recording lacks the operation that shows it. */
function explainValue(given: Case, anomaly: Anomaly): Account | null {
  const { evidence, verdict, operations, why } = given;
  const { kind, key, value, name, count = 1 } = anomaly;
  const [wrote, saw] = [anomaly.wrote, anomaly.saw].map((id) =>
    operations.find(({ operation }) => operation.id === id),
  );
  if (saw === undefined || kind === "unordered") return null;
  const isLog = saw.operation.f === "send" || saw.operation.f === "poll";
  // What came after a stale answer does not matter for it.
  const others = operations.filter(({ reply }) => kind !== "stale" || reply.at < saw.reply.at);
  const some = [...new Set([saw, ...(wrote ? [wrote] : []), ...others])].slice(0, toldMax);
  const passages: Passage[] = some
    .toSorted((a, b) => a.reply.at - b.reply.at)
    .map((each) => [
      deed(evidence, each, each === saw ? "wrong" : each === wrote ? "write" : "context", key),
    ]);
  const [own, remark] = wordsFor(anomaly, saw.node, isLog);
  const marks = [note(saw.reply, remark), ...(kind === "stale" ? oldValueMarks(saw, some) : [])];
  if (kind === "conflict") passages.push(...tellConflict(given, anomaly, some));
  if (wrote !== undefined && key !== null && ["lost", "stale", "skipped"].includes(kind)) {
    const entry = { key, value: value ?? null };
    if (kind === "stale")
      passages.push([
        told`That request began after ${wrote.node} had answered.`.with(inOrder(wrote.reply, saw.request)),
      ]);
    marks.push(...appendMarks(wrote, entry, [saw]));
    passages.push(...why(wrote, saw, entry));
  }
  const noun = isLog ? "message" : "value";
  passages.push(andMore(count - 1, `${noun} is ${kind}`, `${noun}s are ${kind}`));
  // Only the checker knows whether a lost element of a set was merely read, or has become a text.
  const isUnclear = kind === "lost" && (key === null || wrote?.operation.outcome !== "ok");
  const headline =
    own === null || isUnclear ? headlineOf(verdict) : `${own}${name === undefined ? "" : ` (${name})`}`;
  return {
    headline: told`${headline}`.with(...claimsOf(saw), ...marks),
    passages,
    value: value === undefined ? null : shown(value),
    nodes: [saw.node],
  };
}

const headlineOf = ({ summary }: Verdict): string => summary.replace(/\.$/, "");

function explainEcho({ evidence }: Case, echo: Traced, { value, expected, count = 1 }: Anomaly): Account {
  const { node, reply } = echo;
  const advice =
    value === JSON.stringify(expected)
      ? "That is the text turned into JSON twice: put it into the reply as it is."
      : 'Return the field "echo" of the request unchanged.';
  return {
    headline: told`${node} answered an echo with another text`.with(...claimsOf(echo)),
    passages: [
      [deed(evidence, echo, "wrong").with(note(reply, `must be ${shown(expected)}`)), advice],
      andMore(count - 1, "echo was wrong", "echoes were wrong"),
    ],
    value: shown(expected),
    nodes: [node],
  };
}

function explainDoubledId({ evidence, why }: Case, pair: readonly Traced[]): Account {
  const [a, b] = pair.toSorted((one, other) => one.reply.at - other.reply.at) as [Traced, Traced];
  const id = shown(a.operation.output);
  const isSilent =
    evidence.isWhole(-Infinity, Infinity) && !evidence.events.some(({ type }) => type === "send");
  const who =
    a.node === b.node
      ? `${a.node} gave the id ${id} twice`
      : `${a.node} and ${b.node} both gave the id ${id}`;
  return {
    headline: told`${who}`.with(...pair.flatMap(claimsOf), note(b.reply, "same id")),
    passages: [
      [deed(evidence, a, "write")],
      [deed(evidence, b, "wrong")],
      ...why(a, b, null),
      a.node === b.node || !isSilent
        ? []
        : [
            told`The nodes sent no messages.`.with(none({ type: "send" })),
            "So an id needs a part that no other node uses, such as the node's name.",
          ],
    ],
    value: id,
    nodes: [a.node, b.node],
  };
}

function anyUndone({ undone }: Case, writes: readonly Traced[]): Passage {
  const passages = writes.map((write) => {
    const entry = entryOf(write.operation, null);
    return (entry && undone?.(write, entry)) ?? [];
  });
  return passages.find(({ length }) => length > 0) ?? [];
}

function reasonOf({ why, key, value }: Dependency, from: string, to: string): string {
  const what = `${shown(value)} to key ${key}`;
  if (why === "read") return `${to} saw that ${from} wrote ${what}`;
  if (why === "missed") return `${from} did not see that ${to} wrote ${what}`;
  if (why === "overwrote") return `${to} wrote ${what} after ${from}'s write`;
  return `${from} had ended before ${why === "session" ? "the same client began " : ""}${to}${why === "session" ? "" : " began"}`;
}

function explainCycle(given: Case, { cycle = [], name }: Anomaly): Account | null {
  const { evidence, operations, why } = given;
  const members = operations
    .filter(({ operation }) => cycle.some(({ from }) => from === operation.id))
    .sort((a, b) => a.request.at - b.request.at);
  const memberOf = (id: number) => members.find(({ operation }) => operation.id === id)!;
  const nameOf = (id: number) => `T${members.indexOf(memberOf(id)) + 1}`;
  if (cycle.length === 0 || members.length < cycle.length) return null;
  const keys = cycle.flatMap(({ key }) => key ?? []);
  const deeds = members.map((member) => {
    const { operation, node, reply } = member;
    const label = shortened(`${nameOf(operation.id)}: ${barOf(operation, ...keys)}`);
    return told`${nameOf(operation.id)}, on ${node} at ${evidence.time(reply)}, ${stepWords(operation, keys)}.`.with(
      ...claimsOf(member),
      show(reply, member === members.at(-1) ? "wrong" : "write", label),
    );
  });
  const edges = cycle.map((edge) => {
    const [from, to] = [nameOf(edge.from), nameOf(edge.to)];
    return told`${from} must come before ${to}, because ${reasonOf(edge, from, to)}.`.with(
      (edge.why === "time" || edge.why === "session") &&
        inOrder(memberOf(edge.from).reply, memberOf(edge.to).request),
    );
  });
  const notes = cycle.flatMap(({ from, to, why: kind, value }) => {
    if (kind === "read") return note(memberOf(to).reply, `sees the ${shown(value)} of ${nameOf(from)}`);
    return kind === "missed" ? note(memberOf(from).reply, `misses the ${shown(value)} of ${nameOf(to)}`) : [];
  });
  // The longer a write had been there, the more it says that it was missed.
  const [missed] = cycle
    .filter((edge) => edge.why === "missed")
    .map(({ from, to, key, value = null }) => ({
      read: memberOf(from),
      write: memberOf(to),
      key: key!,
      value,
    }))
    .filter(({ read, write }) => write.request.at < read.reply.at)
    .sort((a, b) => b.read.request.at - b.write.reply.at - (a.read.request.at - a.write.reply.at));
  const all = listed(members.map(({ operation }) => nameOf(operation.id)));
  const headline = `No order of the transactions ${all} explains their answers${name === undefined ? "" : ` (${name})`}`;
  return {
    headline: told`${headline}`.with(...notes),
    passages: [
      [...deeds, ...edges],
      ...(missed ? why(missed.write, missed.read, missed) : [anyUndone(given, members)]),
    ],
    value: null,
    nodes: members.map(({ node }) => node),
  };
}

/** False for an operation that only reads, or that was refused. */
function mayHaveWritten({ operation }: Traced): boolean {
  const { f, outcome, output } = operation;
  if (f === "read" || f === "poll" || outcome === "fail" || output === false) return false;
  return f !== "txn" || entryOf(operation, null) !== null;
}

/** The operations of the counter-example, and why the guilty one may have missed a write before it. */
function explainDisorder({ evidence, verdict, operations, why }: Case): Account {
  const { anomaly, blame, why: steps = [] } = verdict.counterExample ?? {};
  const all = operations.toSorted((a, b) => a.reply.at - b.reply.at);
  const guilty = all.findLast(({ operation }) =>
    blame ? operation.id === blame.operation : operation.outcome === "ok",
  );
  const some = all.filter((each, index) => each === guilty || index >= all.length - toldMax);
  const key = anomaly?.key ?? guilty?.operation.key ?? null;
  const write = some.filter(mayHaveWritten).findLast((each) => {
    const entry = entryOf(each.operation, key);
    if (entry === null || guilty === undefined || each === guilty) return false;
    return each.request.at < guilty.reply.at && canonical(entry.value) !== canonical(guilty.operation.output);
  });
  // The few operations of a register speak for themselves.
  const isOfRegister =
    /^(?:lin-kv|register)/.test(verdict.checker) && anomaly !== undefined && guilty !== undefined;
  const headline = isOfRegister
    ? `No order of the operations on key ${key} explains their answers`
    : headlineOf(verdict);
  return {
    headline: told`${headline}`.with(some.length > 1 && note(guilty?.reply, "fits no order")),
    passages: [
      ...some.map((each) => [
        deed(evidence, each, each === guilty ? "wrong" : mayHaveWritten(each) ? "write" : "context", key),
      ]),
      ...(guilty && write ? why(write, guilty, entryOf(write.operation, key)) : []),
      isOfRegister ? [] : steps,
    ],
    value: null,
    nodes: guilty === undefined ? [] : [guilty.node],
  };
}

/** Explains any invalid verdict. */
export function explainAnomaly(evidence: Evidence, verdict: Verdict, insight: Insight): Account {
  const { anomaly, operations = [] } = verdict.counterExample ?? {};
  const given = { ...insight, evidence, verdict, operations: evidence.traceAll(operations) };
  if (anomaly === undefined) return explainDisorder(given);
  const [wrote, saw] = [anomaly.wrote, anomaly.saw].map((id) =>
    evidence.trace(evidence.run.history[id ?? -1]),
  );
  if (saw?.operation.f === "echo") return explainEcho(given, saw, anomaly);
  if (saw?.operation.f === "generate" && wrote) return explainDoubledId(given, [wrote, saw]);
  return (anomaly.kind === "cycle" ? explainCycle : explainValue)(given, anomaly) ?? explainDisorder(given);
}
