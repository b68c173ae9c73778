/** Several clients and a wrong clock: what the lab records, shows and saves. */
import { expect, it } from "vitest";
import type { CommandParams } from "../../../../shared/contract/contract.ts";
import { explainRow } from "../../../../shared/explain/causes/rows.ts";
import { Inquiry } from "../../../../shared/explain/explanation.ts";
import { basisOf } from "../../../../shared/kinds/store/trace/replicas/write-basis.ts";
import { HandEvents } from "../../../../shared/formats/saved-scenario/hand-events.ts";
import { savedScenario } from "../../../../shared/formats/saved-scenario/saved-scenario.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { faultLabel } from "../../../../shared/trace/faults/labels.ts";
import { standingFaults } from "../../../../shared/trace/faults/in-force.ts";
import { outlineOf } from "../../../../shared/trace/outline/outline.ts";
import { detailOf } from "../../../../shared/events/typed.ts";
import { exported, sessionOf } from "../../formats/export/sessions.ts";
import { pictureOfRow } from "../../improvised/picture.ts";
import { textsIn } from "../../pictures/story/draw-story.ts";
import { recorded } from "../../trace/events.ts";
import { DrivenLab } from "./driven-lab.ts";

const by = (number: number) => ({ client: `client ${number}`, node: `node-${number}`, key: "k" });

async function started(cluster: CommandParams<"cluster.new"> = {}) {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 3, ...cluster });
  await lab.pass(1_000);
  return lab;
}

function shown(lab: DrivenLab) {
  const { eventLog, causality } = recorded(lab.recorded());
  const { rows } = outlineOf(eventLog);
  const requests = rows.filter(({ kind }) => kind === "request");
  const { picture, story } = pictureOfRow(eventLog, {
    ...requests[0]!,
    subject: { ...requests[0]!.subject, span: null },
  });
  const words = textsIn(picture.layers.flat()).map(({ text }) => text);
  return { eventLog, causality, rows, story, words, titles: requests.map(({ title }) => title) };
}

function saved(lab: DrivenLab) {
  const { text, notes } = savedScenario(new HandEvents().add(lab.recorded()), { name: "mine" });
  const actions = parseScenario(text, "mine.yaml").steps.flatMap((step) => step.do);
  return { notes, values: actions.filter(({ name }) => name !== "pace").map(({ value }) => value) };
}

it.each(["store", "register"])("%s: clients are named from the second one on", async (kind) => {
  const lab = await started({ kind });
  await lab.call("data.put", { ...by(1), value: "milk" });
  expect(shown(lab).titles).toEqual(["write k = milk, at node-1"]);
  expect(shown(lab).words).toContain("clients");
  await lab.call("data.get", by(2));
  await lab.call("data.delete", { node: "node-3", key: "k" });
  const { titles, words } = shown(lab);
  expect(titles).toEqual([
    "client 1 writes k = milk, at node-1",
    "client 2 reads k, at node-2",
    "delete k, at node-3",
  ]);
  expect(words).toEqual(expect.arrayContaining(["client 1", "client 2", "others"]));
  for (const format of ["tikz", "mermaid"] as const)
    expect(exported(format, sessionOf(lab.recorded()))).toContain("client 2");
  expect(saved(lab)).toMatchObject({ notes: [], values: [by(1), by(2), {}] });
  await expect(lab.call("data.get", { ...by(1), client: "a\nb" })).rejects.toThrow("on one line");
});

it("a saved write has the context of exactly the answer that was sent", async () => {
  const lab = await started();
  await lab.call("data.put", { ...by(1), value: "milk", context: {}, w: 3 });
  await lab.call("data.put", { ...by(2), value: "eggs", context: {}, w: 3 });
  const read = await lab.call("data.get", by(3));
  const both = await lab.call("data.put", { ...by(3), value: "both", context: read.context, w: 3 });
  await lab.call("data.put", { ...by(1), value: "late", context: read.context, w: 3 });
  await lab.call("data.delete", { ...by(3), context: both.context, w: 3 });
  const contexts = ["read k", "read k", "write both"].map((context) => ({ context }));
  expect(saved(lab)).toMatchObject({ notes: [], values: [{}, {}, {}, ...contexts] });
  const { eventLog } = shown(lab);
  expect(
    basisOf(
      eventLog,
      eventLog.all.find((event) => detailOf(event, "request").value === "late")!,
    ),
  ).toMatchObject({
    replaced: [{ value: "milk" }, { value: "eggs" }],
    unseen: [{ value: "both" }],
  });
});

it("a saved client keeps its causal session, and needs another name for an overlap or a new session", async () => {
  const lab = await started();
  const consistency = "causal";
  const empty = await lab.call("data.get", { ...by(2), consistency });
  const { session } = await lab.call("data.put", { ...by(1), value: "a", consistency, w: 3 });
  await lab.call("data.get", { ...by(2), session: empty.session });
  await Promise.all([
    lab.call("data.get", { ...by(1), node: "node-3", session }),
    lab.call("data.get", { ...by(1), node: "node-3", session }),
  ]);
  await lab.call("data.get", { ...by(2), consistency });
  expect(saved(lab)).toMatchObject({
    notes: [expect.stringContaining("overlaps another request of client 1")],
    values: ["2", "1", "2", "1", "1 (2)", "2 (2)"].map((name) => ({ client: `client ${name}`, consistency })),
  });
});

it("last-write-wins loses the later write to a fast clock, and shows both stamps", async () => {
  const lab = await started({ replication: { conflicts: { "": "last-write-wins" } } });
  await lab.call("node.clock", { node: "node-1", offset: 3_600_000 });
  await lab.pass(10);
  await lab.call("partition.make", { kind: "isolate", node: "node-1" });
  await lab.call("data.put", { ...by(1), value: "early", w: 1 });
  await lab.call("data.put", { ...by(2), value: "late" });
  await lab.call("partition.heal", {});
  await lab.pass(5_000);
  expect((await lab.call("data.get", { ...by(2), r: 3 })).values).toMatchObject([{ value: "early" }]);
  const { eventLog, causality, rows, story } = shown(lab);
  expect(story.bars[0]!.text).toMatch(/^write early \(stamp 01:00:0\d\.\d{3}\): ok$/);
  const conflict = explainRow(
    new Inquiry(eventLog, causality),
    rows.find(({ kind }) => kind === "conflict")!,
  );
  expect(conflict!.answer).toMatch(/\(01:00:\S+ against 00:00:\S+\)/);
  const { notes, values } = saved(lab);
  expect([notes, values[0]]).toEqual([[], { node: "node-1", offset: 3_600_000, drift: 0 }]);
});

it("undo takes back each setting of a clock", async () => {
  const lab = await started();
  const faults = () => standingFaults(recorded(lab.recorded()).eventLog, null).map(faultLabel);
  for (const offset of [5_000, -60_000, -60_000]) await lab.call("node.clock", { node: "node-2", offset });
  expect(faults()).toEqual(["node-2: clock 1 min behind"]);
  await lab.call("undo", {});
  expect(faults()).toEqual(["node-2: clock 5 s ahead"]);
  await lab.call("undo", {});
  expect([faults(), lab.state().undo]).toEqual([[], null]);
  await expect(lab.call("node.clock", { node: "node-9", offset: 0 })).rejects.toThrow("node-9");
});
