/** The recorded events as the checker of claims looks them up. It builds these tables itself, and trusts no other. */
import { labLane, type RecordedEvent } from "../../events/event.ts";

const inLaneOrder = (a: RecordedEvent, b: RecordedEvent): number => a.life - b.life || a.seq - b.seq;

/** Negative when `a` came first. */
export const inTimeOrder = (a: RecordedEvent, b: RecordedEvent): number =>
  a.at - b.at || (a.node === b.node ? inLaneOrder(a, b) : a.id - b.id);

export class Recording {
  readonly events: readonly RecordedEvent[];
  /** Each in program order. */
  readonly lanes: ReadonlyMap<string, readonly RecordedEvent[]>;
  /** In the order of time. */
  readonly lab: readonly RecordedEvent[];
  readonly #byId = new Map<number, RecordedEvent>();
  readonly #byMessage: ReadonlyMap<string | undefined, readonly RecordedEvent[]>;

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

  /** The events of one type that belong to the same message as this one. */
  ends({ message }: RecordedEvent, type: RecordedEvent["type"]): RecordedEvent[] {
    return message === undefined ? [] : this.#byMessage.get(message)!.filter((each) => each.type === type);
  }
}
