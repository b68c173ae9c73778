import { expect, it } from "vitest";
import { checkedProof } from "../../../../shared/explain/anomalies/checked.ts";
import { inOrder, note, show, told } from "../../../../shared/explain/anomalies/told.ts";
import { proofOf, withNewIds } from "../../../../shared/trace/proof.ts";
import { ProgramRun } from "../../pictures/story/program-run.ts";

const run = new ProgramRun("broadcast", 2);
const [first, second] = [run.send("n0", "n1", { type: "a" }), run.send("n0", "n1", { type: "b" })];
const right = told`A came first.`.with(inOrder(first, second), show(first, "hop", "A"));
const wrong = told`B came first`.with(inOrder(second, first), show(second, "hop", "B"), note(first, "late"));
const about = { value: null, nodes: [] };

it("leaves out a false sentence, its marks and the rest of its passage", () => {
  const passages = [[wrong, "So mend B."], [right]];
  expect(checkedProof(run.events, "", () => ({ headline: "It failed", passages, ...about }))).toEqual({
    headline: "It failed",
    text: "It failed. A came first.",
    sentences: [
      { text: "It failed.", events: [] },
      { text: "A came first.", events: [first.id, second.id] },
    ],
    steps: [{ event: first.id, role: "hop", label: "A" }],
    claims: { tested: 2, failed: [expect.stringContaining("the order was another")] },
    ...about,
  });
});

it("puts the judge's words in place of a false headline, and of an explainer that throws", () => {
  const proofs = [
    checkedProof(run.events, "It is invalid.", () => ({ headline: wrong, passages: [], ...about })),
    checkedProof(run.events, "It is invalid.", () => JSON.parse("{") as never),
  ];
  expect(proofs).toMatchObject([0, 1].map(() => ({ headline: "It is invalid", steps: [] })));
});

it("keeps the events of each sentence in a recording, and in a part of it", () => {
  const proof = checkedProof(run.events, "", () => ({
    headline: "It failed",
    passages: [[right]],
    ...about,
  }));
  const event = run.lab("workload-failed", proof);
  expect(proofOf(event.detail)).toEqual(proof);
  expect(proofOf(withNewIds(event, new Map([[second.id, 1]])).detail)?.sentences?.[1]?.events).toEqual([1]);
  expect(proofOf({ headline: "An old one" })).not.toHaveProperty("sentences");
});

it("leaves out what follows a false headline, because the judge may speak of another value", () => {
  const account = { headline: wrong, passages: [[right]], value: "17", nodes: ["n1"] };
  expect(checkedProof(run.events, "Value 3 is lost.", () => account)).toMatchObject({
    text: "Value 3 is lost.",
    steps: [],
    ...about,
  });
});
