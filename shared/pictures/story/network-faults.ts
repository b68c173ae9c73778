/** The faults of the network in a story: partitions, and single links. */
import type { NodeId, TimeMs } from "../../ids.ts";
import type { Band } from "../../trace/faults/bands.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { nodesLabel, sidesLabel } from "../../trace/faults/labels.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { isReplacement, linkOf, togetherMs } from "../../trace/faults/network.ts";
import { detailOf, isLab } from "../../events/typed.ts";
import { actsDuring, momentsOf, type TimedFault } from "./timed.ts";
import type { DrawnFault } from "./types.ts";

type PartitionBand = Extract<Band, { kind: "partition" }>;
type LinkBand = Extract<Band, { kind: "link" }>;

/** The links "a>b" over which a fault lets nothing pass. */
export const cutBy = (fault: DrawnFault): readonly string[] =>
  fault.kind === "partition" ? fault.cut : fault.kind === "link" && fault.isBlocked ? fault.links : [];

const isNear = (a: TimeMs | null, b: TimeMs | null) =>
  a === b || Math.abs((a ?? Infinity) - (b ?? Infinity)) < togetherMs;

const linkIn = (act: RecordedEvent) => linkOf(detailOf(act, "link"));

const endsCut = (eventLog: EventLog) => (act: RecordedEvent) =>
  isLab(act, "heal", "partition") && !isReplacement(act, eventLog.event(act.id + 1));

/** Where some of its links are opened, a partition goes on as another fault, which cuts only the rest. */
export function partitionFaults(eventLog: EventLog, band: PartitionBand, until: TimeMs): TimedFault[] {
  const { begin, end } = momentsOf(eventLog, band, until, endsCut(eventLog));
  const ending = eventLog.event(end?.id ?? 0);
  const openings = [...new Set(Object.values(band.opened))]
    .filter((at) => at <= until && !isNear(at, band.to))
    .flatMap((at) => actsDuring(eventLog, at, at).filter((act) => band.opened[linkIn(act)] === at));
  const begins = [begin, ...openings.filter(({ at }, index) => !isNear(at, openings[index - 1]?.at ?? null))];
  return begins.map((from, index) => {
    const next = begins[index + 1];
    const open = openings.filter(({ id }) => id < (next?.id ?? Infinity)).map(linkIn);
    const fault = {
      kind: "partition",
      event: from.id,
      text: open.length === 0 ? "partition" : `partition, but ${linksLabel(open)} open`,
      groups: band.groups,
      cut: band.cut.filter((link) => !open.includes(link)),
      sides: sidesLabel({ ...band, kind: band.shape }),
      isHealed: next === undefined && ending !== undefined && isLab(ending, "heal", "link"),
    } as const;
    return { fault, begin: from, end: next ?? end };
  });
}

/** The links that one act has changed in the same way. */
export function linkActs(all: readonly Band[]): readonly (readonly LinkBand[])[] {
  const acts: LinkBand[][] = [];
  for (const band of all) {
    if (band.kind !== "link") continue;
    const act = acts.find(
      ([first]) =>
        isNear(first!.from, band.from) && isNear(first!.to, band.to) && howOf(first!) === howOf(band),
    );
    if (act === undefined) acts.push([band]);
    else act.push(band);
  }
  return acts;
}

export function linkFault(eventLog: EventLog, alike: readonly LinkBand[], until: TimeMs): TimedFault {
  const [first, links] = [alike[0]!, alike.map(({ link }) => link)];
  const [node, peer] = first.link.split(">") as [NodeId, NodeId];
  const [{ event, isBlocked }, text] = [first, `${linksLabel(links)} ${howOf(first)}`];
  const ends = (act: RecordedEvent) => isLab(act, "heal") || linkIn(act) === first.link;
  return {
    fault: { kind: "link", event, text, node, peer, links, isBlocked },
    ...momentsOf(eventLog, first, until, ends),
  };
}

const settingWords: Readonly<Record<string, string>> = {
  clogged: "clogged",
  loss: "lossy",
  latency: "slow",
  bandwidth: "slow",
  duplicate: "duplicating",
  reorder: "reordering",
};

function howOf({ isBlocked, settings }: LinkBand): string {
  const words = Object.entries(settings).flatMap(([name, value]) =>
    value ? (settingWords[name] ?? "faulty") : [],
  );
  return [...new Set([...(isBlocked ? ["blocked"] : []), ...words])].join(", ");
}

/** Links that all begin or end at one node are named by it. */
function linksLabel(links: readonly string[]): string {
  const pairs = links.map((link) => link.split(">"));
  const hub = pairs[0]!.find((node) => pairs.every((pair) => pair.includes(node)));
  const reached = pairs.flatMap(([from, to]) => (from === hub ? to! : []));
  const heard = pairs.flatMap(([from, to]) => (to === hub ? from! : []));
  if (reached.length === links.length) return `${hub} → ${nodesLabel(reached)}`;
  if (heard.length === links.length) return `${nodesLabel(heard)} → ${hub}`;
  const isMutual = reached.length * 2 === links.length && heard.every((node) => reached.includes(node));
  return isMutual ? `${hub} ↔ ${nodesLabel(reached)}` : `${links.length} links`;
}
