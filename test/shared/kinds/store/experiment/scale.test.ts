/** An experiment with other nodes or another rate, and the requests that do not belong to its load. */
import { describe, expect, it } from "vitest";
import {
  columnFile,
  columnsOf,
  type Planned,
  planScenario,
  planSession,
} from "../../../../../shared/kinds/experiments.ts";
import { offerOf } from "../../../../../shared/kinds/store/experiment/columns.ts";
import { played, seedFigures } from "../../../../../shared/kinds/store/experiment/play.ts";
import { Trials } from "../../../../../shared/kinds/store/experiment/trials.ts";
import { matchPhases } from "../../../../../shared/report/side-by-side/matching.ts";
import { parseScenario } from "../../../../../shared/scenario/parse.ts";
import type { DataAction, Scenario } from "../../../../../shared/scenario/schema.ts";
import { finish } from "../../../../../shared/work.ts";
import { DrivenLab } from "../../../simulation/lab/driven-lab.ts";

const planOf = (text: string): Planned =>
  finish(planScenario(parseScenario(`name: test\n${text}`, "test.yaml")));
const callsOf = (scenario: Scenario) => finish(played(scenario, 1)).result().record.calls;

/** It is read back from its file, so it is a valid scenario. */
function columnOf(planned: Planned, setting: string): Scenario {
  const column = columnsOf(planned, [setting])[1]!;
  const scenario = parseScenario(columnFile(column, []).text, "column.yaml");
  expect(scenario).toEqual(column.scenario);
  return scenario;
}

const requestsOf = ({ planned }: Scenario) =>
  planned!.operations.map(({ at, once, do: action }) => ({ at, once, ...(action as DataAction).value }));
const nodesOf = (scenario: Scenario): string[] =>
  [...new Set(requestsOf(scenario).map(({ node }) => node))].sort();
const attemptsAt = (scenario: Scenario, key: string): string[] =>
  callsOf(scenario).flatMap(({ call: { request }, outcome }) =>
    request.kind === "data" && request.key === key ? (outcome === "ok" ? "ok" : "failed") : [],
  );

describe("a write beside the load", () => {
  const isolated = `cluster: { nodes: 3, requestTimeout: 500ms }
steps:
  - { at: 3s, do: { isolate: node-3 } }
  - { at: 4s, do: { put: { node: node-3, key: cart, value: milk, as: mine } } }
  - { at: 8s, do: { heal: cuts } }`;

  it("fails in each column as in the run, because only the load has the load's client", () => {
    const planned = planOf(`${isolated}\nload: { for: 1s, rate: 5, client: { timeout: 1s, retries: 2 } }`);
    for (const scenario of [
      planned.scenario,
      columnOf(planned, "w=3"),
      columnOf(planned, "client=driver,nodes=4"),
    ])
      expect(attemptsAt(scenario, "cart")).toEqual(["failed"]);
  });

  it("is retried if a file plans it with a client, or if there is no load", () => {
    const planned = planOf(`cluster: { nodes: 3, requestTimeout: 500ms }
planned:
  client: { timeout: 1s, retries: 2 }
  faults: [{ at: 0s, do: { isolate: node-3 } }]
  operations: [{ at: 1s, client: r1, do: { put: { node: node-3, key: cart, value: milk } } }]`);
    for (const scenario of [planned.scenario, columnOf(planOf(isolated), "client=driver")])
      expect(attemptsAt(scenario, "cart")).toEqual(["failed", "ok"]);
  });
});

describe("a scenario's load", () => {
  const storm = planOf(`cluster: { nodes: 3, capacity: { rate: 10 } }
load: { for: 5s, rate: 40, keys: 50, client: { timeout: 500ms } }`);

  it("overloads three nodes, and neither eight nor at a lower rate", () => {
    const failed = [storm.scenario, columnOf(storm, "nodes=8"), columnOf(storm, "load.rate=15")].map(
      (scenario) => {
        const calls = callsOf(scenario);
        return calls.filter(({ outcome }) => outcome !== "ok").length / calls.length;
      },
    );
    expect(failed[0]).toBeGreaterThan(0.5);
    expect(failed.slice(1)).toEqual([0, 0]);
  });

  it("is the one that the scenario has with these settings", () => {
    const own = planOf(
      "cluster: { nodes: 6 }\nload: { for: 5s, rate: 15, keys: 50, client: { timeout: 500ms } }",
    );
    const column = columnOf(storm, "nodes=6,load.rate=15");
    expect([column.planned, nodesOf(column).length]).toEqual([own.scenario.planned, 6]);
  });

  it("is offered with one more node, and at half its rate", () => {
    expect(offerOf(storm).offered).toEqual(
      expect.arrayContaining([
        { change: "nodes=4", label: "4 nodes" },
        { change: "load.rate=20", label: "load 20/s" },
      ]),
    );
    expect(columnsOf(storm, ["nodes=2"])[1]!.label).toBe("2 nodes, N 2");
  });
});

const redrawn = (text: string, ...settings: string[]) => {
  const planned = planOf(text);
  return new Trials(planned, columnsOf(planned, settings)).result.columns.map((each) => each.isRedrawn);
};

it("says in which columns the load was drawn anew", () => {
  expect(
    redrawn("cluster: { nodes: 3 }\nload: { for: 1s }", "w=1 nodes=4", "r=1;load.rate = 5", "w=1"),
  ).toEqual([undefined, true, true, undefined]);
  expect(
    redrawn("cluster: { nodes: 3 }\nsteps: [{ do: { get: { node: node-1, key: k } } }]", "nodes=4"),
  ).toEqual([undefined, undefined]);
});

it.each([
  ["keys: 1 }", "nodes=3", true],
  ["keys: 1 }\nsteps: [{ do: { add: node-7 } }]", "w=1", true],
  ["keys: 1 }", "w=1", false],
  ["keys: 100 }", "nodes=3", false],
])("says that more nodes cannot relieve a hot key: case %#", (rest, setting, isSaid) => {
  const planned = planOf(`cluster: { nodes: 6, capacity: { rate: 10 } }\nload: { rate: 40, for: 2s, ${rest}`);
  const { leftOut } = new Trials(planned, columnsOf(planned, [setting])).result;
  expect(leftOut.some((note) => /^One key gets 100 % .* overloads no replica/.test(note))).toBe(isSaid);
});

it("puts new nodes into the smallest zone, and on the largest side of a partition", () => {
  const planned = planOf(`cluster: { nodes: [A, B, C], zones: { east: [A, B], west: [C] } }
load: { for: 1s }
steps: [{ do: { partition: { groups: [[A], [B, C]] } } }]`);
  const { cluster, steps } = columnOf(planned, "nodes=4");
  expect(cluster.zones).toEqual({ east: ["A", "B"], west: ["C", "D"] });
  expect(steps[0]!.do[0]!.value).toEqual({ groups: [["A"], ["B", "C", "D"]] });
});

const loaded = (steps: string): string => `cluster: { nodes: 4 }\nload: { for: 1s }\nsteps: [${steps}]`;

it.each([
  [loaded("{ do: { pause: node-4 } }"), "nodes=3", 'would lack node-4, which "pause node-4" needs'],
  [loaded("{ do: { cut: { from: node-1, to: node-3 } } }"), "nodes=2", "would lack node-3 and node-4"],
  [loaded("{ do: { get: { node: node-4, key: k } } }"), "nodes=3", "would lack node-4"],
  [loaded("{ do: { add: node-5 } }"), "nodes=5", "adds node-5 later"],
  ["cluster: { nodes: 4, n: 4 }\nload: { for: 1s }", "nodes=3", "need 4 nodes"],
  ["cluster: { nodes: 3, zones: [a, b, c] }\nload: { for: 1s }", "nodes=2", "3 zones need"],
  ["cluster: { nodes: 3 }\nload: { for: 10s }", "load.rate=3000", "at most 20,000 requests"],
  [loaded(""), "load.rate=0", "at least 0.1"],
  [loaded(""), "load.rat=3", '"rat" is not a field of the load: did you mean "rate"?'],
  ["cluster: { nodes: 3 }\nsteps: [{ do: { get: { node: node-1, key: k } } }]", "load.rate=5", "no load"],
  [
    "cluster: { nodes: 3 }\nplanned: { operations: [{ at: 0s, client: c, do: { delete: { node: node-1, key: k, token: t } } }] }",
    "load.rate=5",
    "depend on each other",
  ],
])("refuses what cannot be drawn: %#", (text, setting, reason) => {
  expect(() => columnsOf(planOf(text), [setting])).toThrow(reason);
});

it("draws a recorded load anew, in the times in which it ran, and scales all its rates", async () => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 3, load: 0 });
  for (const [running, opsPerSecond] of [
    [true, 10],
    [false, 10],
    [true, 20],
  ] as const) {
    await lab.call("load.set", { running, opsPerSecond, to: "all", client: { retries: 1 } });
    await lab.pass(2_010);
  }
  await lab.call("load.set", { running: false });
  await lab.call("data.put", { node: "node-2", key: "cart", value: "milk" });
  const planned = finish(planSession({ name: "mine", source: null, pages: [lab.recorded()] }));
  const [before, wider, faster] = [
    planned.scenario,
    columnOf(planned, "nodes=5"),
    columnOf(planned, "load.rate=50"),
  ];
  expect(planned.plan.conditions).toContain("10 to 20 operations a second for 4 s");
  const withoutNodes = (scenario: Scenario) =>
    requestsOf(scenario).map(({ node: _node, ...request }) => request);
  expect([withoutNodes(wider), nodesOf(wider).length]).toEqual([withoutNodes(before), 5]);
  const [start, stop, again] = before.planned!.loads!.map(({ at }) => at);
  const countIn = (from = 0, to = Infinity) =>
    requestsOf(faster).filter(({ at, once }) => !once && from <= at && at < to).length;
  expect([countIn(start, stop), countIn(stop, again), countIn(again)]).toEqual([50, 0, 100]);
  expect(faster.planned!.loads!.map(({ rate }) => rate)).toEqual([25, 0, 50, 0]);
  const values = requestsOf(faster).flatMap((request) => ("value" in request ? request.value : []));
  expect(new Set(values).size).toBe(values.length);
  for (const scenario of [before, wider, faster])
    expect(requestsOf(scenario).filter(({ once }) => once)).toMatchObject([{ node: "node-2", key: "cart" }]);
  const { client, loads } = columnOf(planned, "client.retries=5").planned!;
  expect([client, ...loads!.map((load) => load.client?.retries)]).toEqual([undefined, 5, 5, 5, 5]);
});

it("has the same phases in each column when the load has changed its rate and its client", async () => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 3, load: 4 });
  await lab.pass(1_000);
  await lab.call("load.set", { running: true, opsPerSecond: 10, to: "all", client: { retries: 1 } });
  await lab.pass(1_000);
  await lab.call("node.kill", { node: "node-3" });
  await lab.pass(1_000);
  const planned = finish(planSession({ name: "mine", source: null, pages: [lab.recorded()] }));
  const columns = columnsOf(planned, ["client=budget", "client=simple", "load.rate=5,nodes=4"]);
  expect(columns[1]!.scenario.planned!.loads!.map(({ client }) => client?.budget)).toEqual([undefined, 500]);
  // As in 0.10.1, this preset replaces the simple client too.
  expect(columnOf(planned, "client=driver").planned!.loads!.map(({ client }) => client?.retries)).toEqual([
    3, 3,
  ]);
  const matched = matchPhases(columns.map(({ scenario }) => [finish(seedFigures(scenario, 1))]));
  expect(matched.map((phase) => phase.flat().length)).toEqual([4, 4, 4]);
});
