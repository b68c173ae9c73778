/** The words of the ruler between two events. */
import { surestWay } from "../../shared/explain/causes/guesses.ts";
import { duration } from "../../shared/text/time.ts";
import type { Causality } from "../../shared/trace/order/causality.ts";
import { gapsBetween } from "../../shared/trace/gaps.ts";
import { isTimed } from "../../shared/trace/imported/times.ts";
import type { EngineInput } from "./types.ts";

/** "12 ms · concurrent", for the anchor and the selected event. Null unless these are two events. */
export function measureOf({
  anchor,
  causality,
  cones,
  eventClock,
  eventLog,
  selection,
}: EngineInput): string | null {
  const from = eventLog.event(anchor ?? 0);
  const to = selection?.kind === "event" ? eventLog.event(selection.id) : undefined;
  if (from === undefined || to === undefined || from === to) return null;
  const isApart = (order: Causality) => order.relation(from.id, to.id) === "concurrent";
  const [first, last] = causality.relation(from.id, to.id) === "after" ? [to, from] : [from, to];
  const isGuessed = surestWay(eventLog, causality, first, last)?.some(({ guess }) => guess !== null) === true;
  const order =
    isApart(cones) && gapsBetween(eventLog, from, to).length > 0
      ? "order not known: a gap lies between"
      : isApart(causality)
        ? "concurrent"
        : isApart(cones)
          ? `concurrent by ${eventClock === null ? "data messages" : "the diagram clock"}`
          : isGuessed
            ? "ordered only by a guess"
            : "causally ordered";
  return isTimed(eventLog, from, to) ? `${duration(Math.abs(to.at - from.at))} · ${order}` : order;
}
