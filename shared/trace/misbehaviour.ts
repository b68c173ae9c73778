/** What a host has to say about a process that the product did not write: a program, or a real server. */
import type { NodeId } from "../ids.ts";
import type { RecordedEvent } from "../events/event.ts";
import { detailOf } from "../events/typed.ts";

/** One kind of misbehaviour. `node` and `text` are those of the first case, and `count` is over all nodes. */
export interface Misbehaviour {
  readonly kind: string;
  readonly node: NodeId;
  readonly text: string;
  readonly isFatal: boolean;
  readonly count: number;
}

/** The hosts report it with the event "misbehaved". */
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
