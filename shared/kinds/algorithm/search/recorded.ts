/** Reads the steps of a recorded run, so that the model can follow a storm and shorten it (./follow.ts). */
import type { RecordedEvent } from "../../../events/event.ts";
import { detailOf, isLocal } from "../../../events/typed.ts";
import { leastUs } from "./clock.ts";
import { inputOf, type Model, type Step } from "./model.ts";
import type { Input } from "./reactions.ts";
import { exitOf, isExit } from "../../../trace/faults/processes.ts";

/** `events` are those of a simulation, with the messages. */
export function stepsIn({ reactions, rules, detail }: Model, events: readonly RecordedEvent[]): Step[] {
  const nodes: readonly string[] = rules.nodes;
  const steps: Step[] = [];
  const sent = new Map<string | undefined, Input>();
  const betrayals: Step[] = [];
  const started = new Set<number>();
  let lastMs: number | undefined;
  const add = (step: Step, atMs: number) => {
    const us = Math.floor(atMs - (lastMs ?? atMs)) * 1_000;
    lastMs = (lastMs ?? atMs) + us / 1_000;
    const waitUs = step.kind === "action" || step.kind === "start" ? us - leastUs : us;
    if (detail.hasTime && waitUs > 0) steps.push({ kind: "wait", us: waitUs });
    steps.push(step);
  };
  /** What the node has sent since its last input. */
  const sends = new Map<number, number>();
  const cutLast = (node: number) => {
    const at = steps.findLastIndex((step) => step.kind !== "drop" && inputOf(step)?.node === node);
    if (at !== -1) steps[at] = { kind: "crash", of: inputOf(steps[at]!)!, sends: sends.get(node)! };
  };
  for (const event of events) {
    const { type, name, message, at } = event;
    const node = nodes.indexOf(exitOf(event)?.node ?? event.node);
    const input = (kind: Input["kind"], named?: string, value?: Input["value"]) =>
      add(reactions.input(kind, node, named, -1, value), at);
    if (type === "receive" || isLocal(event, "start", "timer", "action")) sends.set(node, 0);
    if (type === "send") sends.set(node, sends.get(node)! + 1);
    if (type === "send")
      sent.set(
        message,
        reactions.input("message", nodes.indexOf(event.peer!), name, node, event.detail ?? {}),
      );
    else if (type === "receive") {
      const of = sent.get(message)!;
      add(rules.links === "lossy" && of.from !== node ? { kind: "copy", of } : of, at);
    } else if (type === "lost") steps.push({ kind: "drop", of: sent.get(message)! });
    else if (isLocal(event, "start") && !started.has(node)) started.add(node);
    else if (isLocal(event, "start")) input("start");
    else if (isLocal(event, "timer")) input("timer", detailOf(event, "timer").timer);
    else if (isLocal(event, "action"))
      input("action", detailOf(event, "action").action, detailOf(event, "action").value);
    else if (isLocal(event, "traitor")) betrayals.push(reactions.input("betray", node));
    else if (isLocal(event, "crash")) cutLast(node);
    else if (isExit(event)) input("kill");
  }
  return [...betrayals, ...steps];
}
