/** Happened-before, by a plain search along program order and messages. */
import type { RecordedEvent } from "../../trace/event.ts";
import type { Chain } from "./claim.ts";
import { inTimeOrder, type Recording } from "./recording.ts";

export class Chains {
  readonly #recording: Recording;
  readonly #next = new Map<RecordedEvent, RecordedEvent>();

  constructor(recording: Recording) {
    this.#recording = recording;
    for (const lane of recording.lanes.values())
      for (const [index, event] of lane.slice(1).entries()) this.#next.set(lane[index]!, event);
  }

  has(chain: Chain): boolean {
    const cause = this.#recording.event(chain.cause)!;
    const effect = this.#recording.event(chain.effect)!;
    if (cause.node === effect.node && inTimeOrder(cause, effect) <= 0) return true;
    // A set is walked in the order of insertion, including what is added on the way.
    const reached = new Set([cause]);
    for (const event of reached) {
      if (event === effect) return true;
      const next = this.#next.get(event);
      if (next !== undefined) reached.add(next);
      if (event.type === "send")
        for (const arrival of this.#recording.ends(event, "receive")) reached.add(arrival);
    }
    return false;
  }
}
