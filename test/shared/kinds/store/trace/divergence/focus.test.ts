import { expect, it } from "vitest";
import { focusAt } from "../../../../../../shared/kinds/store/trace/divergence/focus.ts";
import { asKey } from "../../../../../../shared/ids.ts";
import { modelAt } from "../../../../../../shared/trace/state/model.ts";
import { played } from "../../../../explain/causes/played.ts";

it("at the cursor, a write that has reached only one replica is a difference", () => {
  const { eventLog } = played("12-quorum-not-linearizable");
  const { at } = eventLog.all.findLast(({ name, op }) => name === "reply" && op === "get")!;
  const wishes = { key: asKey("k"), pair: null, exchange: null, before: null };
  const { diff } = focusAt(eventLog, modelAt(eventLog, at), at, wishes)!;
  expect([diff.pair, diff.differing.map(({ key }) => key)]).toEqual([["A", "B"], ["k"]]);
});
