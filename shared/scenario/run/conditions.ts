/** The condition for which a `when` waits. It only uses events while its step is the next one. */
import type { RecordedEvent } from "../../events/event.ts";
import { matches } from "../match.ts";
import type { Condition } from "../schema.ts";
import type { Calls } from "./calls.ts";
import type { ClusterWatch } from "./cluster.ts";

export class Watch {
  readonly #condition: Condition;
  readonly #cluster: ClusterWatch;
  readonly #calls: Calls;
  /** Number of matching events since the watch began. */
  #seen = 0;
  /** What a condition of the kind lacked after the last change; undefined before the first check. */
  #lacking: string | null | undefined;

  constructor(condition: Condition, cluster: ClusterWatch, calls: Calls) {
    this.#condition = condition;
    this.#cluster = cluster;
    this.#calls = calls;
  }

  see(event: RecordedEvent): void {
    if ("event" in this.#condition && matches(event, this.#condition.event)) this.#seen += 1;
  }

  get isForEvents(): boolean {
    return "event" in this.#condition;
  }

  get holds(): boolean {
    return this.missing === null;
  }

  /** Null when the condition is true; otherwise a clause that says what is missing. */
  get missing(): string | null {
    const condition = this.#condition;
    if ("event" in condition) {
      const wanted = condition.event.nth ?? 1;
      if (this.#seen >= wanted) return null;
      return this.#seen === 0 ? "there was none" : `there ${this.#seen === 1 ? "was" : "were"} ${this.#seen}`;
    }
    const cluster = this.#cluster;
    if ("calm" in condition) return cluster.isInStorm ? "its faults were not all repaired" : null;
    if ("idle" in condition) {
      const { underWay } = this.#calls;
      return underWay === 0 ? null : `${underWay} ${underWay === 1 ? "was" : "were"} under way`;
    }
    if (cluster.takeChanged() || this.#lacking === undefined)
      this.#lacking = cluster.kind.missing(condition, cluster.in("running"));
    return this.#lacking;
  }
}
