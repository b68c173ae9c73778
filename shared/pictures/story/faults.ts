/** The faults of a story, each with its words and the moments at which it begins and ends. */
import type { RecordedEvent } from "../../events/event.ts";
import { togetherMs } from "../../trace/faults/network.ts";
import type { NodeId } from "../../ids.ts";
import type { Band } from "../../trace/faults/bands.ts";
import { diskLabel, faultLabel } from "../../trace/faults/labels.ts";
import { faultIntervals, isSetting } from "../../trace/faults/intervals.ts";
import { type Fault, listFaults, periodsOf, spansOf } from "../../trace/faults/in-force.ts";
import { gapLabels } from "../../trace/gaps.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { fieldOf } from "../../events/typed.ts";
import type { Chosen } from "./chosen.ts";
import { downFaults, stoppingFaults } from "./down-faults.ts";
import { linkActs, linkFault, partitionFaults } from "./network-faults.ts";
import { momentsOf, type TimedFault } from "./timed.ts";

/** Rewords the faults that all kinds have, and adds those of one kind. */
export type OwnFaults = (
  eventLog: EventLog,
  chosen: Chosen,
  usual: readonly TimedFault[],
  bandsOf: (fault: TimedFault) => readonly Band[],
) => readonly TimedFault[];

type Extent = Pick<Chosen, "bands" | "from" | "to" | "showsOrders">;

export function faultsOf(
  eventLog: EventLog,
  chosen: Chosen,
  reword: OwnFaults | undefined,
): readonly TimedFault[] {
  const { all, bandsOf } = usualFaults(eventLog, chosen);
  return reword?.(eventLog, chosen, all, bandsOf) ?? all;
}

/** The story's name for the fault that an act of the lab begins, with its node. Null when it begins none. */
export function faultNameOf(eventLog: EventLog, all: readonly Band[], act: RecordedEvent): string | null {
  const [from, to] = [act.at, act.at + togetherMs];
  const bands = all.filter((band) => band.from <= to && (band.to ?? Infinity) >= from);
  const { fault } =
    usualFaults(eventLog, { bands, from, to, showsOrders: true }).all.find(
      (each) => each.fault.event === act.id,
    ) ?? {};
  if (fault === undefined) return null;
  return "node" in fault && fault.kind !== "link" ? `${fault.node} ${fault.text}` : fault.text;
}

function usualFaults(eventLog: EventLog, chosen: Extent) {
  const acts = linkActs(chosen.bands);
  const ofLinks = acts.map((links) => linkFault(eventLog, links, chosen.to));
  const all = [
    ...chosen.bands.flatMap((band) => ofBand(eventLog, band, chosen)),
    ...ofLinks,
    ...settingsOf(eventLog, chosen),
    ...(chosen.showsOrders === true ? stoppingFaults(eventLog, chosen.from, chosen.to) : []),
  ];
  const bandsOf = (each: TimedFault) =>
    acts[ofLinks.indexOf(each)] ?? chosen.bands.filter(({ event }) => event === each.fault.event);
  return { all, bandsOf };
}

function ofBand(eventLog: EventLog, band: Band, { to }: Extent): TimedFault[] {
  if (band.kind === "partition") return partitionFaults(eventLog, band, to);
  if (band.kind === "down") return downFaults(eventLog, band, to);
  if (band.kind === "link" || band.kind === "restart") return [];
  const { kind, event, node } = band;
  if (kind === "paused") {
    const moments = momentsOf(eventLog, band, to, (act) => fieldOf(act, "node") === node);
    return [{ fault: { kind, event, text: "paused", node }, ...moments }];
  }
  const labels = gapLabels(band);
  const gap = { fault: { kind, event, text: labels[0]!, labels, node }, ...momentsOf(eventLog, band, to) };
  // A gap of a single event has no length in time.
  return [band.to === band.from ? { ...gap, end: { at: band.to, id: event + 0.5 } } : gap];
}

/** Null for a fault that has a band. */
function settingOf(fault: Fault, event: number): TimedFault["fault"] | null {
  if (fault.kind === "rule") return { kind: "rule", event, text: faultLabel(fault) };
  if (fault.kind === "disk") {
    const text = `${fault.setting.fail === undefined ? "" : "disk: "}${diskLabel(fault.setting)}`;
    return { kind: "node", event, text, node: fault.node as NodeId };
  }
  return "part" in fault
    ? { kind: "node", event, text: `${fault.part} ${fault.how}`, node: fault.node as NodeId }
    : null;
}

/** The words of a rule change when a second one gets its name. */
const nameOf = (fault: Fault): string => (fault.kind === "rule" ? fault.name : null) ?? faultLabel(fault);

/** The faults of disks and wall clocks, and the rules for messages. */
function settingsOf(eventLog: EventLog, { from, to, showsOrders = false }: Extent): TimedFault[] {
  const periods = periodsOf(faultIntervals(eventLog).filter(isSetting)).filter(
    (period) => period.from.at <= to,
  );
  return spansOf(periods, (period) => listFaults(period).map((fault) => [nameOf(fault), fault]))
    .filter(({ item, end }) => (item.kind !== "rule" || showsOrders) && (end === null || end.at >= from))
    .flatMap(({ item, begin, end }) => {
      const fault = settingOf(item, begin.id);
      return fault === null ? [] : { fault, begin, end };
    });
}
