/**
 * Says what happened to a replica that acknowledged a write, and later responded to a read without it. The verdict of
 * "fresh-reads" and Why share these sentences. Nothing is said of a replica whose events show no reason.
 */
import { nodeList } from "../../../../explain/causes/cause.ts";
import { claiming, type Sentence } from "../../../../explain/claims/sentence.ts";
import { inOrder, is } from "../../../../explain/explanation.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf, isLab } from "../../../../events/typed.ts";
import type { Key } from "../../../../ids.ts";
import { listed } from "../../../../text/listed.ts";
import { type EventLog, timeOrder } from "../../../../trace/event-log.ts";
import { endsProcess, holderOf, listingOf } from "../../../../trace/keys/holdings.ts";
import { holdingsOf } from "../../../../trace/search/subjects.ts";
import { harmsBehind, holdingBackAt, isPowerCut, type Tenure, tenuresOf } from "./lost-copy.ts";

/** A stale read, and the version that it missed. */
interface Miss {
  readonly key: Key;
  readonly dot: string;
  /** The read's request. */
  readonly began: RecordedEvent;
  readonly reply: RecordedEvent;
}

/** `clause` has one or several nodes as its subject. */
interface Loss {
  readonly clause: string;
  readonly event: RecordedEvent;
}

/** The events with which a node gives up a version by itself. */
const ownActs: Readonly<Record<string, string>> = {
  reaped: "purged the key",
  "cleaned-up": "dropped the key in a cleanup",
  "hints-delivered": "delivered the hint to its owner",
  "hints-passed": "passed the hint on",
  "hints-dropped": "dropped the hint",
  "old-data": "set the old keys aside",
};

/** Nodes with the same fate share a sentence. */
export function describeCommonReplicas(eventLog: EventLog, nodes: readonly string[], miss: Miss): Sentence[] {
  const tenures = tenuresOf(eventLog, miss.key, miss.dot).filter(
    ({ gained }) => timeOrder(gained, miss.began) < 0,
  );
  const fates = nodes.flatMap((node) => {
    const tenure = tenures.findLast((each) => each.node === node);
    const losses = tenure === undefined ? [] : lossesOf(eventLog, tenure, miss);
    if (losses.length === 0) return [];
    const claims = losses.flatMap(({ event }) => [
      is(event, { name: event.name }),
      inOrder(event, miss.reply),
    ]);
    return { node, claims, words: listed([...new Set(losses.map(({ clause }) => clause))]) };
  });
  return [...Map.groupBy(fates, ({ words }) => words)].map(([words, same]) =>
    claiming(
      `After storing the write, ${nodeList(same.map(({ node }) => node))} ${words}.`,
      ...same.flatMap(({ claims }) => claims),
    ),
  );
}

function lossesOf(eventLog: EventLog, tenure: Tenure, miss: Miss): Loss[] {
  const lost = tenure.lost !== undefined && timeOrder(tenure.lost, miss.reply) < 0 ? tenure.lost : undefined;
  const decision = holdingBackAt(eventLog, tenure.node, lastOfLane(eventLog, tenure, miss.reply));
  if (decision !== undefined && timeOrder(tenure.gained, decision) < 0)
    return [{ clause: "restarted, and held the old rows back", event: decision }];
  const later = (): Loss[] =>
    openListings(eventLog, tenure, miss).flatMap((listing) => diskLosses(eventLog, tenure, listing));
  if (lost !== undefined && lost.name in ownActs) {
    // A purge alone makes no read stale: an older state must have come back.
    return [{ clause: ownActs[lost.name]!, event: lost }, ...(lost.name === "reaped" ? later() : [])];
  }
  if (lost === undefined || listingOf(lost) === null) return later();
  const losses = diskLosses(eventLog, tenure, lost);
  return losses.length > 0 ? losses : [{ clause: "restarted without it", event: lost }];
}

const lastOfLane = (eventLog: EventLog, { node, gained }: Tenure, until: RecordedEvent): RecordedEvent =>
  eventLog.lane(node).findLast((event) => timeOrder(event, until) <= 0) ?? gained;

/**
 * The listings of a node's data since the last one that had the version. No report shows the loss if the node has too
 * many keys to list, or if a later write had replaced the version.
 */
function openListings(
  eventLog: EventLog,
  { node, gained }: Tenure,
  { key, dot, reply }: Miss,
): RecordedEvent[] {
  const listings = holdingsOf(eventLog)
    .toSorted(timeOrder)
    .filter(
      (event) =>
        listingOf(event) !== null &&
        holderOf(event) === node &&
        timeOrder(gained, event) < 0 &&
        timeOrder(event, reply) < 0,
    );
  const hasVersion = (event: RecordedEvent): boolean =>
    listingOf(event)!.copies.some((copy) => copy.key === key && copy.dots?.includes(dot));
  return listings.slice(listings.findLastIndex(hasVersion) + 1);
}

/** The faults of the disk whose effect this listing shows. */
function diskLosses(eventLog: EventLog, tenure: Tenure, listing: RecordedEvent): Loss[] {
  const harms = harmsBehind(eventLog, { ...tenure, lost: listing }).filter((act) => !endsProcess(act));
  const isUnflushed = eventLog
    .lane(tenure.node)
    .some(
      (each) => each.life === listing.life && detailOf(each, "start-decision").reasons?.includes("unflushed"),
    );
  // A power cut takes no flushed write, so another fault is the better reason.
  const others = harms.filter((act) => !isPowerCut(act));
  return (isUnflushed || others.length === 0 ? harms : others).map((event) => ({
    clause: describeHarm(event, isUnflushed),
    event,
  }));
}

function describeHarm(act: RecordedEvent, isUnflushed: boolean): string {
  if (isPowerCut(act)) return isUnflushed ? "lost power while running with sync off" : "lost power";
  if (isLab(act, "wipe")) return "lost all data in a disk wipe";
  if (isLab(act, "node-removed")) return "lost all data in a removal from the cluster";
  return isLab(act, "old-disk") ? "went back to an old copy of the disk" : "suffered damage to a file";
}
