import { expect, it } from "vitest";
import { nativeHasher } from "../../../../../main/scenario/native-hasher.ts";
import { marksMax } from "../../../../../shared/clock/dotted.ts";
import { repeatableWrites } from "../../../../../shared/kinds/store/scenario/retry-once.ts";
import { parseScenario } from "../../../../../shared/scenario/parse.ts";
import type { DataAction } from "../../../../../shared/scenario/schema.ts";
import { simulate } from "../../../../../shared/simulation/simulate.ts";

const counter = "replication: { conflicts: { k: counter } }";

it.each([
  ["overlapping quorums", "r: 2, w: 2", 1, false],
  ["R = W = 1", "r: 1, w: 1", 1, true],
  ["a sloppy quorum", "replication: { sloppy: true }", 1, true],
  ["a strong key", "r: 1, w: 1, replication: { consistency: strong }", marksMax + 1, false],
  ["last-write-wins", "replication: { conflicts: { k: last-write-wins } }", 1, true],
  ["a counter", `r: 1, w: 1, ${counter}`, 1, false],
  ["more writes than a key remembers", "r: 2, w: 2", marksMax + 1, true],
  ["more increments than a counter remembers", counter, marksMax + 1, true],
])("whether the attempts of a put may each take effect: %s", (_, cluster, count, expected) => {
  const operations = "[{ at: 0, client: c, do: { put: { node: A, key: k, value: '1', context: blind } } }]";
  const text = `name: x\ncluster: { nodes: [A, B, C], ${cluster} }\nplanned: { operations: ${operations} }`;
  const scenario = parseScenario(text, "x.yaml");
  const put = scenario.planned!.operations[0]!;
  const plan = { faults: [], operations: Array.from({ length: count }, () => put) };
  expect(repeatableWrites(scenario, plan)(put.do as DataAction)).toBe(expected);
});

/** The first attempt of a write is served after its retry, and after a later write. */
const delays = {
  /** D forwards it to a node that does not know the retry, which B has taken in a partition. */
  forward: {
    node: "D",
    timeout: 1_500,
    faults:
      "[{ rule: { do: delay, by: 6s, message: FORWARD, from: D } }, { partition: { groups: [[B], [A, C, D]] } }]",
    laterAt: 3_000,
  },
  /** A has asked the replicas for the idempotency key before the retry, and gets their responses afterwards. */
  responses: {
    node: "A",
    timeout: 100,
    faults:
      "[{ rule: { do: delay, by: 800ms, message: READ_REPLY, to: A } }, { rule: { do: delay, by: 900ms, message: REPLICATE, to: A } }]",
    laterAt: 500,
  },
};

const at = (where: string, write: string, more = "") =>
  write === "delete"
    ? `{ delete: { node: ${where}, key: k21${more} } }`
    : `{ put: { node: ${where}, key: k21, value: '${write}'${more} } }`;

function playLate(delay: keyof typeof delays, cluster: string, first: string, later: string) {
  const { node, timeout, faults, laterAt } = delays[delay];
  const isSet = cluster.includes("k: set");
  const text = `
name: An abandoned attempt is served late
cluster: { nodes: [A, B, C, D], n: 3, ${cluster} }
planned:
  client: { timeout: ${timeout}, retries: 1 }
  operations:
    - { at: 100ms, client: c1, do: ${at(node, first)} }
    - { at: ${laterAt}, client: c2, do: { get: { node: C, key: k21, as: seen } } }
    - { at: ${laterAt}, client: c2, do: ${at("C", later, later === "delete" || isSet ? ", context: seen" : "")} }
    - { at: ${laterAt}, client: c2, do: { get: { node: C, key: k21 } } }
steps:
  - do: ${faults}
  - { at: 9s, do: { heal: all } }
  - { at: 14s, do: { get: { node: B, key: k21, r: 3 } } }
expect: [{ explained-reads: true }${cluster.includes("last-write-wins") ? "" : ", { no-lost-writes: true }"}]
`;
  const scenario = parseScenario(text, "late.yaml");
  return simulate({ scenario, seed: 2, version: "test", buggify: false, hasher: nativeHasher() });
}

const withStrategy = (quorum: number, strategy: string) =>
  `r: ${quorum}, w: ${quorum}, replication: { conflicts: { k: ${strategy} } }`;

it.each([
  ["forward", 1, "siblings", "red", "blue", ["red"]],
  ["forward", 1, "siblings", "red", "delete", ["red"]],
  ["forward", 1, "siblings", "delete", "blue", []],
  // The late attempt has no context, so it is refused and removes nothing. The retry has added "a".
  ["forward", 1, "set", '["a"]', '["b"]', ['["a","b"]']],
  ["responses", 2, "last-write-wins", "red", "blue", ["red"]],
  ["responses", 2, "last-write-wins", "red", "delete", ["red"]],
  ["responses", 2, "siblings", "red", "blue", ["blue"]],
] as const)(
  "a late attempt is no violation: delayed %s, R = W = %i, %s, %s and then %s",
  (delay, quorum, strategy, first, later, values) => {
    const { record, verdict } = playLate(delay, withStrategy(quorum, strategy), first, later);
    expect(record.calls.map(({ outcome }) => outcome).join()).toBe("unknown,ok,ok,ok,ok,ok");
    expect(record.calls.at(-1)!.answer).toMatchObject({ values });
    expect(verdict.results.filter((result) => result.verdict !== "holds")).toEqual([]);
  },
);
