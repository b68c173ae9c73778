/**
 * Collects the events that a scenario is made of: those of the lab, and what nodes did apart from the background load.
 * Most events of a long session are neither, so they never have to be in memory together.
 */
import { hasMarkedLoad, looksLikeOldLoad } from "../../trace/old-load.ts";
import { detailOf } from "../../trace/typed.ts";
import { labLane, type RecordedEvent } from "../../trace/event.ts";

export class HandEvents {
  /** In the order in which they were recorded. */
  readonly kept: RecordedEvent[] = [];
  /** The keys that the load has put or deleted. */
  readonly loadKeys = new Set<string>();
  readonly #loadRequests = new Set<string | undefined>();
  #cluster: RecordedEvent | null = null;
  #hadLoad = false;

  /** The lab's event that describes the cluster; null for an imported log. */
  get cluster(): RecordedEvent | null {
    return this.#cluster;
  }

  /** Whether requests say how they were asked, and whether they belong to the load. */
  get hasOptions(): boolean {
    return hasMarkedLoad(this.#cluster);
  }

  /** The number of requests that were taken for the load. */
  get loadSize(): number {
    return this.#loadRequests.size;
  }

  /** Takes the next events of the session. */
  add(events: Iterable<RecordedEvent>): this {
    for (const event of events) if (this.#keeps(event)) this.kept.push(event);
    return this;
  }

  #keeps(event: RecordedEvent): boolean {
    const { node, type, op, name, key, request } = event;
    if (node === labLane) {
      if (name === "cluster") this.#cluster ??= event;
      this.#hadLoad ||= detailOf(event, "load").running === true;
      return name !== "effect";
    }
    if (type !== "local") return type === "send" && name === "TELL";
    if (name === "request" && request !== undefined && this.#isLoad(event)) {
      this.#loadRequests.add(request);
      if (op !== "get" && key !== undefined) this.loadKeys.add(key);
    }
    return !this.#loadRequests.has(request);
  }

  #isLoad(event: RecordedEvent): boolean {
    const detail = detailOf(event, "request");
    if (this.hasOptions || detail.load === true) return detail.load === true;
    return this.#hadLoad && looksLikeOldLoad(event);
  }
}
