/** The store's properties, for a lesson that expects something of them. */
import { withoutAbsent } from "../../../../fields.ts";
import { judgedTopic } from "../../../../pictures/slides/what-if/properties.ts";
import type { Runs, Topic } from "../../../../pictures/slides/what-if/topic.ts";
import type { Expectation } from "../../../../scenario/schema/expectations.ts";
import { canonicalText } from "../../../../text/canonical.ts";

type Judged = readonly [name: string, denial: string, holds: Expectation];

const none = ({ key }: { readonly key?: string | undefined }) => withoutAbsent({ key, count: 0 });
const ofKey = ({ key }: { readonly key?: string | undefined }): string =>
  key === undefined ? "" : ` of ${key}`;

function propertyIn(expected: Expectation): Judged | null {
  if ("delivery-violations" in expected) {
    const { of, order } = expected["delivery-violations"];
    const name = `${of === "fifo" ? "FIFO" : of} order`;
    return [
      `${name} is kept`,
      `${name} is broken`,
      { "delivery-violations": withoutAbsent({ of, order, count: 0 }) },
    ];
  }
  if ("lost-writes" in expected || "no-lost-writes" in expected) {
    const scope = "lost-writes" in expected ? expected["lost-writes"] : {};
    return [
      `all acknowledged writes${ofKey(scope)} survive`,
      `an acknowledged write${ofKey(scope)} is lost`,
      { "lost-writes": none(scope) },
    ];
  }
  if ("stale-reads" in expected) {
    const scope = expected["stale-reads"];
    return [
      `reads${ofKey(scope)} see all acknowledged writes`,
      `a read${ofKey(scope)} is stale`,
      { "stale-reads": none(scope) },
    ];
  }
  if ("unique-ids" in expected) return ["all ids differ", "an id is given out twice", { "unique-ids": true }];
  if ("raft-invariants" in expected)
    return ["Raft's invariants hold", "an invariant of Raft is broken", { "raft-invariants": "hold" }];
  if ("converged" in expected)
    return ["the running replicas agree in the end", "the replicas differ in the end", expected];
  return "consistent-cuts" in expected
    ? ["the snapshot is consistent", "no consistent snapshot is taken", expected]
    : null;
}

export function storeProperties({ left }: Runs): Topic[] {
  const all = left.scenario.expect.map(propertyIn).filter((judged) => judged !== null);
  const distinct = new Map(all.map((judged) => [canonicalText(judged[2]), judged]));
  return [...distinct.values()].map(([name, denial, holds]) => judgedTopic({ name, denial }, holds));
}
