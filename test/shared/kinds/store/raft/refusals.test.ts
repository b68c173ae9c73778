import { expect, it } from "vitest";
import { Group, type Message } from "./group.ts";

const end = { term: 1, lastIndex: 1, lastTerm: 1 };
const preVote = { kind: "PRE_VOTE", round: 1, ...end } as const;
const vote = { kind: "VOTE", transfer: true, ...end } as const;

it.each<[string, string, Message]>([
  ["newer-term", "b", { ...preVote, term: 0 }],
  ["newer-term", "b", { ...vote, term: 0 }],
  ["leads", "a", preVote],
  ["hears-leader", "b", preVote],
  ["has-voted", "b", vote],
  ["newer-log", "b", { ...vote, term: 2, lastIndex: 0, lastTerm: 0 }],
])("a refusal says %s at %s", (refusal, voter, question) => {
  const group = new Group("abc").elect("a");
  group.at(voter).receive("c", question);
  expect(group.mail).toMatchObject([{ message: { granted: false, refusal } }]);
});
