/** The check of a live session: correct clusters pass, what the settings allow is said, and what is open is unknown. */
import { describe, expect, it } from "vitest";
import type { CommandParams } from "../../../../shared/contract/contract.ts";
import type { CheckResult } from "../../../../shared/events/checked.ts";
import { detailOf } from "../../../../shared/events/typed.ts";
import { episodesIn } from "../../../../shared/explain/episodes/episodes.ts";
import { pageEpisodesOf } from "../../../../shared/formats/export/episodes.ts";
import { HandEvents } from "../../../../shared/formats/saved-scenario/hand-events.ts";
import { savedScenario } from "../../../../shared/formats/saved-scenario/saved-scenario.ts";
import { pagesOf } from "../../../../shared/pictures/handouts/episodes/pages.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { Causality } from "../../../../shared/trace/order/causality.ts";
import { factsOf, outlineOf } from "../../../../shared/trace/outline/outline.ts";
import { checkSentences, describeCheck } from "../../../../shared/trace/words/check.ts";
import { sweepOver, sweepSeeds } from "../../../sweep.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { foundIn } from "./counts.ts";
import { checkedConflict, checkedSession, type VariantName, variants } from "./sessions.ts";

async function started(params: CommandParams<"cluster.new"> = {}): Promise<DrivenLab> {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 3, ...params });
  return lab;
}

const checked = async (lab: DrivenLab): Promise<CheckResult> => (await lab.call("check.run", {})).result!;
const said = (result: CheckResult): string => checkSentences(describeCheck(result)).join(" ");

describe.each(sweepOver(Object.keys(variants) as VariantName[], 2))("a correct cluster: %s", (name) => {
  it.each(sweepSeeds(1))("passes with seed %i, and is excused only by its settings", async (seed) => {
    const { lab, result } = await checkedSession(name, seed);
    expect(result.verdict, said(result)).toBe("holds");
    for (const { cause } of result.findings) if (cause) expect(variants[name].allows).toContain(cause);
    const { counts } = outlineOf(EventLog.of(lab.recorded()));
    expect(result).toMatchObject({ requests: counts.requests, failed: counts.failed });
    const conflicts = factsOf(EventLog.of(lab.recorded())).filter(({ kind }) => kind === "conflict");
    expect(result.findings.find(({ about }) => about === "siblings")?.examined ?? 0).toBe(conflicts.length);
    const found = foundIn(lab, result);
    expect(found.phases).toEqual(found.outline);
    expect(found.recording).toEqual(found.outline);
    if (found.check !== null) expect(found.outline).toEqual(found.check);
    if (counts.losses > 0) expect(describeCheck(result).outcome).toBe("allowed loss");
  });
});

it("counts what its clients saw, restores the cluster, and heads the exports", async () => {
  const lab = await started();
  await lab.call("load.set", { running: true, opsPerSecond: 20, to: "all" });
  await lab.call("capacity.set", { capacity: { rate: 100 } });
  await lab.pass(1_000);
  await lab.call("node.kill", { node: "node-3" });
  await lab.pass(1_500);
  const result = await checked(lab);
  const { load, capacity, nodes, checking } = lab.state();
  expect([load.running, capacity, checking, nodes[2]!.status]).toEqual([
    false,
    undefined,
    undefined,
    "running",
  ]);
  expect(result).toMatchObject({ verdict: "holds", requests: load.ok + load.failed, failed: load.failed });
  const [writes, reads] = result.findings;
  expect(writes!.examined + reads!.examined).toBe(load.ok);
  expect(said(result)).toMatch(/Requests were still failing: \d+ of the last 40\./);

  const eventLog = EventLog.of(lab.recorded());
  expect(eventLog.withIds(writes!.events).map(({ name }) => name)).toEqual(["request", "reply"]);
  const episodes = episodesIn({ eventLog, causality: new Causality(eventLog) }, []);
  expect(episodes.outline.rows.at(-1)).toMatchObject({ title: "Checked", outcome: "passed", check: result });
  expect(episodes.outline.rows.filter(({ kind }) => kind === "request")).toEqual([]);
  expect(pageEpisodesOf(episodes)[0]!.title).toBe("Checked: No acknowledged write was lost");
  const [first] = pagesOf(
    { title: "An incident", episodes, ids: episodes.pdfIds },
    (text) => 8 * text.length,
  );
  expect(JSON.stringify(first!.draw())).toMatch(/Checked at [\d.]+ s: No acknowledged write was lost/);
  await lab.call("data.put", { node: "node-1", key: "later", value: "x" });
  await lab.pass(100);
  expect(savedScenario(new HandEvents().add(lab.recorded()), { name: "s" }).text).not.toContain(
    "Lightcone check",
  );
});

it.each([
  [1, "1 of 1 acknowledged write was lost. Allowed: replicas lost their stored data."],
  [2, "The acknowledged write was kept"],
])("judges a write with W = %i by its own quorum, when one disk is wiped", async (w, sentence) => {
  const lab = await started({ replication: { hints: false } });
  if (w === 1) await lab.call("partition.make", { kind: "isolate", node: "node-1" });
  await lab.call("data.put", { node: "node-1", key: "seat", value: "sold", w });
  await lab.call("node.kill", { node: "node-1" });
  await lab.call("node.wipe", { node: "node-1" });
  const result = await checked(lab);
  expect(result.verdict).toBe("holds");
  expect(said(result)).toContain(sentence);
  expect(describeCheck(result).headline.startsWith("No acknowledged write was lost")).toBe(w === 2);
});

it("does not call a write acknowledged if its client had given up", async () => {
  const lab = await started();
  await lab.call("load.set", { running: true, opsPerSecond: 10, to: "all" });
  await lab.pass(1_000);
  await lab.call("node.pause", { node: "node-2" });
  await lab.pass(3_000);
  await lab.call("node.clock", { node: "node-3", offset: 1_000 });
  await lab.pass(11_000);
  const result = await checked(lab);
  const [writes, reads] = result.findings;
  expect(result.failed).toBeGreaterThan(5);
  expect(writes!.examined + reads!.examined).toBe(lab.state().load.ok);
  const pause = outlineOf(EventLog.of(lab.recorded())).rows.find(({ title }) => title === "node-2 paused");
  expect(pause!.impact!.figure).toMatch(/^[1-9]\d* failed later$/);
});

it.each(["causal", "eventual"] as const)(
  "says if it has left out the sessions of %s requests",
  async (consistency) => {
    const lab = await started();
    await lab.call("data.put", { node: "node-1", key: "cart", value: "milk", consistency });
    expect(said(await checked(lab)).includes("causal sessions")).toBe(consistency === "causal");
  },
);

it.each(["strong", "eventual"] as const)(
  "says if it has left out Raft's invariants, after a %s write",
  async (consistency) => {
    const lab = await started();
    await lab.call("data.put", { node: "node-1", key: "cart", value: "milk", consistency });
    expect(said(await checked(lab)).includes("Not checked: Raft's invariants")).toBe(
      consistency === "strong",
    );
  },
);

it("takes siblings for two writes that were kept", async () => {
  expect(said(await checkedConflict())).toMatch(
    /All 2 acknowledged writes were kept.* 1 conflict; 1 key still has siblings/,
  );
});

it("allows a stale read of Raft only because it is set to read locally", async () => {
  const lab = await started({ replication: { consistency: "strong", raft: { reads: "local" } } });
  await lab.call("data.put", { node: "node-1", key: "x", value: "old" });
  const { coordinator: leader } = await lab.call("data.get", { node: "node-1", key: "x" });
  await lab.pass(500);
  const [cutOff, other] = ["node-1", "node-2", "node-3"].filter((node) => node !== leader) as [
    string,
    string,
  ];
  await lab.call("partition.make", { kind: "isolate", node: cutOff });
  await lab.call("data.put", { node: other, key: "x", value: "new" });
  expect((await lab.call("data.get", { node: cutOff, key: "x" })).values).toMatchObject([{ value: "old" }]);
  expect((await checked(lab)).findings).toMatchObject([
    { about: "history", verdict: "allowed", cause: "local reads" },
  ]);
});

it("is unknown when a node goes down during the check, although that node has the only copy", async () => {
  const lab = await started({ n: 1 });
  const { coordinator: node } = await lab.call("data.put", { node: "node-1", key: "x", value: "1" });
  const running = lab.send("check.run", {});
  await lab.until(() => expect(lab.state().checking?.step).toBe("comparing"));
  await lab.call("node.kill", { node });
  await lab.until(() => expect(lab.state().checking).toBeUndefined());
  const { result } = await running;
  expect(result).toMatchObject({ verdict: "unknown", obstacles: [{ reason: "disturbed" }] });
  expect(result!.findings[0]).toMatchObject({ about: "writes", verdict: "unknown" });
});

it("asks before it leaves delivery by hand, runs once at a time, and can be cancelled", async () => {
  const lab = await started();
  await lab.call("hand.set", { on: true });
  const put = lab.send("data.put", { node: "node-1", key: "x", value: "1" });
  await expect(lab.call("check.run", {})).rejects.toThrow(/leaveByHand/);
  expect(lab.state().byHand).not.toBeNull();
  const running = lab.send("check.run", { leaveByHand: true });
  await lab.until(() => expect(lab.state().checking?.step).toBe("comparing"));
  await expect(lab.call("check.run", {})).rejects.toThrow(/already/);
  await lab.call("check.cancel", {});
  await lab.pass(100);
  expect([await running, (await put).key, lab.state().checking]).toEqual([{ result: null }, "x", undefined]);
  expect(lab.recorded().flatMap((event) => detailOf(event, "checked").result ?? [])).toEqual([]);
  expect((await checked(lab)).verdict).toBe("holds");
});

it.each([
  [{}, "No request could be judged."],
  [{ kind: "bully-election" }, "This kind of node has no checker for live sessions."],
])("does not pass without evidence: %j", async (params, sentence) => {
  const result = await checked(await started(params));
  expect(result.verdict).toBe("unknown");
  expect(said(result)).toContain(sentence);
});
