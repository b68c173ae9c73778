/** With R + W > N, the stale reads of a storm come from sloppy quorums. Why names their stand-ins. */
import { expect, it } from "vitest";
import { detailOf } from "../../../../shared/events/typed.ts";
import { findingsOf, questionsAbout } from "../../../../shared/explain/causes/questions.ts";
import { finish } from "../../../../shared/work.ts";
import { sweepSeeds } from "../../../sweep.ts";
import { played } from "./played.ts";

/** Checks the answers about a run's stale reads, and counts the stand-ins in them. */
function checkStandIns(seed: number): number {
  const { inquiry, eventLog } = played("storm-requests", seed, ({ cluster, load, storm }) => {
    cluster.nodes = 4 + (seed % 4);
    Object.assign(load!, { rate: 15, prefixes: ["k"], r: 2, w: 2 });
    Object.assign(storm!, { longest: "8s", faults: ["partition", "kill", "duplicate"] });
  });
  let count = 0;
  for (const { event } of finish(findingsOf(inquiry)).filter(({ kind }) => kind === "stale read")) {
    const { answer } = questionsAbout(inquiry, event)[0]!.explain();
    const asked = eventLog.all.find(({ name, request }) => name === "request" && request === event.request);
    const { replicas } = detailOf(asked, "request");
    expect(answer, "a node stands in for one owner").not.toMatch(
      /(node-\d) was the fallback node[^.]*\1 was the fallback node/,
    );
    for (const [, standIn, owner] of answer.matchAll(/(node-\d) was the fallback node for (node-\d)/g)) {
      expect(replicas, answer).toContain(owner);
      expect(replicas, answer).not.toContain(standIn);
      count += 1;
    }
  }
  expect(inquiry.refuted).toEqual([]);
  return count;
}

it("a stand-in is not an owner, and stands in for one", () => {
  // In seed 147, a stand-in of the read had forwarded the write: it got the answer, but no copy.
  const seeds = [147, ...sweepSeeds(40, 3)];
  expect(Math.max(...seeds.map(checkStandIns))).toBeGreaterThan(0);
});
