/** Explains the loss of an acknowledged write: why it had so few copies, and what destroyed them. */
import { listed } from "../../../../text/listed.ts";
import { nodeList } from "../../../../explain/causes/cause.ts";
import { type Draft, inOrder, type Inquiry, is } from "../../../../explain/explanation.ts";
import type { Claim } from "../../../../explain/claims/claim.ts";
import { claiming, type Sentence } from "../../../../explain/claims/sentence.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { timeOrder } from "../../../../trace/event-log.ts";
import { endsProcess, holderOf, listingOf } from "../../../../trace/keys/holdings.ts";
import { beginsStrong, isReply } from "../../../../trace/clients/requests.ts";
import { assignmentOf } from "../../../../trace/keys/requests.ts";
import { eventsOfRequest } from "../../../../trace/search/subjects.ts";
import { detailOf, isLab } from "../../../../events/typed.ts";
import { outlineOf } from "../../../../trace/outline/outline.ts";
import { flowOf } from "../flow.ts";
import { isSeen, merged, partsOf } from "../replicas/contexts.ts";
import { explainConflict } from "./explain-conflict.ts";
import { keyStoryOf, repeatedDotIn } from "./key-story.ts";
import { harmsBehind, harmsToEntry, isPowerCut, stillHoldingBack, tenuresOf } from "./lost-copy.ts";
import { describeMisses, nounOf, storesOf } from "./write.ts";
import { isExit } from "../../../../trace/faults/processes.ts";

/** `end`: the event that destroyed the last copy. */
export function explainLostWrite(inquiry: Inquiry, began: RecordedEvent, end: RecordedEvent): Draft {
  const { eventLog } = inquiry;
  const question = `Why was the acknowledged ${nounOf(began)} of ${began.key ?? "a key"} lost?`;
  const events = began.request === undefined ? [] : eventsOfRequest(eventLog, began.request);
  const [flow, reply] = [began.request && flowOf(eventLog, began.request), events.find(isReply)];
  if (beginsStrong(began) && reply !== undefined)
    return { question, ...describeLostEntry(inquiry, began, reply, end) };
  const { dot: own = repeatedDotIn(events) } = detailOf(storesOf(events)[0], "stored");
  if (!flow || reply === undefined || own === undefined)
    return {
      question,
      answer: [describeEnd(inquiry, [end])],
      sentences: [inquiry.tell(began), inquiry.tell(end)],
    };
  const { attempts } = keyStoryOf(inquiry, flow.key);
  const [dot, discarded] = [attempts.survivorOf(own), attempts.discardOf(own, end)];
  if (discarded !== undefined) {
    const { answer, comparison, sentences } = explainConflict(inquiry, flow.key, discarded);
    return { question, answer, comparison, sentences: inquiry.inTime([...sentences, inquiry.tell(reply)]) };
  }
  const tenures = tenuresOf(eventLog, flow.key, dot).filter(({ gained }) => timeOrder(gained, end) < 0);
  const isHeldToEnd = tenures.some(
    ({ lost }) => !lost || (timeOrder(lost, end) >= 0 && listingOf(lost) !== null),
  );
  const replaced = isHeldToEnd ? null : describeLostHeir(inquiry, began, dot);
  if (replaced !== null) return { question, ...replaced };
  const byNode = [...Map.groupBy(tenures, ({ node }) => node).values()];
  const firsts = byNode.map(([first]) => first!.gained);
  // Old recordings do not name the versions of a handover, but the node of the end had a copy in any case.
  const holders = [...new Set([...firsts.map(({ node }) => node), holderOf(end)])];
  const others = flow.owners.filter((owner) => !holders.includes(owner));
  const misses = describeMisses(inquiry, flow, others, end);
  const { value } = detailOf(began, "request");
  const { answered = [] } = detailOf(reply, "reply");
  const what = typeof value !== "string" ? `The ${nounOf(began)} of ${flow.key}` : `${flow.key} = ${value}`;
  const stored = claiming(
    `${what} was stored ${holders.length < flow.owners.length ? "only " : ""}on ${nodeList(holders)}${answered.length === 1 ? ", and W was 1" : ""}.`,
    ...firsts.map((each) =>
      is(each, each.key ? { key: flow.key, mentions: [dot] } : { mentions: [flow.key] }),
    ),
    {
      kind: "none",
      of: { node: others, name: "stored", key: flow.key, mentions: [dot] },
      after: began.id,
      before: end.id,
    },
  );
  // A fault after which the node got the write again has done no harm.
  const acts = byNode.flatMap((own) => harmsBehind(eventLog, own.at(-1)!)).sort(timeOrder);
  if (!acts.some((act) => holderOf(act) === holderOf(end))) acts.push(end);
  const heldBack = stillHoldingBack(eventLog, tenures).map((decision) =>
    claiming(
      `${decision.node} still holds its intact rows back, and the recording does not show whether this write is among them.`,
      is(decision, { has: { oldKeys: "held back" } }),
    ),
  );
  return {
    question,
    answer: [
      stored,
      ...misses.answer,
      claiming(describeEnd(inquiry, acts), inOrder(began, end)),
      ...heldBack,
    ],
    sentences: inquiry.inTime([
      ...[began, ...firsts, reply, ...acts].map((each) => inquiry.tell(each)),
      ...misses.sentences,
    ]),
  };
}

type Reasons = Omit<Draft, "question">;

/** Explains the loss of a write by that of the latest write that had replaced it. Null if no such write is lost. */
function describeLostHeir(inquiry: Inquiry, began: RecordedEvent, dot: string): Reasons | null {
  const { eventLog } = inquiry;
  const later = outlineOf(eventLog).rows.filter(
    ({ kind, subject, events }) => kind === "loss" && subject.key === began.key && events[1]! > began.id,
  );
  for (const { events } of later.sort((a, b) => b.events[1]! - a.events[1]!)) {
    const [end, heir] = events.map((id) => eventLog.event(id));
    const [stored] = heir?.request === undefined ? [] : storesOf(eventsOfRequest(eventLog, heir.request));
    const { context = [] } = detailOf(stored, "stored");
    if (!end || !heir || !stored || !isSeen(dot, merged([context.map(partsOf)]))) continue;
    const { answer, sentences, ...rest } = explainLostWrite(inquiry, heir, end);
    const words = `It was replaced by the ${nounOf(heir)} of ${assignmentOf(heir)}, which is lost too.`;
    return {
      ...(rest.comparison && { comparison: rest.comparison }),
      answer: [claiming(words, is(stored, { has: { context } }), inOrder(began, stored)), ...answer],
      sentences: inquiry.inTime([inquiry.tell(began), ...sentences]),
    };
  }
  return null;
}

function describeLostEntry(
  inquiry: Inquiry,
  began: RecordedEvent,
  reply: RecordedEvent,
  end: RecordedEvent,
): Reasons {
  const [{ eventLog }, request] = [inquiry, began.request!];
  const appends = eventsOfRequest(eventLog, request).filter(
    (each) => each.name === "raft-append" && timeOrder(each, end) < 0,
  );
  const lasts = [...new Map(appends.map((each) => [each.node, each])).values()];
  const acts = lasts.flatMap((append) => harmsToEntry(eventLog, append, request, end)).sort(timeOrder);
  if (!acts.some((act) => holderOf(act) === holderOf(end))) acts.push(end);
  const stored = claiming(
    `The ${nounOf(began)} was in the Raft log of ${nodeList(lasts.map(({ node }) => node))}.`,
    ...lasts.map((append) => is(append, { name: "raft-append", mentions: [request] })),
  );
  return {
    answer: [...(lasts.length > 0 ? [stored] : []), describeEnd(inquiry, acts)],
    sentences: inquiry.inTime([...new Set([began, reply, ...acts, end])].map((each) => inquiry.tell(each))),
  };
}

/**
 * Explains a stale read by the loss of the write that it missed. `missed`: the reply to that write. `lacking`: that the read
 * did not return it. Null unless the last copy was gone when the read began.
 */
export function describeEarlierLoss(
  inquiry: Inquiry,
  [began, reply]: readonly [began: RecordedEvent, reply: RecordedEvent],
  missed: RecordedEvent,
  lacking: Claim,
): Reasons | null {
  const { eventLog } = inquiry;
  const loss = outlineOf(eventLog).rows.find(
    ({ kind, events }) => kind === "loss" && events[2] === missed.id,
  );
  const [end, asked] = loss?.events.map((id) => eventLog.event(id)) ?? [];
  if (end === undefined || asked === undefined || timeOrder(end, began) > 0) return null;
  const { answer, sentences } = explainLostWrite(inquiry, asked, end);
  const words = "The write was lost before the read began, so no quorum could return it.";
  return {
    answer: [claiming(words, inOrder(asked, end, began), lacking), ...answer],
    sentences: inquiry.inTime([...sentences, inquiry.tell(began), inquiry.tell(reply, lacking)]),
  };
}

/** `acts`: what destroyed the copies. */
function describeEnd(inquiry: Inquiry, acts: readonly RecordedEvent[]): Sentence {
  const nodesOf = (isKind: (act: RecordedEvent) => boolean) => [
    ...new Set(acts.filter(isKind).map(holderOf)),
  ];
  const wiped = nodesOf((act) => isLab(act, "wipe"));
  const dark = nodesOf(isPowerCut);
  const others = acts.filter(
    (act) => !isLab(act, "wipe") && !isPowerCut(act) && !(endsProcess(act) && dark.includes(holderOf(act))),
  );
  const clauses = others.map((each) => {
    const node = holderOf(each);
    if (isLab(each, "kill") || isExit(each)) return `${node} went down and came back without it`;
    if (each.name === "raft-recovery") return "a forced recovery continued from a replica that lacked it";
    if (each.name === "recovered" || each.name === "start") return `${node} restarted without it`;
    return inquiry.tell(each).words.replace(/^The /, "the ").replace(/\.$/, "");
  });
  if (dark.length > 0)
    clauses.push(
      `${nodeList(dark)} lost ${dark.length === 1 ? "its power before it" : "their power before they"} had flushed it`,
    );
  if (wiped.length > 0)
    clauses.push(
      `the ${wiped.length === 1 ? "disk" : "disks"} of ${nodeList(wiped)} ${wiped.length === 1 ? "was" : "were"} wiped`,
    );
  return claiming(`Then ${listed(clauses)}.`, ...acts.map((each) => is(each, { name: each.name })));
}
