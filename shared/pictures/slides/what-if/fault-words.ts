/** The words for a lesson's own faults in a what-if, where no caption explains them. */
import type { EventLog } from "../../../trace/event-log.ts";
import type { DrawnFault } from "../../story/types.ts";
import { endsOf } from "../../../trace/faults/labels.ts";
import { lifetimesOf } from "../../../trace/faults/intervals.ts";

interface Link {
  readonly from: string;
  readonly to: string;
  readonly isMutual: boolean;
}

/** A link that is cut in both directions counts once. */
const linksIn = (cut: readonly string[]): Link[] =>
  cut
    .toSorted()
    .map(endsOf)
    .map(({ from, to }) => ({ from, to, isMutual: cut.includes(`${to}>${from}`) }))
    .filter(({ from, to, isMutual }) => !isMutual || from < to);

/** "A–C, A → D, all links of E". */
function cutLinksLabel(cut: readonly string[], nodes: readonly string[]): string {
  const alone = nodes.filter((a) =>
    nodes.every((b) => a === b || (cut.includes(`${a}>${b}`) && cut.includes(`${b}>${a}`))),
  );
  return [
    ...linksIn(cut)
      .filter(({ from, to }) => !alone.includes(from) && !alone.includes(to))
      .map(({ from, to, isMutual }) => `${from}${isMutual ? "–" : " → "}${to}`),
    ...alone.map((node) => `all links of ${node}`),
  ].join(", ");
}

/** Whether a third node reaches both ends of a cut link. No line between two lanes can show such a cut. */
const isBridged = (cut: readonly string[], nodes: readonly string[]): boolean =>
  cut
    .map(endsOf)
    .some(({ from, to }) =>
      nodes.some(
        (via) =>
          via !== from && via !== to && !cut.includes(`${from}>${via}`) && !cut.includes(`${via}>${to}`),
      ),
    );

/** Null where the usual words say enough. */
export function faultWords(fault: DrawnFault, all: readonly DrawnFault[], eventLog: EventLog): string | null {
  const { lanes } = eventLog;
  if (fault.kind === "partition")
    return isBridged(fault.cut, lanes) ? `blocked: ${cutLinksLabel(fault.cut, lanes)}` : null;
  if (fault.kind !== "down") return null;
  const end = eventLog.event(fault.event);
  const text = end && lifetimesOf(eventLog).at(fault.node, end).tear ? "power cut" : null;
  // Each has a column of its own, as if the nodes failed in turn.
  const timeOf = ({ event }: DrawnFault) => eventLog.event(event)?.at;
  const isRepeat = all.some(
    (other) => other.kind === "down" && other.event < fault.event && timeOf(other) === timeOf(fault),
  );
  return isRepeat ? "at the same moment" : text;
}
