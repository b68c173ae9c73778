/** Tells why one operation of a program did not see another: by its calls to a service, or else by its messages. */
import { isAnsweredPoll, polledBy, sendOf } from "../../../checks/kafka/operations.ts";
import { stepsOf } from "../../../checks/transactions/steps.ts";
import type { Operation } from "../../../checks/types.ts";
import { canonical, isMap } from "../../../checks/value.ts";
import type { Entry, Insight } from "../../../explain/anomalies/anomalies.ts";
import { ended, jsonOf } from "../../../explain/anomalies/clauses.ts";
import { type Evidence, least, type Traced } from "../../../explain/anomalies/evidence.ts";
import { follow } from "../../../explain/anomalies/follow.ts";
import { inOrder, is, note, type Passage, told } from "../../../explain/anomalies/told.ts";
import { sentBy, shown } from "../../../explain/anomalies/words.ts";
import { bodyOf, holds, mentions } from "./bodies.ts";
import {
  callsDuring,
  haveSameKey,
  isStale,
  type Overwrite,
  overwriteOf,
  type ServiceCall,
  valueOf,
} from "./ledger.ts";
import {
  changed,
  placeOf,
  readOf,
  refusalsIn,
  showCall,
  tellOverwrite,
  tellRefused,
  tellStale,
  tellUnasked,
} from "./services.ts";
import type { ProgramEvidence } from "./types.ts";

/** How many later changes of a key may have missed one. */
const changesMax = 8;

/** The changes in a service that belong to a write: those with its value, if any has it. */
function changesOf(evidence: Evidence, write: Traced, entry: Entry | null): readonly ServiceCall[] {
  const changes = callsDuring(evidence, write).filter(({ isChange }) => isChange);
  const own = entry === null ? [] : changes.filter(({ request }) => mentions(request, entry));
  return own.length > 0 ? own : changes;
}

/**
 * A write of the operation `by` that replaced one of the changes, after a read of its own that had missed it. A
 * client's plain write of a register may do that.
 */
function overwriteBy(evidence: Evidence, changes: readonly ServiceCall[], by: Traced): Overwrite | null {
  const calls = callsDuring(evidence, by);
  for (const lost of changes) {
    let later = lost.next;
    for (let count = 0; later !== null && count < changesMax; count++, later = later.next) {
      const isAsked = by.operation.f === "write" && later.key === by.operation.key;
      const overwrite = calls.includes(later) && !isAsked ? overwriteOf(evidence, lost, later) : null;
      if (overwrite !== null && calls.includes(overwrite.read)) return overwrite;
    }
  }
  return null;
}

/** The next write of any node, if it has put back a collection without the value. */
function tellUndone(evidence: ProgramEvidence, write: Traced, entry: Entry): Passage {
  const lost = changesOf(evidence, write, entry).findLast(({ request }) => mentions(request, entry));
  const later = lost?.next;
  const value = later && valueOf(later);
  if (!later || typeof value !== "object" || value === null || mentions(later.request, entry)) return [];
  const isRegister =
    ["lin-kv", "txn-rw-register"].includes(evidence.run.workload) && later.key.endsWith(entry.key);
  const overwrite = isRegister ? null : overwriteOf(evidence, lost, later);
  return overwrite === null ? [] : tellOverwrite(evidence, overwrite, entry);
}

/** Two operations that raced for a key: one wrote over the other, or went on after it had lost a cas to the other. */
function tellRace(evidence: Evidence, write: Traced, other: Traced, entry: Entry | null): Passage {
  const overwrite =
    overwriteBy(evidence, changesOf(evidence, write, entry), other) ??
    overwriteBy(evidence, changesOf(evidence, other, null), write);
  if (overwrite !== null) return tellOverwrite(evidence, overwrite, entry);
  if (placeIn(write) !== placeIn(other)) return [];
  for (const loser of [write, other].sort((a, b) => b.reply.at - a.reply.at)) {
    const cas = refusalsIn(evidence, loser).find((call) => isFor(evidence, call, loser));
    if (cas !== undefined) return tellRefused(evidence, loser, cas);
  }
  return [];
}

/** The offset or the id that an operation got. NaN for any other answer. */
const placeIn = ({ operation }: Traced): number =>
  Number(
    operation.f === "send" ? sendOf(operation).offset : operation.f === "generate" ? operation.output : NaN,
  );

/**
 * The operations of a node may overlap. So a refused cas belongs to one only if it has the number of its answer, or a
 * message that no later change has stored.
 */
function isFor(evidence: Evidence, cas: ServiceCall, traced: Traced): boolean {
  const value = valueOf(cas) ?? null;
  if (typeof value === "number") return [0, 1].includes(value - placeIn(traced));
  const { key, message } = sentBy(traced.operation);
  const hasIt = ({ request }: ServiceCall) => mentions(request, { key, value: message });
  return hasIt(cas) && !callsDuring(evidence, traced).some((call) => call.isChange && hasIt(call));
}

/** Empty when the write did not go to a service. */
function tellStored(evidence: Evidence, write: Traced, read: Traced, entry: Entry | null): Passage {
  const changes = changesOf(evidence, write, entry);
  const asked = callsDuring(evidence, read).filter((call) => changes.some((each) => haveSameKey(each, call)));
  const stale = asked.find((call) => isStale(evidence, call));
  if (stale !== undefined) return tellStale(evidence, stale);
  const seen = asked.findLast(({ type }) => type === "read");
  const change = changes.find((each) => seen === undefined || haveSameKey(each, seen));
  if (change === undefined) return [];
  const stored = told`${change.node} ${changed(evidence, change, placeOf(change))}.`;
  // A final poll has many requests, and only the calls of its last one are known.
  const { f, isFinal, outcome } = read.operation;
  if (seen === undefined)
    return f === "poll" && isFinal ? [stored] : tellUnasked(evidence, change, read).passage;
  const found = readOf(evidence, seen).with(showCall(seen));
  if (seen.answer.seq < change.answer.seq)
    return [
      told`${found}.`,
      told`Only then, ${change.node} ${changed(evidence, change, "it")}.`.with(
        inOrder(seen.answer, change.answer),
      ),
    ];
  const isAsked =
    f === "txn"
      ? stepsOf(read.operation).some(({ kind, key }) => kind === "r" && key === entry?.key)
      : f === "read" || f === "poll";
  const has =
    entry !== null &&
    isAsked &&
    outcome === "ok" &&
    mentions(change.request, entry) &&
    holds(valueOf(seen) ?? null, canonical(entry.value));
  const then = told`Then ${found}.`.with(inOrder(change.answer, seen.answer));
  if (!has) return [stored, then];
  const ignored = told`So it got ${shown(entry.value)}, but did not put it into its answer.`.with(
    is(seen.answer, { mentions: [jsonOf(entry.value)] }),
    f === "read" && is(read.reply, { lacks: [jsonOf(entry.value)] }),
    note(read.reply, `got ${shown(entry.value)}, but left it out`),
  );
  return [stored, then, ignored];
}

/** What a node keeps in a service may still depend on its memory. */
function tellRestart(evidence: Evidence, write: Traced, { node, reply }: Traced): Passage {
  const end = evidence.endOf(node, write.request.at, reply.at);
  if (end === undefined) return [];
  return [
    told`In between, ${ended(evidence, node, end)}, and lost its memory.`.with(
      inOrder(write.request, end, reply),
    ),
  ];
}

const hasFound = (poll: Operation) => isAnsweredPoll(poll) && polledBy(poll).next().done !== true;

/** Logs that begin after offset 0, if no poll has found any message in them. */
function tellEmptyStart({ run: { history } }: Evidence, { operation, reply }: Traced): Passage {
  if (operation.f !== "poll" || !operation.isFinal || history.some(hasFound)) return [];
  const first =
    least(
      history.flatMap((each) => (each.f === "send" ? (sendOf(each).offset ?? []) : [])),
      Number,
    ) ?? 0;
  if (first <= 0) return [];
  return [
    told`No poll has returned any message.`.with(note(reply, "finds nothing from offset 0")),
    `Clients begin at offset 0, and the lowest offset of a message is ${first}.`,
    "A poll must pass over offsets that have no message.",
  ];
}

/** A final poll consists of many requests, so it has no one offset. */
function tellAskedOffset({ operation, request }: Traced, entry: Entry | null): Passage {
  const offsets = operation.f === "poll" && !operation.isFinal ? bodyOf(request)?.["offsets"] : undefined;
  if (entry === null || !isMap(offsets) || !Object.hasOwn(offsets, entry.key)) return [];
  const offset = offsets[entry.key]!;
  return [
    told`The poll had asked for the messages from offset ${shown(offset)} on.`.with(
      is(request, { has: { offsets: { [entry.key]: jsonOf(offset) } } }),
    ),
  ];
}

function whyMissed(
  evidence: ProgramEvidence,
  write: Traced,
  read: Traced,
  entry: Entry | null,
): readonly Passage[] {
  const cause = [
    tellEmptyStart(evidence, read),
    tellRace(evidence, write, read, entry),
    entry === null ? [] : tellUndone(evidence, write, entry),
    tellStored(evidence, write, read, entry),
  ].find(({ length }) => length > 0);
  const passages = cause
    ? [cause, tellRestart(evidence, write, read)]
    : follow(
        evidence,
        write,
        [read],
        entry && {
          words: shown(entry.value),
          json: jsonOf(entry.value),
          carries: (send) => (mentions(send, entry) ? "yes" : "no"),
        },
      ).passages;
  return [tellAskedOffset(read, entry), ...passages];
}

export const insightOf = (evidence: ProgramEvidence): Insight => ({
  why: (write, read, entry) => whyMissed(evidence, write, read, entry),
  undone: (write, entry) => tellUndone(evidence, write, entry),
});
