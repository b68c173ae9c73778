/** The state of the network at the time of the cursor. */
import { type LinkSettings, linkSettingsSchema, restingLink } from "../../contract/state.ts";
import { detailOf, isLab } from "../../events/typed.ts";
import type { TimeMs } from "../../ids.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { lastingList } from "../../trace/outside.ts";
import type { SessionModel } from "../../trace/state/model.ts";
import type { NodePair } from "./sides.ts";
import { pairName } from "../../lab/network/partition.ts";

/** Settings of every ordered pair "a>b" that is not at rest, including the partition. */
export function settingsOf(model: SessionModel): ReadonlyMap<string, LinkSettings> {
  const settings = new Map<string, LinkSettings>();
  for (const [pair, recorded] of model.links) {
    const parsed = linkSettingsSchema.partial().safeParse(recorded);
    if (parsed.success) settings.set(pair, { ...restingLink, ...(parsed.data as Partial<LinkSettings>) });
  }
  for (const pair of model.partition?.cut ?? [])
    settings.set(pair, { ...(settings.get(pair) ?? restingLink), blocked: true });
  return settings;
}

export function blockedPairs(settings: ReadonlyMap<string, LinkSettings>): ReadonlySet<string> {
  return new Set([...settings].filter(([, link]) => link.blocked).map(([pair]) => pair));
}

/** Number of messages that were blocked in either direction since the fault began. */
export function blockedCount(model: SessionModel, { a, b }: NodePair): number {
  const { blocked } = model.effect;
  return (blocked[pairName(a, b)] ?? 0) + (blocked[pairName(b, a)] ?? 0);
}

const latenciesIn = lastingList((event) => isLab(event, "cluster", "zone-latency"));

export function zoneLatencyAt(eventLog: EventLog, at: TimeMs): number {
  const last = latenciesIn(eventLog).findLast((event, index) => index === 0 || event.at <= at);
  return detailOf(last, "zone-latency").ms ?? detailOf(last, "cluster").zoneLatencyMs ?? 0;
}
