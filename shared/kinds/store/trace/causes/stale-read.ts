/**
 * Explains a stale read: one that missed a write which was acknowledged before it began. The explanation has that
 * acknowledgement, and for each replica that answered the read, the reason why the write was not there.
 */
import { listed } from "../../../../text/listed.ts";
import { duration } from "../../../../text/time.ts";
import { holderOf } from "../../../../trace/holdings.ts";
import { eventsOfRequest, holdingsOf } from "../../../../trace/subjects.ts";
import { describeVersion } from "../../../../trace/describe-version.ts";
import { type Explanation, type Inquiry, say, type Sentence } from "../../../../trace/causes/explanation.ts";
import { avoidanceOf, hindranceOf } from "../../../../trace/causes/hindrance.ts";
import type { Acknowledged, Answer, Read } from "./key-story.ts";
import { detailOf } from "../../../../trace/typed.ts";

export function explainStaleRead(inquiry: Inquiry, read: Read, missed: Acknowledged): Explanation {
  const { flow, reply, answers } = read;
  const version = describeVersion(missed.write);
  const writers = detailOf(missed.reply, "reply").answered ?? [];
  const readers = answers.map(({ node }) => node);
  const common = readers.filter((node) => writers.includes(node));
  const overlap =
    common.length === 0
      ? "The two quorums have no replica in common."
      : `${listed(common)} no longer had the write.`;
  return {
    question: `Why did the read of ${flow.key} at ${flow.node} miss ${version}?`,
    answer: `The write was acknowledged by ${listed(writers)}, and the read was answered by ${listed(readers)}. ${overlap}`,
    sentences: inquiry.inTime([
      say(
        `${missed.reply.node} acknowledged ${version} to its client when ${listed(writers)} had stored it.`,
        missed.reply,
      ),
      say(
        `The read at ${flow.node} began ${duration(flow.began.at - missed.reply.at)} after the acknowledgement.`,
        flow.began,
      ),
      ...answers.flatMap((answer) => absenceAt(inquiry, answer, missed)),
      inquiry.tell(reply),
    ]),
  };
}

function absenceAt(inquiry: Inquiry, { node, event }: Answer, { write, reply }: Acknowledged): Sentence[] {
  const { history } = inquiry;
  const events = eventsOfRequest(history, reply.request!);
  const had = events.find(
    (each) => each.node === node && each.at <= event.at && ["stored", "hint-kept"].includes(each.name),
  );
  if (had !== undefined) {
    const loss = holdingsOf(history).find(
      (each) => holderOf(each) === node && each.at >= had.at && each.at <= event.at,
    );
    return [
      say(
        `${node} had stored the write${had.name === "stored" ? "" : " as a hint"}, but no longer had it at the read.`,
        had,
      ),
      ...(loss === undefined ? [] : [inquiry.tell(loss)]),
    ];
  }
  const copy = events.findLast(
    ({ name, type, peer, at }) => name === "REPLICATE" && type === "send" && peer === node && at <= event.at,
  );
  const stored = history.event(write.stored);
  const reasons = copy ? hindranceOf(inquiry, copy, event) : stored ? avoidanceOf(inquiry, stored, node) : [];
  if (reasons.length > 0) return reasons;
  return [
    say(
      copy ? `${node} had received the write, but not stored it.` : `The write had not been sent to ${node}.`,
      event,
    ),
  ];
}
