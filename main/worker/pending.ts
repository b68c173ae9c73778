/** Clients that wait for an answer, by request. Each is answered once. */
import type { RequestId } from "../../shared/ids.ts";

export type Answer<Outcome> = (outcome: Outcome, request: RequestId) => void;

export class Pending<Outcome> {
  readonly #waiting = new Map<RequestId, Answer<Outcome>>();

  add(request: RequestId, answer: Answer<Outcome>): void {
    this.#waiting.set(request, answer);
  }

  /** Does nothing when nobody waits for this request, as after a restart. */
  settle(request: RequestId, outcome: Outcome): void {
    const answer = this.#waiting.get(request);
    this.#waiting.delete(request);
    answer?.(outcome, request);
  }
}
