/** The recorded events as the checker of claims looks them up. It builds these tables itself, and trusts no other. */
import { labLane, type RecordedEvent } from "../../events/event.ts";

const inLaneOrder = (a: RecordedEvent, b: RecordedEvent): number => a.life - b.life || a.seq - b.seq;

/** Negative when `a` came first. */
export const inTimeOrder = (a: RecordedEvent, b: RecordedEvent): number =>
  a.at - b.at || (a.node === b.node ? inLaneOrder(a, b) : a.id - b.id);

/** How many of the events, which are sorted, are early. */
function countOf(sorted: readonly RecordedEvent[], isEarly: (at: number) => boolean): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isEarly(sorted[middle]!.at)) low = middle + 1;
    else high = middle;
  }
  return low;
}

export class Recording {
  readonly events: readonly RecordedEvent[];
  /** Each in program order. */
  readonly lanes: ReadonlyMap<string, readonly RecordedEvent[]>;
  /** In the order of time. */
  readonly lab: readonly RecordedEvent[];
  readonly #byId = new Map<number, RecordedEvent>();
  readonly #byMessage: ReadonlyMap<string | undefined, readonly RecordedEvent[]>;
  /** Each sorted by time. */
  #byName: ReadonlyMap<string, readonly RecordedEvent[]> | undefined;

  constructor(events: readonly RecordedEvent[]) {
    this.events = events;
    for (const event of events) this.#byId.set(event.id, event);
    this.#byMessage = Map.groupBy(events, ({ message }) => message);
    const lanes = Map.groupBy(events, ({ node }): string => node);
    this.lab = (lanes.get(labLane) ?? []).sort(inTimeOrder);
    lanes.delete(labLane);
    for (const lane of lanes.values()) lane.sort(inLaneOrder);
    this.lanes = lanes;
  }

  event(id: number | undefined): RecordedEvent | undefined {
    return id === undefined ? undefined : this.#byId.get(id);
  }

  /** The events between two others that have one of the names. An undefined argument sets no limit. */
  between(
    from: RecordedEvent | undefined,
    to: RecordedEvent | undefined,
    names: string | readonly string[] | undefined,
  ): RecordedEvent[] {
    const byName = (this.#byName ??= Map.groupBy(
      this.events.toSorted((a, b) => a.at - b.at),
      ({ name }) => name,
    ));
    return [...new Set(names === undefined ? byName.keys() : [names].flat())].flatMap((name) => {
      const named = byName.get(name) ?? [];
      const start = from ? countOf(named, (at) => at < from.at) : 0;
      const end = to ? countOf(named, (at) => at <= to.at) : named.length;
      return named
        .slice(start, end)
        .filter((event) => (!from || inTimeOrder(from, event) < 0) && (!to || inTimeOrder(event, to) < 0));
    });
  }

  /** The events of one type that belong to the same message as this one. */
  ends({ message }: RecordedEvent, type: RecordedEvent["type"]): RecordedEvent[] {
    return message === undefined ? [] : this.#byMessage.get(message)!.filter((each) => each.type === type);
  }
}
