import { expect, it } from "vitest";
import { questionsAbout } from "../../../../../../shared/explain/causes/questions.ts";
import { storeMessageStyles } from "../../../../../../shared/kinds/store/story/messages.ts";
import { raftMeaning } from "../../../../../../shared/kinds/store/trace/raft/sentences.ts";
import { played } from "../../../../explain/causes/played.ts";
import { TraceBuilder } from "../../../../trace/events.ts";

it.each([
  [{ refusal: "has-voted" }, "no: has voted", ": it has voted already"],
  [{}, "no", ""],
  [{ refusal: "of-a-later-version" }, "no", ""],
])("a refusal with %o is drawn as “%s”", (reason, label, clause) => {
  const send = new TraceBuilder().send("A", "B", "reply");
  const reply = { ...send, name: "VOTE_REPLY", detail: { group: 0, term: 2, granted: false, ...reason } };
  expect(storeMessageStyles["VOTE_REPLY"]!.words!(reply)).toBe(label);
  expect(raftMeaning(reply)).toBe(`The sender refuses its vote in term 2${clause}.`);
});

it("the explanation of an election says why the winner refused its rival", () => {
  const { inquiry, find } = played("24-several-nodes-keep-the-data");
  const { sentences } = questionsAbout(inquiry, find('node:B "role":"leader"')[0]!)[0]!.explain();
  expect(sentences.map(({ words }) => words)).toContainEqual(expect.stringContaining("its own log is newer"));
  expect(inquiry.refuted).toEqual([]);
});
