/** The warning that no write followed a heal, on runs of programs with given answers and events. */
import { expect, it } from "vitest";
import type { Detail, RecordedEvent } from "../../../../shared/events/event.ts";
import { judge } from "../../../../shared/scenario/expectations/judge.ts";
import { lateHealWarnings } from "../../../../shared/scenario/expectations/late-heals.ts";
import type { CallAnswer, ClientCall } from "../../../../shared/scenario/run.types.ts";
import { played, scenarioOf } from "../../kinds/program/scenario/scenarios.ts";

const lab = (at: number, name: string, detail: Detail) => ({
  at,
  node: "lab",
  type: "local",
  op: "lab",
  name,
  detail,
});
const message = { node: "n0", peer: "n1", op: "put", name: "X" };

/** `isBusy`: it stops a message. */
const cut = (from: number, to: number, isBusy = true): object[] => [
  lab(from, "partition", { id: from, kind: "custom", cut: ["n0>n1", "n1>n0"] }),
  ...(isBusy ? [{ ...message, at: from + 1, type: "lost", detail: { reason: "blocked" } }] : []),
  lab(to, "heal", { id: from }),
];

/** The load lasts one second. `isWrong`: the set forgets what was added. */
function judged(workload: string, events: readonly object[], isWrong = false) {
  const scenario = scenarioOf(workload, 2, "load: { for: 1s, rate: 40 }");
  const elements: number[] = [];
  const answer = ({ id, request }: ClientCall): CallAnswer => {
    const { kind, element } = (request as unknown as { request: { kind: string; element: number } }).request;
    if (kind === "add" && !isWrong) elements.push(element);
    return {
      ok: true,
      values: [],
      result: kind === "generate" ? id : kind === "read" ? [...elements] : null,
    };
  };
  const cluster = lab(0, "cluster", { nodes: ["n0", "n1"], features: ["program"] });
  const recorded = [cluster, ...events].map((event, id) => ({ id, seq: id, life: 1, clock: null, ...event }));
  const blocked = recorded.filter((event) => "peer" in event).length;
  const counts = { betweenNodes: blocked, lost: { blocked }, misbehaviours: [] };
  const views = [{ node: scenario.cluster.nodes[0]!, running: true, counts }];
  const record = played(scenario, { answer }).run.record(recorded as RecordedEvent[], views);
  const verdict = judge(scenario, record, { states: 1e6, isTimeUp: () => false });
  return [verdict.verdict, ...lateHealWarnings(scenario, record, verdict)];
}

it("warns of a pass whose only cut heals when the load ends", () => {
  expect(judged("g-set", cut(300, 1_000))).toEqual([
    "holds",
    expect.stringMatching(/^No write was made after a partition healed/),
  ]);
});

it.each([
  ["an earlier cut has healed", "g-set", [...cut(100, 200), ...cut(300, 1_000)]],
  ["there is no cut", "g-set", []],
  ["the nodes never talk", "g-set", cut(300, 1_000, false)],
  ["the workload has no writes", "unique-ids", cut(300, 1_000)],
])("is silent when %s", (_, workload, events) => {
  expect(judged(workload, events)).toEqual(["holds"]);
});

it("is silent when the run has failed", () => {
  expect(judged("g-set", cut(300, 1_000), true)).toEqual(["violated"]);
});
