/** Explains a new Raft leader: what started its election, who voted, and who refused. */
import { nodeList } from "../../../../explain/causes/cause.ts";
import { type Draft, type Inquiry, is } from "../../../../explain/explanation.ts";
import { claiming, type Sentence } from "../../../../explain/claims/sentence.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf, fieldOf } from "../../../../events/typed.ts";
import { describeTrigger } from "./election-trigger.ts";
import { pastOf } from "./majority.ts";

export function explainElection(inquiry: Inquiry, elected: RecordedEvent): Draft {
  const [{ node }, { group = 0, term = 0 }] = [elected, detailOf(elected, "raft-role")];
  const past = pastOf(inquiry, elected, group);
  const votes = past.filter(
    (each) =>
      each.type === "receive" &&
      detailOf(each, "VOTE_REPLY").granted === true &&
      fieldOf(each, "term") === term,
  );
  const voters = votes.flatMap(({ peer }) => peer ?? []);
  const won = claiming(
    `${node} won the election for term ${term}${voters.length === 0 ? "" : `: ${nodeList(voters)} voted for it`}.`,
    is(elected, { has: { role: "leader", term } }),
    ...votes.map((vote) => is(vote, { node, has: { granted: true, term } })),
  );
  const { answer, sentences } = describeTrigger(inquiry, elected);
  return {
    question: `Why did ${node} become the leader?`,
    answer: [...answer, won],
    sentences: inquiry.inTime([
      ...sentences,
      ...describeRefusals(inquiry, past, term),
      ...[...votes, elected].map((each) => inquiry.tell(each)),
    ]),
  };
}

/** The votes that the new leader was refused, and that it refused its rivals, in its election and a failed one just before. */
function describeRefusals(inquiry: Inquiry, past: readonly RecordedEvent[], won: number): Sentence[] {
  const led = past
    .map((each) => detailOf(each, "raft-role"))
    .findLast(({ leader, term = won }) => leader != null && term < won);
  const first = Math.max(won - 1, (led?.term ?? 0) + 1);
  return past.flatMap((reply) => {
    const { refusal, term = 0 } = detailOf(reply, "VOTE_REPLY");
    if (refusal === undefined || reply.type === "lost" || term < first) return [];
    return inquiry.tell(reply, is(reply, { has: { refusal } }));
  });
}
