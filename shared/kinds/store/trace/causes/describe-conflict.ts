/** Explains a conflict: first why neither write knew of the other, then the chain of events that proves it. */
import { duration } from "../../../../text/time.ts";
import type { Write } from "../../../../trace/versions.ts";
import type { ConflictProof, Reason, Side } from "../conflict.ts";
import { eventsOfKey } from "../../../../trace/subjects.ts";
import { describeWrite, describeVersion } from "../../../../trace/describe-version.ts";
import { faultBetween } from "../../../../trace/causes/apart.ts";
import { type Inquiry, say, type Sentence } from "../../../../trace/causes/explanation.ts";
import { sentenceAt } from "../../../../trace/causes/hindrance.ts";
import { detailOf } from "../../../../trace/typed.ts";

export interface ConflictDescription {
  /** One sentence. */
  readonly cause: string;
  /** What follows for a key that keeps siblings. */
  readonly bothStay: string;
  /** In the order of time. */
  readonly sentences: readonly Sentence[];
}

export function describeConflict(inquiry: Inquiry, proof: ConflictProof): ConflictDescription {
  const { history } = inquiry;
  const [first, second] = proof.sides.toSorted(
    (a, b) => a.write.at - b.write.at || a.write.stored - b.write.stored,
  ) as [Side, Side];
  // A fault is not to blame if the first value arrived all the same, and the second client did not read it.
  const hadArrived = eventsOfKey(history, proof.key).some(
    (each) =>
      each.node === second.write.node &&
      each.at <= second.write.at &&
      detailOf(each, "stored").dot === first.write.dot,
  );
  const [a, b] = [first, second].map(({ write }) => history.event(write.stored)!);
  const fault = hadArrived ? null : faultBetween(history, a!, b!);
  const reasons = [first, second].flatMap(({ blindness }) =>
    blindness.kind === "apart" && blindness.reason !== null ? blindness.reason.event : [],
  );
  return {
    cause:
      fault === null
        ? describeUnseen(second, first.write)
        : `${fault.description}, so neither write knew of the other.`,
    bothStay: `Neither ${describeVersion(first.write)} nor ${describeVersion(second.write)} replaces the other. So both stay, until a client reads them and writes again.`,
    sentences: inquiry.inTime([
      ...[...reasons, ...(fault === null ? [] : [fault.event])].flatMap((id) => sentenceAt(inquiry, id)),
      writeSentence(inquiry, first.write, ""),
      writeSentence(inquiry, second.write, unseenClause(second, first.write)),
    ]),
  };
}

const writeSentence = ({ history }: Inquiry, write: Write, more: string): Sentence =>
  say(
    `A client ${describeWrite(write)} at ${write.node}${more}.`,
    history.event(write.request ?? 0),
    history.event(write.stored),
  );

function unseenClause({ blindness }: Side, other: Write): string {
  if (blindness.kind === "earlier") return "";
  if (blindness.kind === "apart") return `, which did not have ${describeVersion(other)} yet`;
  return blindness.context.length === 0
    ? ", without reading the key first"
    : `, but had read only an older value`;
}

/** The cause when no fault stood between the writes. */
function describeUnseen({ write, blindness }: Side, other: Write): string {
  const [own, missed] = [describeVersion(write), describeVersion(other)];
  if (blindness.kind !== "apart")
    return `The second client had not read ${missed}, and a write replaces only what its client has read.`;
  return `${write.node} took ${own} before it had ${missed}${describeLateness(blindness.reason, write)}.`;
}

function describeLateness(reason: Reason | null, write: Write): string {
  if (reason?.kind === "late") return `, which arrived ${duration(reason.from - write.at)} later`;
  return reason?.kind === "lost" ? ", which was lost on its way" : "";
}
