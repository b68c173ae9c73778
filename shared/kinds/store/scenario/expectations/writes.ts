/**
 * Finds, for every write of a run, the versions that it overwrote. For answered writes, clients know that. For the
 * others, the trace is used.
 *
 * A put without a context overwrites everything that its coordinator has stored. The client learns that from the
 * answer. Without an answer, an acknowledged write may rightly be gone, and no client could know why. But the trace
 * shows it: the dot of a version names the event that wrote it, and the earlier events in the same lane show what that
 * node had stored or had got when the ring changed.
 */
import type { WrittenVersion } from "../../checks/durability.ts";
import type { Access } from "../../checks/fresh-reads.ts";
import { isNameOf, parseDot } from "../../../../clock/dotted.ts";
import { emptyClock, merge, type VectorClock } from "../../../../clock/vector-clock.ts";
import type { NodeId } from "../../../../ids.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { storeHistoryOf } from "../client.ts";
import type { CallRecord } from "../../../../scenario/run.types.ts";
import { isWrite } from "../../../../scenario/expectations/clients.ts";
import { perSubject } from "../../../../scenario/expectations/subject.ts";
import type { Subject } from "./subject.ts";
import { detailOf, fieldOf, isLocal } from "../../../../events/typed.ts";
import { partsOf } from "../../trace/replicas/contexts.ts";
import { writeIdOf, writeIdOfToken } from "../../trace/replicas/executions.ts";

/** The puts, gets and deletes in the order of invocation, each with its operation in the history. */
export const dataCallsOf = perSubject(({ record }: Subject) => {
  const calls = record.calls.filter(({ call }) => call.request.kind === "data");
  calls.sort((a, b) => a.invoked - b.invoked);
  const history = storeHistoryOf({ calls, events: record.events });
  return history.map((operation, index) => ({ operation, record: calls[index]! }));
});

/** The data operations that were answered, with the context of the answer, in the order of invocation. */
export function accessesOf(subject: Subject, isWanted: (call: CallRecord) => boolean = () => true): Access[] {
  const accesses: Access[] = [];
  for (const { operation, record } of dataCallsOf(subject)) {
    const { answer } = record;
    if (!answer?.ok || !isWanted(record)) continue;
    const dot = isWrite(record) ? (answer.dots?.[0] ?? null) : null;
    accesses.push({ operation, dot, seen: answer.context! });
  }
  return accesses;
}

/** The writes that clients asked for, as their answers describe them. */
export function requestedVersions(subject: Subject): readonly WrittenVersion[] {
  /** The answer to a repeated write shows the present state of the key, not the state of the first attempt. */
  const overwroteFirst = (dot: string | undefined) =>
    tracedWrites(subject).find((write) => write.dot === dot)?.overwrote;
  return writesOf(subject).map(({ operation, record }): WrittenVersion => {
    const answered = record.answer?.ok === true ? record.answer : null;
    const dot = answered?.dots?.[0];
    const overwrote =
      contextOf(record) ??
      recordedContexts(subject).get(dot) ??
      (answered?.repeated === true ? overwroteFirst(dot) : answered?.context);
    return { operation, dot: dot ?? null, overwrote: overwrote ?? null };
  });
}

/**
 * By dot, what each coordinator says that its write had seen. A write that reads first replaces only what it found then,
 * while the context of its answer also covers the siblings that have come since.
 */
const recordedContexts = perSubject(({ record }: Subject) => {
  const contexts = new Map<string | undefined, VectorClock>();
  for (const event of record.events) {
    const { dot, context } = detailOf(event, "stored");
    if (dot !== undefined && context !== undefined)
      contexts.set(dot, Object.fromEntries(context.map(partsOf)));
  }
  return contexts;
});

const contextOf = ({ call: { request } }: CallRecord) =>
  request.kind === "data" ? request.context : undefined;
const writesOf = (subject: Subject) => dataCallsOf(subject).filter(({ record }) => isWrite(record));

/** The requested versions, and those that only the trace shows. These can only explain why others are gone. */
export function writtenVersions(subject: Subject): readonly WrittenVersion[] {
  const requested = requestedVersions(subject);
  const known = new Set(requested.map(({ dot }) => dot));
  // It is not known which of the unanswered writes had their own context. So for their keys, none of these writes
  // explains a missing version.
  const guarded = new Set<string | null>();
  for (const { operation, record } of writesOf(subject)) {
    if (contextOf(record) !== undefined && record.outcome !== "ok") guarded.add(operation.key);
  }
  const unanswered = tracedWrites(subject).filter(
    ({ dot, operation }) => !known.has(dot) && !guarded.has(operation.key),
  );
  return withTwins([...requested, ...unanswered], subject);
}

/** Links the versions that the attempts of one put have made, by the trace or else by the tokens of answered attempts. */
function withTwins(writes: readonly WrittenVersion[], { inTime }: Subject): WrittenVersion[] {
  const ofRequest = new Map<string | undefined, string>();
  const ofDot = new Map<string, string>();
  for (const { dot, operation } of writes)
    if (dot !== null && operation.f === "put" && operation.token !== undefined)
      ofDot.set(dot, `${writeIdOfToken(operation.token)}\0${operation.key}`);
  for (const event of inTime) {
    const writeId = event.op === "put" && isLocal(event, "request") ? writeIdOf(event) : undefined;
    if (writeId !== undefined) ofRequest.set(event.request, `${writeId}\0${event.key}`);
    // Only the coordinator's event has the context.
    const { dot, context } = detailOf(event, "stored");
    const write = context && ofRequest.get(event.request);
    if (dot !== undefined && write !== undefined) ofDot.set(dot, write);
  }
  const dotsOf = Map.groupBy(ofDot.keys(), (dot) => ofDot.get(dot));
  return writes.map((write) => {
    const twins = dotsOf.get(ofDot.get(write.dot ?? ""))?.filter((dot) => dot !== write.dot) ?? [];
    return twins.length === 0 ? write : { ...write, twins };
  });
}

/** The versions that each node had stored, calculated from the events of the trace. */
class Holdings {
  /** By node and key, ascending by the node's own counter. */
  readonly #nodes = new Map<
    NodeId,
    Map<string, { readonly since: number; readonly context: VectorClock }[]>
  >();

  /** The node came back with an empty disk. */
  lost(node: NodeId): void {
    this.#nodes.delete(node);
  }

  dropped({ node, clock }: RecordedEvent, key: string): void {
    const held = this.#nodes.get(node)?.get(key);
    held?.push({ since: clock?.[node] ?? 0, context: emptyClock });
  }

  /** The context of the key when the node's own counter was `at`. */
  of(node: NodeId, key: string, at = Infinity): VectorClock {
    const held = this.#nodes.get(node)?.get(key);
    return held?.findLast(({ since }) => since <= at)?.context ?? emptyClock;
  }

  gained({ node, clock }: RecordedEvent, key: string, context: VectorClock): void {
    let keys = this.#nodes.get(node);
    if (!keys) this.#nodes.set(node, (keys = new Map()));
    let held = keys.get(key);
    if (!held) keys.set(key, (held = []));
    held.push({ since: clock?.[node] ?? 0, context: merge(held.at(-1)?.context ?? emptyClock, context) });
  }
}

/** Every version that a coordinator wrote, with everything of its key that it had stored or got from others before. */
const tracedWrites = perSubject(({ inTime }: Subject): WrittenVersion[] => {
  const writes: WrittenVersion[] = [];
  const holdings = new Holdings();
  for (const event of inTime) {
    const { type, name, node, key } = event;
    if (type !== "local") continue;
    if (name === "start" && detailOf(event, "start").keys === 0) holdings.lost(node);
    if (name === "handover") addHanded(holdings, event);
    for (const each of detailOf(event, "cleaned-up").keys ?? []) holdings.dropped(event, each);
    const dot = name === "stored" ? fieldOf(event, "dot") : undefined;
    if (dot === undefined || key === undefined) continue;
    const { node: writer, counter } = parseDot(dot);
    if (isNameOf(writer, (each) => each === node)) writes.push(written(event, dot, holdings.of(node, key)));
    holdings.gained(event, key, { [writer]: counter });
  }
  return writes;
});

/** One event for many keys. The node gets them in the state that the sender had when this node last heard from it. */
function addHanded(holdings: Holdings, event: RecordedEvent): void {
  const { from: sender, keys = [] } = detailOf(event, "handover");
  if (sender === undefined) return;
  const from = sender as NodeId;
  for (const key of keys) {
    holdings.gained(event, key, holdings.of(from, key, event.clock?.[from]));
  }
}

/**
 * The version as a write without an answer. It may be missing, but it also explains why the versions that it overwrote
 * are gone.
 */
function written(event: RecordedEvent, dot: string, overwrote: VectorClock): WrittenVersion {
  const { id, node, op, key = null } = event;
  const operation = {
    id,
    process: node,
    f: op,
    key,
    input: null,
    output: null,
    outcome: "unknown",
    invoked: 0,
    returned: Infinity,
    invokedNs: 0,
    returnedNs: null,
  } as const;
  return { operation, dot, overwrote };
}
