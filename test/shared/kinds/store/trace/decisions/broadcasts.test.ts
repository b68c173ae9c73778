/** The decisions about broadcasts, against what each node has saved as delivered. */
import { expect, it } from "vitest";
import { drawFrom } from "../../../../../../shared/draw.ts";
import {
  broadcastOrders,
  type BroadcastState,
} from "../../../../../../shared/kinds/store/broadcast/types.ts";
import { parseScenario } from "../../../../../../shared/scenario/parse.ts";
import { simulate } from "../../../../../../shared/simulation/simulate.ts";
import { decisionsAt } from "../../../../../../shared/trace/decisions/decisions.ts";
import { EventLog } from "../../../../../../shared/trace/event-log.ts";
import { sweepSeeds } from "../../../../../sweep.ts";
import { recordedSteps, withNodeSteps } from "./node-steps.ts";

const nodes = ["A", "B", "C"];

/** The text of each broadcast is its origin and its number, such as "A2". */
function scenarioFor(seed: number, order: string): string {
  const draw = drawFrom(seed);
  const sent = new Map<string, number>();
  const steps = Array.from({ length: 20 }, () => {
    const node = draw.one(nodes);
    sent.set(node, (sent.get(node) ?? 0) + 1);
    return { after: "20ms", do: { broadcast: { node, text: `${node}${sent.get(node)}`, order } } };
  });
  const network = { latency: { min: "5ms", max: "90ms" }, reorder: 0.5, duplicate: 0.3 };
  return JSON.stringify({ name: "Broadcasts", cluster: { nodes }, network, steps, end: "1s" });
}

const deliveredIn = ({ delivered, ahead }: BroadcastState): string[] =>
  nodes.flatMap((node) =>
    [...Array.from({ length: delivered[node] ?? 0 }, (_, index) => index + 1), ...(ahead[node] ?? [])].map(
      (number) => `“${node}${number}”`,
    ),
  );

it.each(sweepSeeds(12, 1))("says what is delivered, held back and ignored in run %i", async (seed) => {
  const order = broadcastOrders[(seed + 1) % broadcastOrders.length]!;
  const scenario = parseScenario(scenarioFor(seed, order), "broadcasts.yaml");
  const [{ record }, steps] = await withNodeSteps(() =>
    simulate({ scenario, seed, version: "test", buggify: false, hasher: null }),
  );
  const eventLog = EventLog.of(record.events);
  const [delivered, received] = [new Map<string, string[]>(), new Set<string>()];
  const kinds = new Set<string>();
  for (const { input, output, events } of recordedSteps(steps, record.events)) {
    const { node } = events[0]!;
    const saved = output.mutations.findLast(({ key }) => key === "broadcast")?.row as
      | BroadcastState
      | undefined;
    const before = delivered.get(node) ?? [];
    const after = saved === undefined ? before : deliveredIn(saved);
    delivered.set(node, after);
    // Only in a total order does a sender wait for its own broadcast.
    const isOwn = (name: string) => name.includes(node) && order !== "total";
    const truth = after
      .filter((name) => !before.includes(name) && !isOwn(name))
      .map((name) => `delivers ${name}`);
    const body = input.kind === "message" ? input.envelope.body : null;
    if (body?.kind === "BROADCAST") {
      if (received.has(`${node} ${body.text}`)) truth.push(`ignores “${body.text}”`);
      else if (!after.includes(`“${body.text}”`)) truth.push(`holds back “${body.text}”`);
      received.add(`${node} ${body.text}`);
    }
    const decisions = decisionsAt(eventLog, events[0]!).filter(({ event }) => events.includes(event));
    expect(decisions.map(({ action }) => action).sort()).toEqual(truth.sort());
    for (const { kind, compared } of decisions) {
      kinds.add(kind);
      if (compared === undefined) continue;
      const [has, needs] = compared.rows.map(({ cells }) => cells.map(({ text }) => Number(text)));
      expect(needs!.some((count, index) => count > has![index]!)).toBe(kind === "broadcast-held");
    }
  }
  expect([...kinds]).toEqual(expect.arrayContaining(["broadcast-delivered", "broadcast-ignored"]));
  expect(kinds.has("broadcast-held")).toBe(order !== "unordered");
});
