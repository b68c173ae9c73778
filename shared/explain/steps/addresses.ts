/**
 * Names the nodes behind the addresses in a list of steps. Real servers speak of each other by ports, which the lab
 * draws anew for each run, so "SLAVEOF 127.0.0.1 31845" says nothing to a reader. It becomes "SLAVEOF ‹B›".
 */
import type { EventLog } from "../../trace/event-log.ts";
import type { Step, StepList } from "./types.ts";
import { processStartOf } from "../../trace/faults/processes.ts";

const address = /\b(?:127\.0\.0\.1|localhost)[: ](\d+)\b/gu;

/** An older recording has no ports, and keeps its addresses. */
export function withNodeNames(list: StepList, eventLog: EventLog): StepList {
  const owners = new Map(
    eventLog.lab.flatMap((event) => {
      const { node, ports = [] } = processStartOf(event);
      return ports.map((port) => [String(port), node] as const);
    }),
  );
  if (owners.size === 0) return list;
  const named = (text: string) =>
    text.replace(address, (whole, port: string) => (owners.has(port) ? `‹${owners.get(port)!}›` : whole));
  const rename = (step: Step): Step => {
    // What a client wrote or read is a value, and the checker quotes it as it is.
    if (step.kind === "operation") return step;
    const [text, answer] = [named(step.text), step.answer && named(step.answer)];
    if (text === step.text && answer === step.answer) return step;
    const recorded = step.answer === undefined ? step.text : `${step.text} ⇒ ${step.answer}`;
    const details = [...(step.details ?? []), ["as recorded", recorded] as const];
    return { ...step, text, ...(answer !== undefined && { answer }), details };
  };
  return { ...list, steps: list.steps.map(rename) };
}
