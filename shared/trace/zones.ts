/** The zones of a session's nodes, as the lab knows them. The nodes may not know them: see `zoneAware` of "cluster". */
import type { RecordedEvent } from "../events/event.ts";
import { detailOf, isLab } from "../events/typed.ts";
import type { EventLog } from "./event-log.ts";
import { lastingList } from "./outside.ts";

/** The node and its zone, if the event tells one. A node of a joined cluster may tell it only when it is reached. */
export function zoneToldBy(event: RecordedEvent): readonly [node: string, zone: string] | null {
  if (!isLab(event, "node-added", "connected")) return null;
  const { node, zone } = detailOf(event, "node-added", "connected");
  return node === undefined || zone === undefined ? null : [node, zone];
}

/** By node, including those that were removed. */
export const zonesIn = (events: readonly RecordedEvent[]): ReadonlyMap<string, string> =>
  new Map(events.map(zoneToldBy).filter((told) => told !== null));

const tellingIn = lastingList((event) => zoneToldBy(event) !== null);
const known = new WeakMap<
  EventLog,
  { readonly count: number; readonly zones: ReadonlyMap<string, string> }
>();

/** By node. Empty without zones. The same map until the lab tells of another node. */
export function zonesOf(eventLog: EventLog): ReadonlyMap<string, string> {
  const events = tellingIn(eventLog);
  if (known.get(eventLog)?.count !== events.length)
    known.set(eventLog, { count: events.length, zones: zonesIn(events) });
  return known.get(eventLog)!.zones;
}
