/** `detail.proof.steps[].holds` of `--json` and verdict.json: programs that were written for 0.4.0 read it. */
import { expect, it } from "vitest";
import { resultFieldsOf } from "../../../../../shared/trace/proof.ts";
import { Stage } from "./stage.ts";

const heldIn = (stage: Stage) =>
  resultFieldsOf(stage.explain()).detail.proof.steps.map(({ event, role, holds }) => [
    stage.events.find(({ id }) => id === event)!.node,
    role,
    holds,
  ]);

it("the node that has acknowledged a lost element holds it", () => {
  const stage = new Stage("broadcast", 2);
  stage.call("n0", { kind: "broadcast", message: 17 });
  stage.readAll([17], []);
  expect(heldIn(stage).filter(([, , holds]) => holds !== undefined)).toEqual([["n0", "write", "17"]]);
});

it("the node of a stale read holds the old value since its write", () => {
  const stage = new Stage("lin-kv", 2);
  stage.call("n0", { kind: "write", key: 0, value: 1 });
  stage.call("n1", { kind: "write", key: 0, value: 2 });
  stage.call("n0", { kind: "read", key: 0 }, 1);
  expect(heldIn(stage)).toEqual([
    ["n0", "write", "1"],
    ["n1", "write", undefined],
    ["n0", "wrong", undefined],
  ]);
});
