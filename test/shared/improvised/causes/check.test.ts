/** Each rule of the check fails on an answer that was falsified for it. */
import { beforeAll, expect, it } from "vitest";
import type { Explanation } from "../../../../shared/explain/explanation.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { judge, tell, type Told } from "./check.ts";

let events: readonly RecordedEvent[];
let told: Told[];

beforeAll(async () => {
  const lab = new DrivenLab("slow");
  await lab.call("cluster.new", { nodes: 5, preset: "lab" });
  await lab.call("data.put", { node: "node-1", key: "cart", value: "bread" });
  const owners = lab.recorded().find(({ name }) => name === "request")!.detail!["replicas"] as string[];
  await lab.call("partition.make", { kind: "isolate", node: owners[0]! });
  await Promise.allSettled([lab.call("data.get", { node: owners[0]!, key: "cart" })]);
  await lab.pass(100);
  await lab.call("node.kill", { node: lab.state().nodes.find(({ id }) => !owners.includes(id))!.id });
  events = lab.recorded();
  told = tell(events);
});

type Change = (explanation: Explanation) => Partial<Told>;
const saying =
  (change: Partial<Explanation>): Change =>
  (explanation) => ({ explanation: { ...explanation, ...change } });
const citingKill: Change = (explanation) =>
  saying({ sentences: [{ words: "", events: [events.find(({ name }) => name === "kill")!.id] }] })(
    explanation,
  );

it("the true answers pass", () => expect(judge(events, told, true)).toEqual([]));

it.each<[string, Change]>([
  ["refuted claim", () => ({ refuted: ["It had arrived."] })],
  ["no explanation", () => ({ explanation: null })],
  ["failure not explained", () => ({ explanation: null })],
  ["another answer at its message", () => ({ asked: undefined })],
  ["another question", () => ({ row: { ...told[0]!.row, kind: "loss" } })],
  ["another key", saying({ question: "Why did the read of lock fail?" })],
  ["no plain answer", saying({ answer: "READ_REPLY was lost." })],
  ["speed judged", saying({ answer: "The message took too long." })],
  ["invented fault", saying({ answer: "node-2 was paused." })],
  ["fault after the failure", citingKill],
  ["fault elsewhere", citingKill],
  ["cut left out", citingKill],
  ["no cause", saying({ answer: "It timed out." })],
  ["planted fault not named", saying({ answer: "It timed out." })],
])("finds: %s", (rule, change) => {
  const falsified = told.map((each) =>
    each.row.status === "failed" ? { ...each, ...change(each.explanation!) } : each,
  );
  expect(judge(events, falsified, rule.startsWith("planted")).map((text) => text.split(":")[0])).toContain(
    rule,
  );
});
