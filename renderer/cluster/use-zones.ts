/** The zones at the moment of the cluster picture, their latency, and the sentence about them. */
import { useMemo } from "react";
import type { EventLog } from "../../shared/trace/event-log.ts";
import type { SessionModel } from "../../shared/trace/state/model.ts";
import { zonesOf } from "../../shared/trace/zones.ts";
import { kindIn } from "../base/kind-views.ts";
import { isHalted, shownNodes } from "../base/nodes.ts";
import { useSubject } from "../base/subject.ts";

/** The zones of these nodes. The same map as long as they are the same. */
export function useZonesOf(eventLog: EventLog, nodes: readonly string[]): ReadonlyMap<string, string> {
  const text = JSON.stringify([...zonesOf(eventLog)].filter(([node]) => nodes.includes(node)));
  return useMemo(() => new Map(JSON.parse(text) as [string, string][]), [text]);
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
  return kindIn(eventLog).describeZones?.(eventLog, model, { zones, side: main, subject }) ?? null;
}
