import { expect, it } from "vitest";
import { claiming } from "../../../../shared/explain/claims/sentence.ts";
import { inOrder } from "../../../../shared/explain/explanation.ts";
import { prove } from "../../../../shared/explain/steps/proof.ts";
import { withNewIds } from "../../../../shared/explain/stored.ts";
import { proofOf } from "../../../../shared/trace/proof.ts";
import { ProgramRun } from "../../pictures/story/program-run.ts";

const run = new ProgramRun("broadcast", 2);
const first = run.send("n0", "n1", { type: "a" });
const second = run.send("n0", "n1", { type: "b" });
const proof = prove(run.events, "It failed.", () => ({
  sentences: [
    claiming("B came first.", inOrder(second, first)),
    claiming("A came first.", inOrder(first, second)),
  ],
  steps: [],
  nodes: [],
}));

it("leaves out a false sentence", () => {
  expect(proof).toMatchObject({
    headline: "It failed",
    text: "It failed. A came first.",
    claims: { tested: 2, failed: [expect.stringContaining("the order was different")] },
  });
});

it("keeps the judge's words when the explainer throws", () => {
  expect(prove(run.events, "It is invalid.", () => JSON.parse("{") as never).headline).toBe("It is invalid");
});

it("keeps the events of each sentence in a recording, and in a part of it", () => {
  const event = run.lab("workload-failed", proof);
  expect(proofOf(event.detail)).toEqual(proof);
  expect(proofOf(withNewIds(event, new Map([[second.id, 1]])).detail)?.sentences?.[1]?.events).toEqual([1]);
  expect(proofOf({ headline: "An old one" })).not.toHaveProperty("sentences");
});
