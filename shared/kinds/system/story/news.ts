/** Chooses the messages and notes of real servers that are news. Servers talk all the time, and most of it repeats. */
import type { TimeMs } from "../../../ids.ts";
import { labLane, type RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { isOfNetwork } from "../../../trace/faults/network.ts";
import { isLostAnswer } from "../../../trace/faults/hits.ts";
import { bytesOf, isHeartbeat, isHeld } from "../../../trace/outside.ts";
import { detailOf } from "../../../events/typed.ts";
import { isOfWrites, isPreparation, plainName } from "../trace/plain-names.ts";
import { leadersAt } from "../trace/roles.ts";
import { isNote, isOfLoad } from "../trace/session.ts";

/** Messages that repeat sooner than this are not news. Neither are those of the first moments of a cluster. */
const quietMs = 3_000;
/** At most so many messages or notes are told in such a time. */
const burst = { count: 6, ms: 2_000 };
/** A message is a part of the load when it was sent in so many different seconds of this time. */
const usual = { seconds: 3, ms: 20_000 };
const noteQuietMs = 5_000;
const rememberedMax = 10_000;

/** A send that the story may tell. */
export const isPlainSend = (event: RecordedEvent): boolean =>
  event.type === "send" && !isHeartbeat(event) && !isPreparation(event);

/** Lets only a few events of each period pass. */
function thinner(): (event: RecordedEvent) => boolean {
  let [period, count] = [0, 0];
  return ({ at }) => {
    if (Math.floor(at / burst.ms) !== period) [period, count] = [Math.floor(at / burst.ms), 0];
    return ++count <= burst.count;
  };
}

/** Tells the lost answers, or a few of each period when there are many. It reads the events in their order. */
export function lostAnswerReader(): (event: RecordedEvent) => boolean {
  const isFew = thinner();
  return (event) => isLostAnswer(event) && isFew(event);
}

/** Tells the notes that no node has just logged. It reads the events in their order. */
export function noteReader(): (event: RecordedEvent) => boolean {
  const [said, isFew] = [new Map<unknown, TimeMs>(), thinner()];
  return (event) => {
    if (!isNote(event)) return false;
    if (said.size > rememberedMax) said.clear();
    const { note } = detailOf(event, "log");
    const last = said.get(note) ?? -Infinity;
    said.set(note, event.at);
    return Math.abs(event.at - last) > noteQuietMs && isFew(event);
  };
}

/** Messages that differ only in their numbers, or a little in their size, say the same. */
const gistOf = (send: RecordedEvent): string =>
  send.name === "DATA"
    ? `${detailOf(send, "send").port} ${Math.round(Math.log2(1 + bytesOf(send)))}`
    : (plainName(send) ?? send.name);

/** Tells whether the nodes keep sending such a message, on whichever link. */
function usualReader(): (gist: string, at: TimeMs) => boolean {
  const times = new Map<string, TimeMs[]>();
  return (gist, at) => {
    if (times.size > rememberedMax) times.clear();
    const recent = (times.get(gist) ?? []).filter((time) => at - time < usual.ms);
    if (at - (recent.at(-1) ?? -Infinity) >= 1_000) recent.push(at);
    times.set(gist, recent);
    return recent.length >= usual.seconds;
  };
}

/**
 * A message is news when its link has not carried the like for a while, or when it is the first of its node that a fault
 * holds. The load of a live lab picks its links by chance. While it runs, a message is news only once on a link after each fault,
 * and held ones are told with their writes. Then a leader's first held heartbeat is news too: it explains the election.
 * The returned function reads the events in their order.
 */
export function newsReader(eventLog: EventLog): (event: RecordedEvent) => boolean {
  const [said, held, told] = [new Map<string, TimeMs>(), new Set<string>(), new Set<string>()];
  const [isFew, isUsual, decoded] = [thinner(), usualReader(), new Set<unknown>()];
  let [first, loaded, isBroken] = [Infinity, -Infinity, false];
  return (event) => {
    const { node, peer, at, name, type } = event;
    if (node === labLane && (isOfNetwork(event) || name === "pause" || name === "kill")) {
      if (name !== "kill") held.clear();
      told.clear();
      isBroken = true;
    }
    if (isOfLoad(event)) loaded = at;
    if (type !== "send") return false;
    const isLoaded = at - loaded < quietMs;
    const isFirstHeld = () => !held.has(node) && held.add(node).size > 0;
    if (isLoaded && isHeld(event) && isHeartbeat(event))
      return isFirstHeld() && leadersAt(eventLog, at).some((leader) => leader.node === node);
    const { port } = detailOf(event, "send");
    if (name !== "DATA") decoded.add(port);
    // Between decoded messages, bytes without a name are only the rest of one.
    if (!isPlainSend(event) || (name === "DATA" && isLoaded && decoded.has(port))) return false;
    first = Math.min(first, at);
    if (said.size > rememberedMax) for (const memory of [said, told]) memory.clear();
    const gist = gistOf(event);
    const onLink = `${node} ${peer} ${gist}`;
    const last = said.get(onLink) ?? (isBroken ? -Infinity : first);
    said.set(onLink, at);
    if (isLoaded && (isOfWrites(gist) || isUsual(gist, at) || isHeld(event) || told.has(onLink)))
      return false;
    if (isHeld(event)) return isFirstHeld();
    return at - last > quietMs && isFew(event) && told.add(onLink).size > 0;
  };
}
