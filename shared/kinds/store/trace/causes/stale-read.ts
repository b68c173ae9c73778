/**
 * Explains a stale read: one that missed a write which was acknowledged before it began. The explanation has that
 * acknowledgement, and for each replica that answered the read, the reason why the write was not there.
 */
import { listed } from "../../../../text/listed.ts";
import { duration } from "../../../../text/time.ts";
import { leftAt } from "../../../../trace/clients/requests.ts";
import { timeOrder } from "../../../../trace/event-log.ts";
import { eventsOfRequest } from "../../../../trace/search/subjects.ts";
import { describeVersion } from "../../../../trace/keys/describe-version.ts";
import { type Draft, inOrder, type Inquiry, is, say } from "../../../../explain/explanation.ts";
import { claimedCause } from "../../../../explain/causes/cause.ts";
import { avoidanceOf } from "./absence.ts";
import { explainUndelivered, namesFault } from "../../../../explain/causes/undelivered.ts";
import { eventOf } from "../../../../explain/causes/acts.ts";
import { latencyOf } from "../../../../explain/waits/links.ts";
import { intervalsAt } from "../../../../trace/faults/in-force.ts";
import { describeCommonReplicas } from "./common-replica.ts";
import { describeKeptAway } from "./kept-away.ts";
import { describeEarlierLoss } from "./lost-write.ts";
import { harmsBehind, holdingBackAt, stillHoldingBack, tenuresOf } from "./lost-copy.ts";
import { holderOf, listingOf } from "../../../../trace/keys/holdings.ts";
import { valuesRead } from "../../../../trace/keys/requests.ts";
import { flowOf } from "../flow.ts";
import type { Acknowledged, Answer, Read } from "./key-story.ts";
import type { Claim } from "../../../../explain/claims/claim.ts";
import { claiming, type Sentence } from "../../../../explain/claims/sentence.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { lifetimesOf } from "../../../../trace/faults/intervals.ts";
import { detailOf, isLab } from "../../../../events/typed.ts";

export function explainStaleRead(inquiry: Inquiry, read: Read, missed: Acknowledged): Draft {
  const { key, node } = read.flow;
  return {
    question: `Why did the read of ${key} at ${node} miss ${describeVersion(missed.write)}?`,
    ...(describeLoss(inquiry, read, missed) ?? describeQuorums(inquiry, read, missed)),
  };
}

type Reasons = Omit<Draft, "question">;

/** The quorums are not to blame for a lost write. One that a node may only hold back is not known to be lost. */
function describeLoss(inquiry: Inquiry, read: Read, missed: Acknowledged): Reasons | null {
  const { eventLog } = inquiry;
  if (stillHoldingBack(eventLog, tenuresOf(eventLog, read.flow.key, missed.write.dot)).length > 0)
    return null;
  return describeEarlierLoss(inquiry, [read.flow.began, read.reply], missed.reply, lacking(read, missed));
}

function describeQuorums(inquiry: Inquiry, read: Read, missed: Acknowledged): Reasons {
  const { flow, reply, answers } = read;
  const version = describeVersion(missed.write);
  const writers = detailOf(missed.reply, "reply").answered ?? [];
  const readers = answers.map(({ node }) => node);
  const common = readers.filter((node) => writers.includes(node));
  const quorums = [
    is(missed.reply, { has: { ok: true, answered: writers } }),
    is(reply, { has: { answered: readers } }),
  ];
  const kept = (node: string): Claim => ({
    kind: "count",
    of: keeping(missed, node),
    least: 1,
    before: missed.reply.id,
  });
  const holding = answers.filter(({ node, event }) => holdingBackAt(inquiry.eventLog, node, event));
  const overlap =
    common.length === 0
      ? [claiming("The two quorums have no replica in common.", ...quorums)]
      : [...Map.groupBy(common, (node) => holding.some((each) => each.node === node))].map(
          ([isHeld, nodes]) =>
            claiming(
              isHeld
                ? `${listed(nodes)} ${nodes.length === 1 ? "was holding its" : "were holding their"} intact rows back, and did not serve ${version}.`
                : `${listed(nodes)} no longer had ${version}.`,
              ...nodes.map(kept),
              lacking(read, missed),
            ),
        );
  const lacks = answers.map((answer) => ({
    reading: answer.event,
    reasons: absenceAt(inquiry, read, answer, missed),
  }));
  const keptAway = describeKeptAway(
    inquiry,
    { key: flow.key, write: missed.write, version, when: "At the read" },
    lacks.filter(({ reading }) => flow.owners.includes(reading.node)),
  );
  const slowLinks = lacks.flatMap(
    ({ reading, reasons }) => slowLinkOf(inquiry, missed, reading, reasons) ?? [],
  );
  const absences = [...lacks.flatMap(({ reasons }) => reasons), ...keptAway.faults];
  return {
    answer: [
      ...(namesFault(inquiry, absences)
        ? claimedCause(inquiry.eventLog, withoutPowerCutKills(inquiry, absences), missed.reply, flow.began.at)
        : []),
      ...slowLinks.map(({ answer }) => answer),
      ...keptAway.answer,
      claiming(
        `The write was acknowledged by ${listed(writers)}, and the read was served by ${listed(readers)}.`,
        ...quorums,
      ),
      ...overlap,
      ...describeCommonReplicas(
        inquiry.eventLog,
        common.filter((node) => !holding.some((each) => each.node === node)),
        { key: flow.key, dot: missed.write.dot, began: flow.began, reply },
      ),
      ...standInsOf(inquiry, "write", missed.reply),
      ...standInsOf(inquiry, "read", reply),
    ],
    sentences: inquiry.inTime([
      say(
        claiming(
          `${missed.reply.node} acknowledged ${version} to its client when ${listed(writers)} had stored it.`,
          quorums[0]!,
          ...writers.map(kept),
        ),
        missed.reply,
      ),
      say(
        claiming(
          `The read at ${flow.node} began ${duration(flow.began.at - leftAt(missed.reply))} after the acknowledgement.`,
          inOrder(missed.reply, flow.began),
        ),
        flow.began,
      ),
      ...absences,
      ...slowLinks.map(({ step }) => step),
      inquiry.tell(reply, lacking(read, missed)),
    ]),
  };
}

/** A kill that tears the disk is one fault, the power cut. If that is named, the kill needs no clause. */
function withoutPowerCutKills({ eventLog }: Inquiry, reasons: readonly Sentence[]): Sentence[] {
  const named = new Set(reasons.flatMap(({ events }) => events));
  return reasons.filter(({ events }) => {
    const act = eventOf(eventLog, events.at(-1) ?? 0);
    if (act === undefined || !isLab(act, "kill")) return true;
    const { tear } = lifetimesOf(eventLog).at(holderOf(act), act);
    return tear === undefined || !named.has(tear.id);
  });
}

/** A second sufficient cause: the link on which the write was lost, or never sent, was also too slow for this reading. */
function slowLinkOf(
  inquiry: Inquiry,
  { write }: Acknowledged,
  reading: RecordedEvent,
  reasons: readonly Sentence[],
): { answer: Sentence; step: Sentence } | undefined {
  const { eventLog } = inquiry;
  const stored = eventLog.event(write.stored);
  if (stored === undefined || !namesFault(inquiry, reasons)) return undefined;
  const [from, to] = [stored.node, reading.node];
  const link = intervalsAt(eventLog, stored).find(
    (each) => each.kind === "link" && each.link === `${from}>${to}`,
  );
  const change = link && eventOf(eventLog, link.event);
  if (link?.kind !== "link" || change === undefined) return undefined;
  const [{ least }, elapsed] = [latencyOf(link.settings), reading.at - stored.at];
  const isNamed = !link.isBlocked && reasons.some(({ events }) => events.includes(change.id));
  if (least <= elapsed || isNamed) return undefined;
  const claims = [
    is(change, { name: "link", has: { from, to, settings: { latency: link.settings["latency"]! } } }),
    inOrder(change, stored, reading),
  ];
  const words = `The link from ${from} to ${to} was also too slow: it took at least ${duration(least)}, and ${to} was read ${duration(elapsed)} after the write.`;
  return { answer: claiming(words, ...claims), step: inquiry.tell(change, ...claims) };
}

/** Quorums with R + W > N can miss each other if one counts stand-ins. Nothing is said of one that counted none. */
function standInsOf({ eventLog }: Inquiry, what: "read" | "write", reply: RecordedEvent): Sentence[] {
  const { answered = [] } = detailOf(reply, "reply");
  // A write may read first, and a read may write back. Those messages are not its quorum.
  const wanted = what === "read" ? "read" : "hint";
  const legs = flowOf(eventLog, reply.request!)?.legs.filter(({ kind }) => kind === wanted) ?? [];
  const standIns = legs.filter(
    ({ counted, hintFor, to }) => counted && hintFor !== null && answered.includes(to),
  );
  if (standIns.length === 0) return [];
  const pairs = new Set(standIns.map(({ to, hintFor }) => `${to} was the fallback node for ${hintFor!}`));
  return [
    claiming(
      `The ${what} had a sloppy quorum: ${listed([...pairs])}.`,
      is(reply, { has: { answered } }),
      ...standIns.map(({ sent, to, hintFor }) =>
        is(eventLog.event(sent)!, { peer: to, mentions: [hintFor] }),
      ),
    ),
  ];
}

/** The sort of event at which a node stores the write, as its own copy or as a hint. */
const keeping = ({ write, reply }: Acknowledged, node: string) =>
  ({ node, name: ["stored", "hint-kept"], key: reply.key, mentions: [write.dot] }) as const;

/** That the read did not return the value, or if another write has the same value, the version. */
function lacking({ reply }: Read, { write: { value, dot } }: Acknowledged): Claim {
  const lacks = value === null ? [] : [valuesRead(reply)?.includes(value) === true ? dot : value];
  return is(reply, { name: "reply", lacks });
}

function absenceAt(inquiry: Inquiry, read: Read, { node, event }: Answer, missed: Acknowledged): Sentence[] {
  const { write, reply } = missed;
  const { eventLog } = inquiry;
  const events = eventsOfRequest(eventLog, reply.request!);
  const had = events.find(
    (each) => each.node === node && timeOrder(each, event) < 0 && ["stored", "hint-kept"].includes(each.name),
  );
  if (had !== undefined) {
    const tenure = tenuresOf(eventLog, reply.key!, write.dot).findLast(
      (each) => each.node === node && each.lost !== undefined && timeOrder(each.lost, event) < 0,
    );
    const harms = tenure === undefined ? [] : harmsBehind(eventLog, tenure);
    const listing = tenure?.lost !== undefined && listingOf(tenure.lost) !== null ? [tenure.lost] : [];
    const decision = holdingBackAt(eventLog, node, event);
    return [
      say(
        claiming(
          `${node} had stored the write${had.name === "stored" ? "" : " as a hint"}, but ${decision ? "did not serve" : "no longer had"} it at the read.`,
          is(had, keeping(missed, node)),
          inOrder(had, event),
        ),
        had,
      ),
      ...[...new Set([...harms, ...(decision ? [decision] : listing)])].map((loss) =>
        inquiry.tell(loss, inOrder(loss, event)),
      ),
    ];
  }
  const copy = events.findLast(
    (each) =>
      each.name === "REPLICATE" && each.type === "send" && each.peer === node && timeOrder(each, event) < 0,
  );
  const stored = eventLog.event(write.stored);
  // A node that got the key only later was not avoided.
  const isNewOwner =
    read.flow.owners.includes(node) && flowOf(eventLog, reply.request!)?.owners.includes(node) === false;
  const reasons = copy
    ? explainUndelivered(inquiry, copy, event)
    : stored && !isNewOwner
      ? avoidanceOf(inquiry, node, stored, stored)
      : [];
  if (reasons.length > 0) return reasons;
  const span = { after: write.stored, before: event.id };
  const unstored: Claim = { kind: "none", of: keeping(missed, node), ...span };
  const absence = copy
    ? claiming(`${node} had received the write, but not stored it.`, {
        kind: "arrived",
        send: copy.id,
        before: event.id,
      })
    : claiming(`The write had not been sent to ${node}.`, {
        kind: "none",
        of: { type: "send", name: "REPLICATE", peer: node, request: reply.request },
        ...span,
      });
  return [say(claiming(absence, unstored), event)];
}
