/** The cards beside the lanes of a diagram: what each node holds at the slide's moment, and what has just changed. */
import type { NodeId } from "../../../ids.ts";
import { styleOf } from "../../../kinds/stories.ts";
import type { ShownField } from "../../../scenario/schema/pictures/diagram.ts";
import { bands } from "../../../trace/faults/bands.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { type EventLog, programOrder, timeOrder } from "../../../trace/event-log.ts";
import type { NodeState, StateField } from "../../story/states.ts";
import { stepOf } from "../../../trace/steps.ts";
import type { Script } from "./script.ts";

export interface CardLine {
  readonly name: string;
  readonly value: StateField["value"];
  /** True when a step that stands out has given the field this value. */
  readonly isChanged: boolean;
}

export interface Card {
  readonly node: NodeId;
  readonly isDown: boolean;
  /** Null keeps the place of a field that the node does not have now. */
  readonly lines: readonly (CardLine | null)[];
  /** Every line that it has on any slide. They give its size, so that nothing moves between slides. */
  readonly ever: readonly (readonly CardLine[])[];
}

/** None when the script asks for no fields. */
export function cardsOf(eventLog: EventLog, script: Script, nodes: readonly NodeId[]): Card[] {
  const { states: shown = [], whole = eventLog, from = eventLog.all[0], look = [] } = script;
  if (shown.length === 0 || from === undefined) return [];
  return nodes.map((node) => {
    const statesIn = (run: EventLog) => styleOf(run).states?.(run, node, from) ?? [];
    const [states, all] = [statesIn(eventLog), statesIn(whole)];
    const first = all.findLastIndex(({ event }) => timeOrder(event, from) < 0);
    const steps = look
      .filter((event) => event.node === node && eventLog.event(event.id) !== undefined)
      .map((event) => stepOf(eventLog, event));
    const isDown = bands(eventLog).some(
      (band) => band.kind === "down" && band.node === node && band.to === null,
    );
    const own = shown.filter(({ at }) => at?.includes(node) ?? true);
    const now = states.at(-1);
    const lines = own.map((each) => {
      const line = isDown && now?.fields.get(each.field)?.isDurable !== true ? null : lineOf(now, each);
      return line && { ...line, isChanged: steps.some((step) => hasSet(step, each.field, states)) };
    });
    const ever = own.map((each) =>
      [...all.slice(Math.max(0, first)), now].flatMap((state) => lineOf(state, each) ?? []),
    );
    return { node, isDown, lines, ever };
  });
}

function lineOf(state: NodeState | undefined, { field, as = field }: ShownField): CardLine | null {
  const held = state?.fields.get(field);
  if (state === undefined || held === null) return null;
  return { name: as, value: held?.value ?? "no such field", isChanged: false };
}

/** Whether the step changed the field to the value that it has in the last state. */
function hasSet(step: readonly RecordedEvent[], field: string, states: readonly NodeState[]): boolean {
  const [before, after, now] = [
    states.findLast(({ event }) => programOrder(event, step[0]!) < 0),
    states.findLast(({ event }) => programOrder(event, step.at(-1)!) <= 0),
    states.at(-1),
  ].map((state) => JSON.stringify(state?.fields.get(field)?.value));
  return before !== after && after === now;
}

const spoken = ({ name, value, isChanged }: CardLine): string => {
  const text =
    typeof value === "string"
      ? value
      : value.map((cell) => (cell.isCommitted ? `${cell.text} (committed)` : cell.text)).join(", ");
  return `${name} ${text}${isChanged ? " (changed)" : ""}`;
};

/** A sentence for a screen reader. */
export const describeCard = ({ node, isDown, lines }: Card): string =>
  `${node}: ${[...(isDown ? ["down"] : []), ...lines.flatMap((line) => (line ? spoken(line) : []))].join("; ")}.`;
