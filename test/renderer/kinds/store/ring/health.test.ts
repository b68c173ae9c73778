import { describe, expect, it } from "vitest";
import { copiesWarning, risksOf, verdictsOf } from "../../../../../renderer/kinds/store/ring/health.ts";
import { asKey } from "../../../../../shared/ids.ts";
import { Ring } from "../../../../../shared/kinds/store/ring/ring.ts";
import type { Availability } from "../../../../../shared/kinds/store/trace/availability/availability.ts";
import { blocked, named, settled } from "../../../../shared/kinds/store/trace/availability/situations.ts";

const keys = Array.from({ length: 60 }, (_, index) => asKey(`key-${index}`));

const said = (availability: Availability, key = "k5") =>
  verdictsOf(availability, asKey(key)).map(({ text }) => text);

describe("the verdict on a key", () => {
  it("counts the replicas that respond, and the nodes that may still fail", () => {
    expect(said(settled(3))).toEqual([
      "Reads and writes work: 3 of 3 replicas can respond.",
      "1 more node may fail.",
    ]);
    expect(said(settled(3, {}, { running: named("12") }))).toEqual([
      "Reads and writes work: 2 of 3 replicas can respond.",
      "One more failed node may be too many.",
    ]);
    expect(said(settled(3, { r: 1, w: 3 }, { running: named("12") }))).toEqual([
      "Reads work: 2 of 3 replicas can respond.",
      "Writes fail: 2 of 3 replicas can respond, and 3 are needed.",
    ]);
  });

  it("says that requests fail when the links between the owners are blocked", () => {
    expect(said(settled(8, {}, { links: blocked("45", "46", "56") }))).toEqual([
      "Reads and writes fail: 1 of 3 replicas can respond, and 2 are needed.",
    ]);
  });

  it("differs by the side of a partition", () => {
    expect(said(settled(3, {}, { links: blocked("12", "13") }))).toEqual([
      "Through node-1, reads and writes fail: 1 of 3 replicas can respond, and 2 are needed.",
      "Through nodes 2, 3, reads and writes work: 2 of 3 replicas can respond.",
      "One more failed node may be too many.",
    ]);
  });
});

describe("keys at risk", () => {
  it("are none while every node runs", () => {
    expect(risksOf(settled(4), keys).map(({ tone }) => tone)).toEqual(["good", "good"]);
  });

  it("are those with fewer owners alive than the quorum, each one of them", () => {
    const running = named("34");
    const ring = Ring.of(named("1234"));
    const expected = keys.filter(
      (key) => ring.owners(key, 3).filter((owner) => running.includes(owner)).length < 2,
    );
    const [risk, ...others] = risksOf(settled(4, {}, { running }), keys);
    expect([risk!.text, others]).toEqual([`${expected.length} keys of 60 cannot be read or written.`, []]);
    expect(risk!.keys!.toSorted()).toEqual(expected.toSorted());
  });

  it("are counted on each side of a partition by itself", () => {
    expect(
      risksOf(settled(4, {}, { links: blocked("12", "13", "14") }), keys).map(({ text }) => text),
    ).toEqual([
      "Through node-1, 60 keys of 60 cannot be read or written.",
      "One more failed node may be too many.",
    ]);
  });

  it("may be writable where they cannot be read", () => {
    const [risk] = risksOf(settled(4, { r: 3, w: 1 }, { running: named("123") }), keys);
    expect(risk!.text).toMatch(/^\d+ keys of 60 cannot be read\.$/);
  });

  it("have fewer copies than wanted when there are fewer nodes", () => {
    expect(copiesWarning(3, 3)).toBeNull();
    expect(copiesWarning(2, 3)).toMatch(/3 replicas, but there are only 2 nodes/);
    expect(copiesWarning(1, 2)).toMatch(/only 1 is kept/);
  });
});
