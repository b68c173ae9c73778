/**
 * Finds lost messages of a log. Offsets may have gaps, and a poll may be stale. So a message is lost only if polls have
 * passed it and none returns it, or if the final polls of some client do not return it.
 *
 * A final read consists of polls with the mark, which read from the beginning to the end. Or it is the polls that follow
 * an assign with the mark. Those can run out of time in a long log, and say nothing about what they did not reach. After
 * further sends, a node's next final poll begins a new final read.
 */
import { asSentence, plural } from "../../text/phrases.ts";
import { askedWhere } from "../describe.ts";
import { blamed } from "../describe.ts";
import type { Tick } from "../in-time.ts";
import type { History, Operation, Refutation } from "../types.ts";
import { inShort } from "../value.ts";
import { anomalyAt, type Entry, located, type Logs, named, whoShowed } from "./logs.ts";
import { answerTo, isAnsweredPoll, keysOf, type Offset, polledBy } from "./operations.ts";

/** The last final read of one node, or of one process where the history does not name nodes. */
interface FinalRead {
  /** Its first operation. */
  readonly start: Operation;
  /** By key, the poll that returned each offset. */
  readonly returned: Map<string, Map<Offset, Operation>>;
  /** By key, the last poll that asked for it. */
  readonly lastPolls: Map<string, Operation>;
  /** The last poll that asked for all keys, because its client had chosen none. */
  ofAll?: Operation;
}

interface Loss {
  readonly entry: Entry;
  /** The poll that should have returned it. */
  readonly saw: Operation;
  /** If no final read shows the loss: the message after it that a poll returned. */
  readonly later?: Entry;
}

/** `doubt` says why the verdict is open, if nothing is lost. */
export function lossesIn(
  history: History,
  logs: Logs,
  maelstromRules: boolean,
  tick: Tick,
): { readonly lost: Refutation | null; readonly doubt: string | null } {
  const { finals, polls } = finalReadsIn(history, tick);
  const losses = new Map(neverPolled(logs, polls.at(-1)).map((loss) => [loss.entry, loss]));
  const unpolled = [...logs.values()].flatMap(({ ordered }) => ordered).filter(({ poll }) => !poll).length;
  let doubt =
    unpolled === 0
      ? null
      : `No final poll succeeded after ${plural(unpolled, "acknowledged message")}, so nothing shows what became of ${unpolled === 1 ? "it" : "them"}.`;
  const finalPolls = new Set(polls);
  const lastOperations = new Map(history.map((operation) => [operation.process, operation]));
  for (const final of maelstromRules ? [] : finals) {
    for (const { entry, saw, reach } of missedBy(final, logs, finalPolls, tick)) {
      // A process that got no answer goes on under a new number.
      const isReplaced = saw.node === undefined && lastOperations.get(saw.process)!.outcome === "unknown";
      if (reach === "passed" || (reach === "end" && !isReplaced))
        losses.set(entry, losses.get(entry) ?? { entry, saw });
      else if (!isReplaced || finals.length === 1)
        doubt ??= `The final polls ${askedWhere(saw)} ended before ${located(entry)}; continue polling to the end of each log.`;
    }
  }
  return { lost: losses.size === 0 ? null : refute([...losses.values()]), doubt };
}

/** `polls` are the answered polls of all final reads, also of earlier ones. */
function finalReadsIn(history: History, tick: Tick): { finals: FinalRead[]; polls: Operation[] } {
  const finals = new Map<string, FinalRead>();
  const polls: Operation[] = [];
  const assigns = new Map<string, Operation>();
  let sentAt = -Infinity;
  for (const operation of history) {
    const { f, process, node = process, isFinal, outcome } = operation;
    if (f === "send") sentAt = operation.invoked;
    if (f === "assign" && outcome !== "fail") assigns.set(process, operation);
    if (f === "crash") assigns.delete(process);
    const assign = assigns.get(process);
    if (!isAnsweredPoll(operation) || !(isFinal || assign?.isFinal)) continue;
    const start = assign?.isFinal && !isFinal ? assign : operation;
    const known = finals.get(node);
    const isNew = known === undefined || (known.start.invoked < sentAt && sentAt < start.invoked);
    const final: FinalRead = isNew ? { start, returned: new Map(), lastPolls: new Map() } : known;
    finals.set(node, final);
    polls.push(operation);
    const { returned, lastPolls } = final;
    if (assign === undefined) final.ofAll = operation;
    else
      for (const key of [...keysOf(assign), ...Object.keys(answerTo(operation))])
        lastPolls.set(key, operation);
    for (const [key, messages] of polledBy(operation)) {
      tick(messages.length);
      if (!returned.has(key)) returned.set(key, new Map());
      for (const { offset } of messages) returned.get(key)!.set(offset, operation);
    }
  }
  return { finals: [...finals.values()], polls };
}

/** The acknowledged messages that no poll returns, although polls have passed them or a final one came after them. */
function neverPolled(logs: Logs, lastFinal: Operation | undefined): Loss[] {
  const losses: Loss[] = [];
  for (const { ordered } of logs.values()) {
    let later: Entry | undefined;
    for (const entry of ordered.toReversed()) {
      if (entry.poll !== undefined) later = entry;
      else if (later !== undefined) losses.push({ entry, saw: later.poll!, later });
      else if (lastFinal !== undefined && entry.send!.returned < lastFinal.invoked)
        losses.push({ entry, saw: lastFinal });
    }
  }
  return losses;
}

/**
 * The messages that were acknowledged or polled before a final read began, and that it does not have. `reach`: the read
 * has passed the message, was told that the log ends before it, or stopped short of it.
 */
function* missedBy(
  { start, returned, lastPolls, ofAll }: FinalRead,
  logs: Logs,
  finalPolls: ReadonlySet<Operation>,
  tick: Tick,
): Generator<Loss & { readonly reach: "passed" | "end" | "short" }> {
  // A final poll may happen to return more than it was looking for, which other final reads then do not look for.
  const isOwed = ({ isAcknowledged, send, poll }: Entry) =>
    (isAcknowledged && send!.returned < start.invoked) ||
    (poll !== undefined && poll.returned < start.invoked && !finalPolls.has(poll));
  const emptyPolls = new Set([...new Set(lastPolls.values())].filter((poll) => polledBy(poll).next().done));
  for (const [key, { ordered }] of logs) {
    tick(1 + ordered.length);
    const last = lastPolls.get(key) ?? ofAll;
    if (last === undefined) continue;
    const end = last.isFinal || emptyPolls.has(last) ? "end" : "short";
    let passing: Operation | undefined;
    for (const entry of ordered.toReversed()) {
      const poll = returned.get(key)?.get(entry.offset);
      if (poll !== undefined) passing = poll;
      else if (isOwed(entry)) yield { entry, saw: passing ?? last, reach: passing ? "passed" : end };
    }
  }
}

function refute(losses: Loss[]): Refutation {
  losses.sort((a, b) => a.entry.send!.invoked - b.entry.send!.invoked);
  const { entry, later, saw } =
    losses.find((loss) => loss.entry.poll === undefined) ??
    losses.find((loss) => loss.entry.isAcknowledged) ??
    losses[0]!;
  const witness = entry.isAcknowledged ? entry.send! : entry.poll!;
  const how = later
    ? "polls return later messages, but never this one"
    : `the final polls ${entry.poll === undefined ? "" : `${askedWhere(saw)} `}do not return it`;
  const others = losses.length === 1 ? "" : ` (${losses.length} are lost in all)`;
  return {
    summary: `Message ${inShort(entry.message)} of key ${entry.key} was ${entry.isAcknowledged ? "acknowledged" : "polled"} at offset ${entry.offset} and is lost: ${how}${others}.`,
    proof: [entry.send!, witness, saw],
    why: [
      whoShowed(entry, witness),
      later ? whoShowed(later, saw) : asSentence(`${named(saw)} is a final poll, and did not return it`),
      `No ${entry.poll === undefined ? "poll" : `other final poll ${askedWhere(saw)}`} returned offset ${entry.offset}.`,
    ],
    anomaly: { ...anomalyAt("lost", entry, saw), count: losses.length },
    blame: blamed(
      saw,
      `${later ? `has offset ${later.offset}, but no poll has` : "lacks"} offset ${entry.offset} of key ${entry.key}, which was ${entry.isAcknowledged ? "acknowledged" : "polled"}`,
      witness,
    ),
  };
}
