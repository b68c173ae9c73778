import { expect, it } from "vitest";
import { arrowHeads, comparedIn } from "../../../../../renderer/kinds/store/merkle/value-box.ts";
import { asKey } from "../../../../../shared/ids.ts";
import { dottedCopiesAt } from "../../../../../shared/kinds/store/trace/replicas/key-history.ts";
import { focusAt } from "../../../../../shared/kinds/store/trace/divergence/focus.ts";
import { modelAt } from "../../../../../shared/trace/state/model.ts";
import { DrivenLab } from "../../../../shared/simulation/lab/driven-lab.ts";
import { recorded } from "../../../../shared/trace/events.ts";

it("an owner is not the source of a repair that a third node's hint has made", async () => {
  const [lab, key] = [new DrivenLab("slow"), asKey("order:2026:10492")];
  await lab.call("cluster.new", { nodes: 5, preset: "lab" });
  await lab.call("node.kill", { node: "node-4" });
  await lab.call("data.put", { node: "node-2", key, value: "paid" });
  await lab.pass(10_000);
  await lab.call("node.restart", { node: "node-4" });
  await lab.pass(5_000);
  const { eventLog } = recorded(lab.recorded());
  const focus = focusAt(eventLog, modelAt(eventLog, eventLog.last), eventLog.last, {
    key,
    pair: null,
    exchange: null,
    before: null,
  })!;
  const copies = dottedCopiesAt(eventLog, key, focus.at);
  expect(focus.repair?.by).toEqual(["hint"]);
  expect(comparedIn(eventLog, focus, key, copies, copies).sides[0]).toMatchObject({
    gives: true,
    isSource: false,
  });
});

it("the arrow has two heads when both have gained, also if a third node brought one value", () => {
  const sides = [true, false].map((isSource) => ({ gives: true, isSource }));
  expect(arrowHeads(sides, false)).toEqual([true, true]);
});
