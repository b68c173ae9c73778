/** With R + W > N, the stale reads of a storm come from sloppy quorums. Why names their stand-ins. */
import { expect, it } from "vitest";
import { detailOf } from "../../../../shared/events/typed.ts";
import { findingsOf, questionsAbout } from "../../../../shared/explain/causes/questions.ts";
import { Inquiry } from "../../../../shared/explain/explanation.ts";
import { finish } from "../../../../shared/work.ts";
import { sweepSeeds } from "../../../sweep.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { recorded } from "../../trace/events.ts";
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
  expect(Math.max(...sweepSeeds(40, 3).map(checkStandIns))).toBeGreaterThan(0);
});

it("a fallback node that forwarded the write got its response, but was not sent the write", async () => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 4, preset: "lab" });
  const { replicas } = await lab.call("data.put", { node: "node-1", key: "k", value: "old", w: 3 });
  const forwarder = ["node-1", "node-2", "node-3", "node-4"].find((node) => !replicas.includes(node))!;
  await lab.call("data.put", { node: forwarder, key: "k", value: "new", w: 3 });
  await lab.call("partition.make", { kind: "isolate", node: forwarder });
  await lab.pass(10_000);
  await lab.call("data.get", { node: forwarder, key: "k", r: 1, sloppy: true });
  const { eventLog, causality } = recorded(lab.recorded());
  const inquiry = new Inquiry(eventLog, causality);
  const [stale] = finish(findingsOf(inquiry)).filter(({ kind }) => kind === "stale read");
  const { sentences } = questionsAbout(inquiry, stale!.event)[0]!.explain();
  expect(sentences.map(({ words }) => words)).toContain(`The write had not been sent to ${forwarder}.`);
  expect(inquiry.refuted).toEqual([]);
});
