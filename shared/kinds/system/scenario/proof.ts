/**
 * Why a history of real servers is invalid. The general explanation (shared/explain/anomalies) follows the write through
 * the bytes and the faults. This adds what servers have: counts of lost writes and stale reads, and changes of the leader.
 */
import { answered, asked } from "../../../checks/describe.ts";
import { refKey } from "../../../checks/event-refs.ts";
import { isAnsweredRead } from "../../../checks/functions.ts";
import type { History, Operation, Verdict } from "../../../checks/types.ts";
import { canonical, inShort, isList } from "../../../checks/value.ts";
import type { NodeId } from "../../../ids.ts";
import { roughDuration } from "../../../scenario/phrases.ts";
import { listed } from "../../../text/listed.ts";
import { plural } from "../../../text/phrases.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import { explainAnomaly } from "../../../explain/anomalies/anomalies.ts";
import { checkedProof } from "../../../explain/anomalies/checked.ts";
import { claimsOf, isWholeBody, jsonOf } from "../../../explain/anomalies/clauses.ts";
import { Evidence, type Traced } from "../../../explain/anomalies/evidence.ts";
import { follow } from "../../../explain/anomalies/follow.ts";
import { explainMiscount } from "../../../explain/anomalies/miscount.ts";
import {
  type Account,
  inOrder,
  is,
  type Passage,
  show,
  type Told,
  told,
} from "../../../explain/anomalies/told.ts";
import type { Proof, ProofRole } from "../../../trace/proof.ts";
import { detailOf, isLocal } from "../../../trace/typed.ts";
import { workloadOfModel } from "../../../workloads/all.ts";
import type { ModelName } from "../../../checks/model-table.ts";
import { betweenOf } from "../trace/between.ts";

/** A sentence names about so many lost elements. */
const namedMax = 5;

export const proofOfInvalid = (verdict: Verdict, judged: History, events: readonly RecordedEvent[]): Proof =>
  checkedProof(events, verdict.summary, () => {
    const atServer = serversIn(events);
    const history = judged.map(atServer);
    const evidence = new Evidence({ events, history }, { forgets: false });
    const { anomaly, operations = [] } = verdict.counterExample ?? {};
    if (operations[0]?.access !== undefined) return ownProof(evidence, verdict, operations.map(atServer));
    const { type } = workloadOfModel(verdict.checker as ModelName);
    const [add, read] = [anomaly?.wrote, anomaly?.saw].map((id) => history[id ?? -1]);
    return (
      (type === "set" && anomaly?.kind === "lost" ? lostElements(evidence, add, read) : null) ??
      (type === "keys" ? staleRead(evidence, operations.map(atServer)) : null) ??
      (anomaly?.kind === "miscounted" ? explainMiscount(evidence, anomaly) : null) ??
      explainAnomaly(evidence, verdict, { why: (write, later) => whyMissed(evidence, [write], later) })
    );
  });

/** Only the user's rules know what their operations mean, so this adds nothing but who answered what, and when. */
function ownProof(evidence: Evidence, { summary, counterExample }: Verdict, operations: History): Account {
  const { blame, why } = counterExample!;
  const all = evidence.traceAll(operations);
  const deeds = all.map((traced) => {
    const { operation, request, reply } = traced;
    const role =
      operation.id === blame?.operation ? "wrong" : operation.access === "read" ? "context" : "write";
    const [question, answer] = [asked(operation), answered(operation)];
    const end =
      operation.outcome === "ok"
        ? `got the answer ${answer}`
        : operation.outcome === "fail"
          ? "was refused"
          : "got no answer";
    return [
      told`At ${evidence.time(request)}, a ${clientOf(operation)} called ${question}, and ${end}.`.with(
        ...claimsOf(traced),
        show(reply, role, `${question}: ${answer}`),
      ),
    ];
  });
  return {
    headline: told`${summary.replace(/\.$/u, "")}`,
    passages: [...deeds, why],
    value: null,
    nodes: all.filter(({ operation }) => operation.id === blame?.operation).map(({ node }) => node),
  };
}

/**
 * Follows the first of the writes that provably had no way on: to the reader, or to a node that took the lead without
 * it. An earlier one may have begun before the fault.
 */
function whyMissed(evidence: Evidence, writes: readonly Traced[], read: Traced | null): readonly Passage[] {
  if (read === null || writes.length === 0) return [];
  for (const write of writes) {
    const { isOutOfReach, successor } = betweenOf(
      evidence.eventLog,
      { asked: write.request, reply: write.reply },
      read.reply,
    );
    if (successor === undefined && !isOutOfReach) continue;
    // A node that took the lead before the write began has not missed it by then.
    if (successor === undefined || successor.from < write.request.at)
      return follow(evidence, write, [read]).passages;
    const { node, role, event } = successor;
    const lead = told`So ${node} had become ${role} without it by ${evidence.time(event)}.`.with(
      is(event, { node, name: "role", has: { role } }),
      inOrder(event, read.reply),
    );
    const { passages, unreached } = follow(evidence, write, [{ node, reply: event }]);
    return unreached ? [...passages, [lead.with(...unreached)]] : passages;
  }
  return follow(evidence, writes[0]!, [read]).passages;
}

/** The claims and the step of an operation, if it has left events. An empty label leaves the words to the picture. */
function about(evidence: Evidence, operation: Operation, role: ProofRole, label = "") {
  const traced = evidence.trace(operation);
  return traced === null ? [] : [...claimsOf(traced), show(traced.reply, role, label)];
}

/** "1.2 s later". */
function later(evidence: Evidence, write: Operation, read: Operation): Told {
  const [first, second] = evidence.traceAll([write, read]);
  return told`${roughDuration((read.invokedNs - write.returnedNs!) / 1e6)} later`.with(
    first && second && inOrder(first.reply, second.request),
  );
}

/** What a headline rests on: both operations, and that the write had returned before the read began. */
const missedBy = (evidence: Evidence, write: Operation, read: Operation) => [
  ...about(evidence, write, "write"),
  ...about(evidence, read, "wrong"),
  ...later(evidence, write, read).claims,
];

/** Moves a read from its client's location to the node that the driver has dialled, because that one has answered. */
function serversIn(events: readonly RecordedEvent[]): (operation: Operation) => Operation {
  const replies = events.filter((event) => isLocal(event, "reply"));
  const servers = new Map(replies.map((reply) => [refKey(reply), detailOf(reply, "reply").servedBy]));
  return (operation) => {
    const reply = isAnsweredRead(operation) ? operation.events?.at(-1) : undefined;
    const node = reply && (servers.get(refKey(reply)) as NodeId | undefined);
    return node === undefined ? operation : { ...operation, node };
  };
}

const addedBy = ({ input }: Operation) => inShort(input);
const clientOf = ({ node }: Operation) => `client at ${node}`;

/** The last final reads of the other nodes that have the element. */
function holdersOf(add: Operation, read: Operation, history: History): Operation[] {
  const finals = history.filter((each) => isAnsweredRead(each) && each.isFinal && each.key === add.key);
  const element = canonical(add.input);
  return [...new Map(finals.map((each) => [each.node, each])).values()].filter(
    ({ node, output }) =>
      node !== undefined && node !== read.node && isList(output) && output.map(canonical).includes(element),
  );
}

/** The checker names the first lost element. The read that lacks it shows all that its node has lost. */
function lostElements(
  evidence: Evidence,
  add: Operation | undefined,
  read: Operation | undefined,
): Account | null {
  const { history } = evidence.run;
  if (add?.outcome !== "ok" || read === undefined || add.returned > read.invoked) return null;
  const held = new Set(isList(read.output) ? read.output.map(canonical) : []);
  const acknowledged = history.filter(
    ({ f, key, outcome, returned }) =>
      f === add.f && key === add.key && outcome === "ok" && returned < read.invoked,
  );
  const lost = acknowledged.filter(({ input }) => !held.has(canonical(input)));
  const value = addedBy(add);
  const some = lost.slice(0, lost.length === namedMax + 1 ? undefined : namedMax).map(addedBy);
  const named = listed([
    ...some,
    ...(lost.length > some.length ? [`${lost.length - some.length} more`] : []),
  ]);
  // One episode: the losses at the same node, until it keeps a write again.
  const since = acknowledged.filter(({ node, invoked }) => node === add.node && invoked >= add.invoked);
  const next = since.findIndex(({ input }) => held.has(canonical(input)));
  const episode = next < 0 ? since : since.slice(0, next);
  const shown = episode.length <= 3 ? episode : [add, episode.at(-1)!];
  const share = `${lost.length} of ${plural(acknowledged.length, "acknowledged write")}`;
  const holders = holdersOf(add, read, history);
  // The history has the whole answer, where the recording may have none of a long one.
  const answers = (reads: readonly Operation[], how: "mentions" | "lacks", adds: readonly Operation[]) =>
    evidence
      .traceAll(reads)
      .filter(({ reply }) => isWholeBody(reply))
      .map(({ reply }) => is(reply, { [how]: adds.map(({ input }) => jsonOf(input)) }));
  const label = `read: without ${shown.map(addedBy).join(", ")}${lost.length > shown.length ? ", …" : ""}`;
  const kept = told`The final read at ${listed(holders.map(({ node }) => node!))} has ${value}.`.with(
    ...answers(holders, "mentions", [add]),
  );
  const headline =
    holders.length > 0 ? `${read.node} lacks ${share}` : `${share} ${lost.length === 1 ? "is" : "are"} lost`;
  return {
    headline: told`${headline}`.with(...missedBy(evidence, add, read), ...answers([read], "lacks", [add])),
    passages: [
      [
        told`A ${clientOf(add)} added ${value}, and got an acknowledgement.`.with(
          ...shown.flatMap((each) => about(evidence, each, "write", `add ${addedBy(each)}: ok`)),
        ),
        told`The ${read.isFinal ? "final" : "last"} read began ${later(evidence, add, read)} at ${read.node!}, and lacks ${named}.`.with(
          ...about(evidence, read, "wrong", label),
          ...answers([read], "lacks", [...lost.slice(0, namedMax + 1), ...shown]),
        ),
      ],
      holders.length > 0 ? [kept] : [],
      ...whyMissed(evidence, evidence.traceAll(shown), evidence.trace(read)),
    ],
    value,
    nodes: read.node === undefined ? [] : [read.node],
  };
}

/** A read of a value whose write had returned before a later write began, which had returned before the read began. */
function staleRead(evidence: Evidence, involved: readonly Operation[]): Account | null {
  const read = involved.findLast(isAnsweredRead);
  if (read === undefined) return null;
  const ofKey = evidence.run.history.filter(({ key, outcome }) => key === read.key && outcome !== "fail");
  const stale = staleIn(ofKey, read);
  if (stale === null) return null;
  const { older, newer } = stale;
  const [old, fresh] = [read.output, writtenBy(newer)].map((value) =>
    value === null ? "nothing" : inShort(value),
  );
  const reads = ofKey.filter(isAnsweredRead);
  const count =
    reads.length > readsCountedMax ? 1 : reads.filter((each) => staleIn(ofKey, each) !== null).length;
  const deed = newer.f === "delete" ? `deleted ${read.key}` : `wrote ${fresh} to ${read.key}`;
  return {
    headline:
      told`A stale read: ${read.node!} answered ${old!} after ${newer.f === "delete" ? "a delete" : fresh!} was acknowledged`.with(
        ...missedBy(evidence, newer, read),
      ),
    passages: [
      [
        told`A ${clientOf(newer)} ${deed}, and got an acknowledgement.`.with(
          ...about(evidence, newer, "write"),
        ),
        told`A read at ${read.node!} began ${later(evidence, newer, read)}, and found ${older ? `the older value ${old}` : old!}.`.with(
          ...about(evidence, read, "wrong"),
          ...(older ? [...about(evidence, older, "context"), ...later(evidence, older, newer).claims] : []),
        ),
      ],
      ...whyMissed(evidence, evidence.traceAll([newer]), evidence.trace(read)),
      count > 1 ? [`${count} of the ${reads.length} reads of ${read.key} are stale.`] : [],
    ],
    value: fresh!,
    nodes: read.node === undefined ? [] : [read.node],
  };
}

/** Counting takes reads × writes steps. */
const readsCountedMax = 3_000;

const writtenBy = ({ f, input }: Operation) => (f === "cas" && isList(input) ? (input[1] ?? null) : input);
const isWrite = ({ f, output }: Operation) => f !== "read" && output !== false;

/** Null also where the source of the value is not certain, because several writes have it. */
function staleIn(ofKey: History, read: Operation): { older: Operation | undefined; newer: Operation } | null {
  const found = canonical(read.output);
  const writes = ofKey.filter((each) => isWrite(each) && each.invoked < read.returned);
  const [older, twin] = writes.filter((write) => canonical(writtenBy(write)) === found);
  if (twin !== undefined || (older === undefined) !== (read.output === null)) return null;
  const newer = writes.findLast(
    ({ outcome, invoked, returned }) =>
      outcome === "ok" && returned < read.invoked && invoked > (older?.returned ?? 0),
  );
  return newer === undefined ? null : { older, newer };
}
