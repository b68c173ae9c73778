/**
 * Explains what still kept a write from a replica when that replica was read. The fault that stopped the first message
 * may be long over. Then hinted handoff or a repair would have brought the write, unless its holders were out of reach.
 */
import type { RecordedEvent } from "../../../../events/event.ts";
import { nodeList } from "../../../../explain/causes/cause.ts";
import {
  type Obstacle,
  obstacleOn,
  obstacleSentences,
  outageOf,
} from "../../../../explain/causes/undelivered.ts";
import { storing } from "../../../../explain/causes/writes.ts";
import type { Claim } from "../../../../explain/claims/claim.ts";
import { claiming, type Sentence } from "../../../../explain/claims/sentence.ts";
import { inOrder, type Inquiry } from "../../../../explain/explanation.ts";
import type { Key, NodeId } from "../../../../ids.ts";
import { listed } from "../../../../text/listed.ts";
import { type EventLog, timeOrder } from "../../../../trace/event-log.ts";
import { bands, stopsLink } from "../../../../trace/faults/bands.ts";
import { blindSpot } from "../../../../trace/gaps.ts";
import type { Write } from "../../../../trace/keys/versions.ts";
import { keyStoryOf } from "./key-story.ts";
import { harmsBehind, tenuresOf } from "./lost-copy.ts";

/** A replica without the write. */
interface Lack {
  /** The event at which it read its copy. */
  readonly reading: RecordedEvent;
  /** Why the write had not reached it in the first place. */
  readonly reasons: readonly Sentence[];
}

interface Hindrance {
  readonly kind: "holders" | "hint" | "no hint";
  readonly reader: NodeId;
  /** All nodes with the write, or those with a hint for the reader. */
  readonly holders: readonly NodeId[];
  /** One for each holder. Empty if one of them could reach the reader. */
  readonly obstacles: readonly Obstacle[];
  readonly faults: readonly Sentence[];
  readonly claims: readonly Claim[];
}

/** `when` begins the sentence: "At the read". `version` names the write. Empty where the first reasons still hold. */
export function describeKeptAway(
  inquiry: Inquiry,
  { key, write, version, when }: { key: Key; write: Write; version: string; when: string },
  lacks: readonly Lack[],
): { answer: Sentence[]; faults: Sentence[] } {
  const all = lacks.flatMap((lack) => hindranceOf(inquiry, key, write, lack) ?? []);
  if (all.length === 0) return { answer: [], faults: [] };
  const alike = Map.groupBy(all, ({ kind, holders, obstacles }) =>
    [kind, ...holders, ...obstacles.map(({ event }) => event.id)].join(),
  );
  const clauses = [...alike.values()].map((same) => clauseOf(same, version)).sort();
  return {
    answer: [claiming(`${when}, ${clauses.join("; ")}.`, ...all.flatMap(({ claims }) => claims))],
    faults: all.flatMap(({ faults }) => faults),
  };
}

function clauseOf(same: readonly Hindrance[], version: string): string {
  const { kind, holders, obstacles } = same[0]!;
  const [nodes, readers] = [nodeList(holders), nodeList(same.map(({ reader }) => reader))];
  if (kind === "no hint") return `no hint or repair had brought ${version} to ${readers}`;
  if (obstacles.length === 0) return `${nodes} had not yet delivered the hint for ${readers}`;
  const states = obstacles.map(({ fault }) =>
    fault.kind === "down" || fault.kind === "paused" ? fault.kind : `cut off from ${readers}`,
  );
  const state = `${holders.length === 1 ? "was" : "were"} ${listed([...new Set(states)], "or")}`;
  return `${kind === "hint" ? `the hint for ${readers} was` : `${version} was only`} on ${nodes}, which ${state}`;
}

function hindranceOf(inquiry: Inquiry, key: Key, write: Write, lack: Lack): Hindrance | undefined {
  const [{ eventLog }, { reading }, reader] = [inquiry, lack, lack.reading.node];
  const first = stateOfReasons(eventLog, lack);
  if (
    first === "in force" ||
    eventLog.lanes.some((node) => blindSpot(eventLog, node, write.at, reading.at) !== null)
  )
    return undefined;
  const isPast = (event: RecordedEvent | undefined): boolean =>
    event !== undefined && timeOrder(event, reading) < 0;
  const tenures = tenuresOf(eventLog, key, write.dot).filter(({ gained }) => isPast(gained));
  if (tenures.length === 0 || tenures.some(({ node }) => node === reader)) return undefined;
  const holders = tenures.filter(({ lost }) => !isPast(lost)).map(({ node }) => node);
  const hints = keyStoryOf(inquiry, key).past.hinted.filter(
    ({ target, event }) => target === reader && isPast(event),
  );
  const hinting = holders.filter((node) =>
    hints.findLast(({ holder }) => holder === node)?.dots.includes(write.dot),
  );
  const unstored = (node: NodeId): Claim => ({
    kind: "none",
    of: storing(write, key, node),
    after: write.stored,
    before: reading.id,
  });
  for (const [kind, nodes] of [
    ["holders", holders],
    ["hint", hinting],
  ] as const) {
    const obstacles = nodes.flatMap((node) => obstacleAt(eventLog, node, reading) ?? []);
    if (nodes.length === 0 || obstacles.length < nodes.length) continue;
    const lacking =
      kind === "hint"
        ? [reader]
        : eventLog.lanes.filter((lane) => !tenures.some(({ node }) => node === lane));
    const claims = [...obstacles.flatMap((each) => each.claims), ...lacking.map(unstored)];
    const faults = obstacles.flatMap((each) => obstacleSentences(inquiry, each));
    return { kind, reader, holders: nodes, obstacles, faults, claims };
  }
  if (first !== "over") return undefined;
  const unhindered = { reader, holders: hinting, obstacles: [], claims: [unstored(reader)] };
  if (hinting.length > 0) return { ...unhindered, kind: "hint", faults: [] };
  const harms = tenures
    .filter(
      ({ node, lost }) =>
        isPast(lost) && hints.some(({ holder, dots }) => holder === node && dots.includes(write.dot)),
    )
    .flatMap((tenure) => harmsBehind(eventLog, tenure));
  return {
    ...unhindered,
    kind: "no hint",
    faults: harms.map((harm) => inquiry.tell(harm, inOrder(harm, reading))),
  };
}

/** "in force": the first message is still in flight, or its link is still blocked by the same fault. */
function stateOfReasons(
  eventLog: EventLog,
  { reading: { at }, reasons }: Lack,
): "in force" | "over" | "unknown" {
  const faults = bands(eventLog).filter(({ event }) => reasons.some(({ events }) => events.includes(event)));
  const lasting = faults.filter(({ to }) => to === null || at < to);
  const claims = reasons.flatMap((each) => each.claims);
  const isLost = claims.some(({ kind }) => kind === "dropped");
  const isInForce = claims.some((claim) =>
    claim.kind === "cut"
      ? lasting.some((fault) => stopsLink(fault, `${claim.from}>${claim.to}`, at))
      : claim.kind === "unarrived" && !isLost,
  );
  return isInForce ? "in force" : lasting.length < faults.length ? "over" : "unknown";
}

/** The fault that let no message through from a holder to the node of the event, at that moment. */
const obstacleAt = (eventLog: EventLog, holder: NodeId, event: RecordedEvent): Obstacle | undefined =>
  outageOf(eventLog, holder, event, event) ??
  obstacleOn(eventLog, { sender: holder, receiver: event.node, from: event, to: event, fate: "blocked" });
