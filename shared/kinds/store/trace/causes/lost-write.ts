/** Explains the loss of an acknowledged write: why it had so few copies, and what destroyed them. */
import { listed } from "../../../../text/listed.ts";
import { actsOn } from "../../../../explain/causes/acts.ts";
import { nodeList } from "../../../../explain/causes/cause.ts";
import { type Draft, inOrder, type Inquiry, is } from "../../../../explain/explanation.ts";
import { claiming, type Sentence } from "../../../../explain/claims/sentence.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { timeOrder } from "../../../../trace/event-log.ts";
import { holderOf } from "../../../../trace/keys/holdings.ts";
import { isReply } from "../../../../trace/clients/requests.ts";
import { eventsOfKey, eventsOfRequest } from "../../../../trace/search/subjects.ts";
import { detailOf, isLab } from "../../../../events/typed.ts";
import { flowOf } from "../flow.ts";
import { copiesIn, reportOf } from "../replicas/reports.ts";
import { describeMisses, nounOf, storesOf } from "./write.ts";

/** `end`: the event that destroyed the last copy. */
export function explainLostWrite(inquiry: Inquiry, began: RecordedEvent, end: RecordedEvent): Draft {
  const { eventLog } = inquiry;
  const question = `Why was the acknowledged ${nounOf(began)} of ${began.key ?? "a key"} lost?`;
  const events = began.request === undefined ? [] : eventsOfRequest(eventLog, began.request);
  const [flow, reply] = [began.request && flowOf(eventLog, began.request), events.find(isReply)];
  const { dot } = detailOf(storesOf(events)[0], "stored");
  if (!flow || reply === undefined || dot === undefined)
    return {
      question,
      answer: [describeEnd(inquiry, [], end)],
      sentences: [inquiry.tell(began), inquiry.tell(end)],
    };
  const copies = eventsOfKey(eventLog, flow.key).filter((each) => {
    const report = timeOrder(each, end) < 0 ? reportOf(each) : null;
    return report !== null && copiesIn(report, flow.key).some(({ dots }) => dots?.includes(dot));
  });
  const firsts = [...Map.groupBy(copies, ({ node }) => node).values()].map(([first]) => first!);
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
  const acts = firsts.flatMap(({ node, at }) =>
    actsOn(eventLog, node, end).filter(
      (act) => act.at >= at && isLab(act, "wipe", "node-removed", "old-disk", "damage"),
    ),
  );
  return {
    question,
    answer: [stored, ...misses.answer, claiming(describeEnd(inquiry, acts, end), inOrder(began, end))],
    sentences: inquiry.inTime([
      ...[began, ...firsts, reply, ...acts, end].map((each) => inquiry.tell(each)),
      ...misses.sentences,
    ]),
  };
}

/** `acts`: what the lab had done to the disks of the holders before the end. */
function describeEnd(inquiry: Inquiry, acts: readonly RecordedEvent[], end: RecordedEvent): Sentence {
  const all = [...acts, end];
  const claims = all.map((each) => is(each, { name: each.name }));
  const nodes = [...new Set(all.map(holderOf))];
  if (all.every((each) => isLab(each, "wipe")))
    return claiming(
      nodes.length === 1
        ? `Then the disk of ${nodeList(nodes)} was wiped.`
        : `Then the disks of ${nodeList(nodes)} were wiped.`,
      ...claims,
    );
  const told = all.map((each) => {
    const node = holderOf(each);
    if (isLab(each, "kill", "exited")) return `${node} went down and came back without it`;
    if (each.name === "recovered" || each.name === "start") return `${node} restarted without it`;
    return inquiry.tell(each).words.replace(/^The /, "the ").replace(/\.$/, "");
  });
  return claiming(`Then ${listed(told)}.`, ...claims);
}
