/** Happened-before, by a plain search along program order and messages. */
import type { RecordedEvent } from "../../trace/event.ts";
import type { Chain } from "./claim.ts";
import { inTimeOrder, type Recording } from "./recording.ts";

export class Chains {
  readonly #recording: Recording;
  readonly #next = new Map<RecordedEvent, RecordedEvent>();
  /** The last search. A sentence about several nodes asks for the same one again. */
  #last: { first: RecordedEvent; forgets: boolean; reached: ReadonlySet<RecordedEvent> } | null = null;

  constructor(recording: Recording) {
    this.#recording = recording;
    for (const lane of recording.lanes.values())
      for (const [index, event] of lane.slice(1).entries()) this.#next.set(lane[index]!, event);
  }

  has(chain: Chain): boolean {
    const recording = this.#recording;
    const [cause, effect] = [recording.event(chain.cause)!, recording.event(chain.effect)!];
    const { from = cause.node, to = effect.node, forgets = false } = chain;
    const laneOf = (node: string) => recording.lanes.get(node) ?? [];
    if (from === to && inTimeOrder(cause, effect) <= 0 && (!forgets || cause.life === effect.life))
      return true;
    const first = from === cause.node ? cause : laneOf(from).find(({ at }) => at >= cause.at);
    const last = to === effect.node ? effect : laneOf(to).findLast(({ at }) => at <= effect.at);
    if (first === undefined || last === undefined) return false;
    if (this.#last?.first !== first || this.#last.forgets !== forgets)
      this.#last = { first, forgets, reached: this.#search(first, forgets) };
    return this.#last.reached.has(last);
  }

  #search(first: RecordedEvent, forgets: boolean): ReadonlySet<RecordedEvent> {
    // A set is walked in the order of insertion, including what is added on the way.
    const reached = new Set([first]);
    for (const event of reached) {
      const next = this.#next.get(event);
      if (next !== undefined && (!forgets || next.life === event.life)) reached.add(next);
      if (event.type === "send")
        for (const arrival of this.#recording.ends(event, "receive")) reached.add(arrival);
    }
    return reached;
  }
}
