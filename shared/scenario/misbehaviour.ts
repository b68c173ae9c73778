/** The event "misbehaved", with which the hosts of programs and of real servers report what a node has done wrong. */
import type { RecordedEvent } from "../trace/event.ts";
import { detailOf } from "../trace/typed.ts";

export const isMisbehaviour = ({ name, type }: RecordedEvent): boolean =>
  name === "misbehaved" && type === "local";

/** The host's sentence, if the event is a fatal misbehaviour. */
export function fatalIn(event: RecordedEvent): string | null {
  const { isFatal, text = null } = detailOf(event, "misbehaved");
  return isMisbehaviour(event) && isFatal === true ? text : null;
}

/** The sentence of the first case of each kind that is not fatal. */
export function warningsIn(events: readonly RecordedEvent[]): string[] {
  const cases = events.filter((event) => isMisbehaviour(event) && fatalIn(event) === null);
  const byKind = Map.groupBy(cases, (event) => detailOf(event, "misbehaved").kind);
  return [...byKind.values()].flatMap(([first]) => detailOf(first, "misbehaved").text ?? []);
}
