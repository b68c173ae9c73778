import { expect, it } from "vitest";
import {
  commonSettings,
  type LinkScope,
  linksIn,
  neededChanges,
} from "../../../renderer/cluster/link-scope.ts";
import { restingLink } from "../../../shared/contract/state.ts";

const pair: LinkScope = { kind: "pair", from: "A", to: "B", isBothWays: false, groups: [["A"], ["C", "D"]] };

it.each<[Partial<LinkScope>, string]>([
  [{}, "AB"],
  [{ isBothWays: true }, "AB BA"],
  [{ to: "A" }, ""],
  [{ kind: "groups" }, "AC AD CA DA"],
  [{ kind: "groups", groups: [["A"], []] }, ""],
  [{ kind: "all" }, "AB AC AD BA BC BD CA CB CD DA DB DC"],
])("finds the links of %j", (scope, links) => {
  const found = linksIn({ ...pair, ...scope }, ["A", "B", "C", "D"]);
  expect(found.map(({ from, to }) => from + to).join(" ")).toBe(links);
});

it("shows what links have in common, and changes only what was edited", () => {
  const lossy = { ...restingLink, loss: 0.2 };
  const all = [{ ...lossy, blocked: true }, lossy];
  expect(commonSettings(all)).toEqual(lossy);
  expect(neededChanges(all, { loss: 0.2, duplicate: 0.1 })).toEqual({ duplicate: 0.1 });
  expect(neededChanges(all, restingLink)).toEqual({ blocked: false, loss: 0 });
});
