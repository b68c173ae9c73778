/**
 * Collects the events that a scenario is made of: those of the lab, and what nodes did for the chosen requests.
 * Most events of a long session are neither, so they never have to be in memory together.
 */
import { recordsOptions } from "../../trace/clients/recorded-options.ts";
import { detailOf } from "../../events/typed.ts";
import { isCheckClient } from "../../events/checked.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";

/** More requests would not fit into a scenario file as steps. */
const fittingMax = 2_000;
/** A planned request is shorter, and has no expectation. The window can still open a file with so many. */
const plannedMax = 15_000;

export class HandEvents {
  /** In the order in which they were recorded. */
  readonly kept: RecordedEvent[] = [];
  /** The keys that the load has put or deleted. */
  readonly loadKeys = new Set<string>();
  readonly #loadRequests = new Set<string | undefined>();
  readonly #attempts = new Set<string | undefined>();
  #cluster: RecordedEvent | null = null;
  /** The requests with which the lab has checked the session. */
  readonly #finalReads = new Set<string | undefined>();
  #isByHand = false;
  #requests = 0;
  #announced = 0;
  readonly #requestsMax: number;
  readonly keepsLoad: boolean;

  /** The most requests that do not belong to the load. */
  readonly stepsMax: number;

  /** `requestsMax` replaces the limits of a file. */
  constructor(keepsLoad = false, requestsMax?: number) {
    this.keepsLoad = keepsLoad;
    this.#requestsMax = requestsMax ?? (keepsLoad ? plannedMax : 500);
    this.stepsMax = requestsMax ?? fittingMax;
  }

  /** The writes that the lab has announced as its own do not count, as long as the file has room for them. */
  get requestsMax(): number {
    return Math.max(this.#requestsMax, Math.min(this.#requestsMax + this.#announced, fittingMax));
  }

  /** The lab's event that describes the cluster; null for an imported log. */
  get cluster(): RecordedEvent | null {
    return this.#cluster;
  }

  /** Whether requests say how they were asked. */
  get hasOptions(): boolean {
    return recordsOptions(this.#cluster);
  }

  /** The number of requests that were left out as the load. */
  get loadSize(): number {
    return this.#loadRequests.size;
  }

  /** The number of requests that have reached a node, if the load is kept. */
  get requests(): number {
    return this.#requests;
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
      this.#announced += detailOf(event, "demonstration").keys?.length ?? 0;
      this.#isByHand = detailOf(event, "hand-mode").on ?? this.#isByHand;
      if (name === "client-request") return this.keepsLoad && this.#isWithinLimit(event);
      const { request: served } = detailOf(event, "hand-choice");
      if (served !== undefined && this.#loadRequests.has(served)) return false;
      return (
        name !== "effect" &&
        name !== "ran-late" &&
        (this.keepsLoad || (name !== "request-ended" && name !== "client-times")) &&
        (this.keepsLoad || detailOf(event, "request-failed").load !== true)
      );
    }
    if (name === "request" && isCheckClient(detailOf(event, "request").client)) this.#finalReads.add(request);
    if (this.#finalReads.has(request)) return false;
    if (type !== "local")
      return type === "send" && (name === "TELL" || (name === "REPAIR" && this.#isByHand));
    const isLoad = name === "request" && request !== undefined && detailOf(event, "request").load === true;
    if (isLoad && op !== "get" && key !== undefined) this.loadKeys.add(key);
    if (this.keepsLoad) return !this.#isOfAttempt(event) && this.#isWithinLimit(event);
    if (isLoad) this.#loadRequests.add(request);
    return !this.#loadRequests.has(request);
  }

  /** The client's own event stands for all attempts of a request. */
  #isOfAttempt(event: RecordedEvent): boolean {
    const { request } = event;
    if (detailOf(event, "request").attempt !== undefined) this.#attempts.add(request);
    return event.name === "queue" || this.#attempts.has(request);
  }

  /** The request that is one too many is kept, so that the scenario can say where it ends. */
  #isWithinLimit({ name }: RecordedEvent): boolean {
    if (name === "request" || name === "client-request") this.#requests += 1;
    return this.#requests <= this.requestsMax + 1;
  }
}
