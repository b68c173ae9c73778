/** The words of the ruler between two events. */
import { duration } from "../../shared/text/time.ts";
import type { Causality } from "../../shared/trace/causality.ts";
import type { EngineInput } from "./engine.ts";

/** "12 ms · concurrent", for the anchor and the selected event. Null unless these are two events. */
export function measureOf({ anchor, causality, cones, history, selection }: EngineInput): string | null {
  const from = history.event(anchor ?? 0);
  const to = selection?.kind === "event" ? history.event(selection.id) : undefined;
  if (from === undefined || to === undefined || from === to) return null;
  const isApart = (order: Causality) => order.relation(from.id, to.id) === "concurrent";
  const order = isApart(causality)
    ? "concurrent"
    : isApart(cones)
      ? "concurrent by data messages"
      : "causally ordered";
  return `${duration(Math.abs(to.at - from.at))} · ${order}`;
}
