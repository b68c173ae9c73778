/** Finds the lines of the handler that has made an event, so that the editor can mark them. It runs no code. */
import { typescriptLanguage } from "@codemirror/lang-javascript";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { type EventLog, programOrder } from "../../../../shared/trace/event-log.ts";
import { typed } from "../../../../shared/events/typed.ts";

/** Null for an event that does not begin a step. */
function handlerBegunBy(event: RecordedEvent): string | null {
  if (event.type === "receive") return `on.${event.name}`;
  if (event.type !== "local") return null;
  const { name, detail } = typed(event);
  if (name === "action") return `actions.${detail.action}`;
  if (name === "timer") return `timers.${detail.timer}`;
  return name === "start" || name === "traitor" ? name : null;
}

/** The parts of the definition that may have run, the likeliest first: "traitor.on.ASK", then "on.ASK". */
export function handlersOf(eventLog: EventLog, event: RecordedEvent): string[] {
  const before = eventLog.lane(event.node).filter((other) => programOrder(other, event) <= 0);
  const begun = before.flatMap((other) => handlerBegunBy(other) ?? []);
  const handler = begun.at(-1);
  if (handler === undefined || handler === "traitor") return [];
  return begun.includes("traitor") ? [`traitor.${handler}`, handler] : [handler];
}

/** Empty when the code has none of these parts as a field of an object. */
export function linesOf(code: string, parts: readonly string[]): number[] {
  const ranges = new Map<string, readonly [number, number]>();
  const path: string[] = [];
  typescriptLanguage.parser.parse(code).iterate({
    enter({ name, from, to }) {
      if (name !== "Property") return;
      path.push(/^["']?([^"'(:,\s]*)/.exec(code.slice(from, from + 200))![1]!);
      ranges.set(path.join("."), [from, to]);
    },
    leave: ({ name }) => void (name === "Property" && path.pop()),
  });
  const range = parts.map((part) => ranges.get(part)).find((each) => each !== undefined);
  if (range === undefined) return [];
  const [first, last] = range.map((offset) => code.slice(0, offset).split("\n").length) as [number, number];
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}
