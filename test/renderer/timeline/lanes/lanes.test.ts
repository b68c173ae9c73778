import { describe, expect, it } from "vitest";
import { arranged, grouped, moved, toggled } from "../../../../renderer/timeline/lanes/lanes.ts";
import { layoutLanes } from "../../../../renderer/timeline/lanes/layout.ts";
import { type Lanes, noAnnotations } from "../../../../shared/contract/annotations.ts";
import { asNodeId } from "../../../../shared/ids.ts";

const plain = noAnnotations.lanes;
const nodes = "abcde".split("").map(asNodeId);
const orderOf = (lanes: Lanes) => arranged(nodes, lanes).join("");
const move = (lanes: Lanes, node: string, past: string) => moved(lanes, arranged(nodes, lanes), node, past);
const east = { name: "east", nodes: ["b", "d"], collapsed: false };
const size = { width: 800, height: 400, em: 13, scroll: 0 };
const many = Array.from({ length: 64 }, (_, index) => asNodeId(`n${index}`));

describe("lanes", () => {
  it("of a group stand together and move together", () => {
    const lanes = grouped(plain, east);
    expect(orderOf(lanes)).toBe("abdce");
    expect(orderOf(move(lanes, "d", "b"))).toBe("adbce");
    expect(orderOf(move(lanes, "d", "c"))).toBe("acbde");
    expect(orderOf(move(lanes, "a", "b"))).toBe("bdace");
  });

  it("of a collapsed group share a row and are hidden together", () => {
    const lanes = grouped(plain, { ...east, collapsed: true });
    expect(layoutLanes(arranged(nodes, lanes), size, lanes).rows.map(({ index }) => index)).toEqual([
      0, 1, 1, 2, 3,
    ]);
    expect(toggled(lanes, "hidden", "d").hidden).toEqual(["b", "d"]);
  });

  it("that are pinned stay in sight while the others scroll to their end", () => {
    const lanes = toggled(plain, "pinned", "n7");
    const { rows } = layoutLanes(arranged(many, lanes), { ...size, scroll: 1e6 }, lanes);
    expect([rows[0]!.node, rows[1]!.node, rows.at(-1)!.node]).toEqual(["n7", "n43", "n63"]);
  });

  it("are all in sight when they are fitted", () => {
    expect(layoutLanes(many, size, { ...plain, fitted: true }).rows).toHaveLength(64);
  });
});
