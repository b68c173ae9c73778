import { expect, it } from "vitest";
import { asNodeId } from "../../../../../../shared/ids.ts";
import { Records } from "../../../../../../shared/kinds/store/replication/rebalance/records.ts";
import { Seeds } from "../../../../../../shared/kinds/store/replication/rebalance/seeds.ts";
import { Cluster } from "../../replica/cluster.ts";

const own = asNodeId("new");

it("a seed under another spelling of its address is heard of when its node answers there", () => {
  const cluster = new Cluster();
  cluster.startAll(1);
  const records = new Records(cluster.replica("node-1").topology.nodes);
  const seeds = new Seeds(["localhost:1", "other:1"], records, () => {});
  expect(seeds.silent).toEqual(["localhost:1", "other:1"]);
  seeds.answered("localhost:1", asNodeId("node-1"));
  seeds.answered("other:1", asNodeId("without-a-record"));
  expect(seeds.silent).toEqual(["other:1"]);
});

it("a refusal is named before a silence, until an attempt ends otherwise", () => {
  const seeds = new Seeds(["a:1", "b:1"], new Records([]), () => {});
  const silence = seeds.troubleOf(own);
  seeds.unanswered("no-seed:1", true);
  expect(seeds.troubleOf(own)).toEqual(silence);
  seeds.unanswered("b:1", true);
  expect(seeds.troubleOf(own).problem).toBe("new is refused a connection with its seed b:1");
  seeds.unanswered("b:1", false);
  expect(seeds.troubleOf(own)).toEqual(silence);
});
