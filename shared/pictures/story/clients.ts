/** The clients of a story that have rows of their own. */
import { shownClient } from "../../trace/clients/names.ts";
import { type EventLog, naturalOrder } from "../../trace/event-log.ts";
import type { Bar, Story } from "./types.ts";

/** More clients than these share their rows, as those of programs and real servers do. */
export const clientRowsMax = 8;

export function withClient(eventLog: EventLog, bar: Bar): Bar {
  const client = bar.client ?? shownClient(eventLog, bar.asked.lead);
  return client === undefined ? bar : { ...bar, client };
}

/** From top to bottom. */
export function namedClients({ bars, look }: Story): string[] {
  if (look.bands !== "copies") return [];
  const names = [...new Set(bars.flatMap(({ client }) => client ?? []))];
  return names.length > clientRowsMax ? [] : names.sort(naturalOrder);
}
