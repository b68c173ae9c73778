import { expect, it } from "vitest";
import { asNodeId } from "../../../../shared/ids.ts";
import { compare } from "../../../../shared/pictures/slides/what-if/comparison.ts";
import { whatIfOn } from "../../what-ifs/offers.ts";

function rowsOfAppends(keys: string[]) {
  const lesson = JSON.stringify({
    name: "Two appends",
    rarePaths: false,
    cluster: { nodes: ["A", "B", "C"], requestTimeout: "2s", replication: { consistency: "strong" } },
    steps: ["tea", "milk"].map((value) => ({
      after: "100ms",
      caption: "B appends.",
      do: { append: { node: "B", keys, value } },
    })),
    end: "300ms",
  });
  return compare(whatIfOn(lesson, { crash: { node: asNodeId("B"), at: 150 } }).runs).rows;
}

it("tells what a transaction has read and written in words", () => {
  const { topic, left } = rowsOfAppends(["cart"]).find((row) => row.topic.name.includes("milk"))!;
  expect(topic.cell(left.value)).toMatch(/^ok \(cart = “tea”, version \d+\), then ok \(cart, version \d+\)$/);
});

it("shortens the answers of long transactions in one way, whichever is shown first", () => {
  const rows = rowsOfAppends(["basket-of-the-first-customer", "cart", "seat"]);
  const cells = () => rows.map(({ topic, left }) => topic.cell(left.value));
  const first = cells();
  expect(first.join()).toContain("…");
  expect(cells()).toEqual(first);
});
