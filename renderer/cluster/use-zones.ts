/** The zones at the moment of the cluster picture, their latency, and the sentence about them. */
import { useMemo } from "react";
import { detailOf, isLab } from "../../shared/events/typed.ts";
import type { TimeMs } from "../../shared/ids.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import { lastingList } from "../../shared/trace/outside.ts";
import type { SessionModel } from "../../shared/trace/state/model.ts";
import { zonesOf } from "../../shared/trace/zones.ts";
import { kindIn } from "../base/kind-views.ts";
import { isHalted, shownNodes } from "../base/nodes.ts";
import { useSubject } from "../base/subject.ts";
import { connectedAmong } from "./cut.ts";
import { settingsOf, silentPairs } from "./network.ts";

/** The zones of these nodes. The same map as long as they are the same. */
export function useZonesOf(eventLog: EventLog, nodes: readonly string[]): ReadonlyMap<string, string> {
  const text = JSON.stringify([...zonesOf(eventLog)].filter(([node]) => nodes.includes(node)));
  return useMemo(() => new Map(JSON.parse(text) as [string, string][]), [text]);
}

const latenciesIn = lastingList((event) => isLab(event, "cluster", "zone-latency"));

export function zoneLatencyAt(eventLog: EventLog, at: TimeMs): number {
  const last = latenciesIn(eventLog).findLast((event, index) => index === 0 || event.at <= at);
  return detailOf(last, "zone-latency").ms ?? detailOf(last, "cluster").zoneLatencyMs ?? 0;
}

export function useZoneSentence(
  eventLog: EventLog,
  model: SessionModel,
  zones: ReadonlyMap<string, string>,
  sides: readonly (readonly string[])[],
): string | null {
  const subject = useSubject();
  if (zones.size === 0) return null;
  const running: string[] = shownNodes(model).flatMap(({ node, status }) => (isHalted(status) ? [] : node));
  const main =
    sides.map((side) => side.filter((node) => running.includes(node))).find(({ length }) => length > 0) ?? [];
  const left = connectedAmong(main, silentPairs(settingsOf(model)));
  return kindIn(eventLog).describeZones?.(model, { zones, left, subject }) ?? null;
}
