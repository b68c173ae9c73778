/** The faults of a story, each with its words and the moments at which it begins and ends. */
import type { NodeId, TimeMs } from "../../ids.ts";
import type { Band } from "../../trace/bands.ts";
import { isRecord, number } from "../../trace/detail.ts";
import { faultsDuring } from "../../trace/faults.ts";
import { gapLabels } from "../../trace/gaps.ts";
import { type History, lowerBound } from "../../trace/history.ts";
import { detailOf, isLocal } from "../../trace/typed.ts";
import type { Chosen } from "./chosen.ts";
import type { Fault } from "./types.ts";

export interface Moment {
  readonly at: TimeMs;
  readonly id: number;
}

type Unplaced<Each> = Each extends Fault ? Omit<Each, "from" | "to"> : never;

/** A fault before it has a place on the axis. `end` is null while it lasts. */
export interface TimedFault {
  readonly fault: Unplaced<Fault>;
  readonly begin: Moment;
  readonly end: Moment | null;
}

/** Rewords the faults that all kinds have, and adds those of one kind. */
export type OwnFaults = (
  history: History,
  chosen: Chosen,
  usual: readonly TimedFault[],
  bandsOf: (fault: TimedFault) => readonly Band[],
) => readonly TimedFault[];

/** Links that were changed within this time were changed by one act. */
const togetherMs = 250;

const downLabels: Readonly<Record<string, string>> = {
  failed: "crashed",
  "leave failed": "leave failed: data not handed over",
};

export function faultsOf(
  history: History,
  chosen: Chosen,
  reword: OwnFaults | undefined,
): readonly TimedFault[] {
  const timed = (fault: Unplaced<Fault>, { from, to }: Pick<Band, "from" | "to">): TimedFault => ({
    fault,
    begin: { at: from, id: fault.event },
    end: to === null || to > chosen.to ? null : endAt(history, to),
  });
  const ofBands = chosen.bands.flatMap((band) => {
    const { event } = band;
    if (band.kind === "partition")
      return timed({ kind: band.kind, event, text: "network cut", groups: band.groups, cut: band.cut }, band);
    if (band.kind === "paused")
      return timed({ kind: band.kind, event, text: "paused", node: band.node }, band);
    if (band.kind === "gap") {
      const labels = gapLabels(band);
      const gap = timed({ kind: band.kind, event, text: labels[0]!, labels, node: band.node }, band);
      // A gap of a single event has no length in time.
      return band.to === band.from ? { ...gap, end: { at: band.to, id: event + 0.5 } } : gap;
    }
    if (band.kind !== "down") return [];
    return timed({ kind: band.kind, event, text: downLabels[band.how] ?? band.how, node: band.node }, band);
  });
  const acts = linkActs(chosen.bands);
  const ofLinks = acts.map((links) => {
    const [node, peer] = links[0]!.link.split(">") as [NodeId, NodeId];
    return timed(
      {
        kind: "link",
        event: links[0]!.event,
        text: linkLabel(history, links),
        node,
        peer,
        isBlocked: links[0]!.isBlocked,
      },
      links[0]!,
    );
  });
  const all = [...ofBands, ...ofLinks, ...ofMachines(history, chosen)].map((each) =>
    withFatalEnd(history, each),
  );
  const bandsOf = (each: TimedFault) =>
    acts[ofLinks.indexOf(each)] ?? chosen.bands.filter(({ event }) => event === each.fault.event);
  return reword?.(history, chosen, all, bandsOf) ?? all;
}

/** A process that ends by itself has one cross, for its misbehaviour and its crash. */
function withFatalEnd(history: History, timed: TimedFault): TimedFault {
  const { fault, begin } = timed;
  if (fault.kind !== "down") return timed;
  const lane = history.lane(fault.node);
  const last = lane[lowerBound(lane, ({ at }) => at <= begin.at) - 1];
  return last !== undefined && isLocal(last, "misbehaved") && detailOf(last, "misbehaved").isFatal === true
    ? { ...timed, fault: { ...fault, cause: last.id } }
    : timed;
}

/** A band knows only the time of its end. The lab's act at that time tells which events came before it. */
function endAt({ lab }: History, at: TimeMs): Moment {
  const act = lab[lowerBound(lab, (event) => event.at <= at) - 1];
  return { at, id: act?.at === at ? act.id : 0 };
}

type LinkBand = Extract<Band, { kind: "link" }>;

const isNear = (a: TimeMs | null, b: TimeMs | null) =>
  a === b || Math.abs((a ?? Infinity) - (b ?? Infinity)) < togetherMs;

function linkActs(all: readonly Band[]): readonly (readonly LinkBand[])[] {
  const acts: LinkBand[][] = [];
  for (const band of all) {
    if (band.kind !== "link") continue;
    const act = acts.find(
      ([first]) =>
        first!.isBlocked === band.isBlocked && isNear(first!.from, band.from) && isNear(first!.to, band.to),
    );
    if (act === undefined) acts.push([band]);
    else act.push(band);
  }
  return acts;
}

function linkLabel(history: History, links: readonly LinkBand[]): string {
  const [{ link, isBlocked, event }, second] = links as [LinkBand, LinkBand?];
  const [from, to] = link.split(">");
  const { loss, latency, bandwidth } = detailOf(history.event(event), "link").settings ?? {};
  const how = isBlocked
    ? "blocked"
    : (number(loss) ?? 0) > 0
      ? "lossy"
      : isRecord(latency) || number(bandwidth) !== null
        ? "slow"
        : "faulty";
  if (links.length === 1) return `${from} → ${to} ${how}`;
  return links.length === 2 && second?.link === `${to}>${from}`
    ? `${from} ↔ ${to} ${how}`
    : `${links.length} links ${how}`;
}

/** The faults of disks and wall clocks. */
function ofMachines(history: History, { from, to }: Chosen): TimedFault[] {
  const periods = faultsDuring(history, from, to);
  return periods.flatMap(({ from: begin, ofNodes }, index) =>
    ofNodes.flatMap(({ node, part, label }): TimedFault[] => {
      const lasts = (period?: (typeof periods)[number]) =>
        period?.ofNodes.some((each) => each.node === node && each.part === part && each.label === label) ===
        true;
      if ((part !== "disk" && part !== "clock") || lasts(periods[index - 1])) return [];
      const end = periods.slice(index).find((period) => !lasts(period))?.from ?? null;
      return [
        {
          fault: { kind: "node", event: begin.id, text: `${part} ${label}`, node: node as NodeId },
          begin,
          end,
        },
      ];
    }),
  );
}
