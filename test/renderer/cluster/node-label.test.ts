import { expect, it } from "vitest";
import { labelForms } from "../../../renderer/cluster/node-label.ts";
import type { NodeFacts } from "../../../shared/pictures/cluster/node-facts.ts";

it("still names the leader where its other notes have no room", () => {
  const facts = {
    node: "node-8",
    status: "running",
    leads: "leader",
    doubt: { suspect: [], dead: ["node-1"], of: 14 },
    diskFaults: ["full"],
    holds: [],
  } as unknown as NodeFacts;
  const options = { em: 17, namesKeys: false, showsDoubt: true, isCrowded: true, shorten: String };
  const partial = labelForms(facts, options).filter(({ isPartial }) => isPartial);
  expect(partial.map(({ pieces }) => pieces.map(({ text }) => text))).toEqual([["leader"]]);
});
