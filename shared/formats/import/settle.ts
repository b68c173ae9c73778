/**
 * Makes a valid session of the events that an importer has read.
 *
 * Guarantees: every node has a valid id, no two events have the same place in a lane, no event is its own cause, and
 * time does not run backwards in a lane or along a message. Each repair is reported.
 */
import { badInput } from "../../contract/errors.ts";
import { asNodeId, isNodeId, type NodeId } from "../../ids.ts";
import type { Mutable } from "../../mutable.ts";
import { causeFirst } from "../../trace/order/cause-first.ts";
import { text } from "../../events/detail.ts";
import { labLane, type TraceEvent } from "../../events/event.ts";
import { importDetail } from "../../trace/imported/imported.ts";
import { freeNodeId } from "../../trace/imported/node-ids.ts";
import { Delays, noiseMs, noteShifts } from "./clock-offsets.ts";
import type { FileLocation, Problems } from "./problems.ts";

/** An event as it was read. Its node may have any name, and `at` is NaN when the file gives no time. */
export type Draft = Mutable<TraceEvent> & {
  readonly place: FileLocation;
  /** Its number in the session from which it was exported. */
  readonly id?: number;
};

/** The causal index needs events × nodes numbers. */
export const nodesMax = 256;
/** The distance of an event from its causes, when no event has a time. */
const stepMs = 10;
/** In a recording of real processes, a receive may be slightly earlier than its send. */
const jitterMs = 2;

export function settle(drafts: readonly Draft[], problems: Problems): TraceEvent[] {
  findLookAlikes(drafts, problems);
  rename(drafts);
  const lanes = [...Map.groupBy(drafts, ({ node }) => node).values()].map((lane) =>
    inProgramOrder(lane, problems),
  );
  if (lanes.length > nodesMax) {
    const { name } = drafts[0]!.place.file;
    throw badInput(
      `${name} names ${lanes.length} nodes, and a recording can have at most ${nodesMax}: import a part of it.`,
    );
  }
  checkMessages(lanes.flat(), problems);
  const ordered = causeFirst(lanes, (receive) => {
    problems.add(
      receive.place,
      "the event would be its own cause, so the message that it receives was left out",
    );
    makeLocal(receive);
  });
  const wasExported = ordered.every(({ id }) => id !== undefined);
  if (!wasExported) shiftLanes(ordered, problems);
  setTimes(ordered, wasExported ? jitterMs : 0, problems);
  ordered.sort(wasExported ? (a, b) => a.id! - b.id! : (a, b) => a.at - b.at);
  return ordered.map(({ place: _place, id: _id, ...event }) => event);
}

/** A name that is spelled in two ways splits a lane, and its events then seem concurrent. */
function findLookAlikes(drafts: readonly Draft[], problems: Problems): void {
  const seen = new Set<string>();
  for (const [node, [first]] of Map.groupBy(drafts, ({ node }) => node)) {
    const plain = node.normalize("NFKC").toLowerCase().trim().replace(/\.$/, "");
    if (seen.has(plain))
      problems.add(first!.place, "the node has almost the same name as another, but gets a lane of its own");
    seen.add(plain);
  }
}

/** Makes node ids of names that are not valid ones. The name stays in the detail `host`. */
function rename(drafts: readonly Draft[]): void {
  const isLabForeign = drafts.some(({ node, op }) => node === labLane && op !== "lab");
  const taken = new Set<string>(drafts.map(({ node }) => node)).add(labLane);
  const ids = new Map<string, NodeId>();
  const isFit = (name: string) => isNodeId(name) && !(isLabForeign && name === labLane);
  const idOf = (name: string): NodeId => {
    if (isFit(name)) return asNodeId(name);
    if (!ids.has(name)) {
      const id = freeNodeId(name, taken, ids.size + 1);
      taken.add(id);
      ids.set(name, id);
    }
    return ids.get(name)!;
  };
  for (const draft of drafts) {
    const { node, peer, clock, detail } = draft;
    if (peer !== undefined) draft.peer = idOf(peer);
    if (clock !== null && !Object.keys(clock).every(isFit))
      draft.clock = Object.fromEntries(Object.entries(clock).map(([name, count]) => [idOf(name), count]));
    if (!isFit(node)) [draft.node, draft.detail] = [idOf(node), { ...detail, host: node }];
  }
}

function inProgramOrder(lane: Draft[], problems: Problems): Draft[] {
  lane.sort((a, b) => a.life - b.life || a.seq - b.seq);
  return lane.filter(({ life, seq, place }, index) => {
    const before = lane[index - 1];
    const step = before?.life === life ? seq - before.seq : 1;
    if (step === 0)
      problems.add(place, "the event has the same node, life and seq as another and was left out");
    if (step > 1) problems.add(place, "events of the node are missing before this one");
    return step > 0;
  });
}

function makeLocal(draft: Draft): void {
  draft.type = "local";
  delete draft.message;
  delete draft.peer;
}

/** Finds messages without exactly one send, and names the peers where the file does not. */
function checkMessages(drafts: readonly Draft[], problems: Problems): void {
  const sends = new Map<string | undefined, Draft>();
  for (const draft of drafts.filter(({ type }) => type !== "local")) {
    if (draft.message === undefined || (draft.type === "send" && sends.has(draft.message))) {
      problems.add(draft.place, "the message has no id of its own, so the event is shown without it");
      makeLocal(draft);
    } else if (draft.type === "send") sends.set(draft.message, draft);
  }
  for (const receive of drafts.filter(({ type }) => type === "receive")) {
    const send = sends.get(receive.message);
    if (send === undefined) problems.add(receive.place, "the send of this message is missing");
    else if (send.id === undefined) [send.peer, receive.peer] = [send.peer ?? receive.node, send.node];
  }
}

/** Moves each lane whose clock is wrong as a whole. Among equals, the lane that sends first is right. */
function shiftLanes(ordered: readonly Draft[], problems: Problems): void {
  const lanes = Map.groupBy(ordered, ({ node }) => node);
  const sends = new Map<string | undefined, Draft>();
  for (const draft of ordered) if (draft.type === "send") sends.set(draft.message, draft);
  const senders = new Set(sends.values().map(({ node }) => node));
  const delays = new Delays([...senders.union(lanes)]);
  for (const { type, message, node, at } of ordered) {
    const send = type === "receive" ? sends.get(message) : undefined;
    if (send !== undefined) delays.add(send.node, node, at - send.at);
  }
  const shifted = [...delays.shifts()].map(([node, shiftMs]) => {
    const lane = lanes.get(node)!;
    for (const draft of lane) if (!Number.isNaN(draft.at)) move(draft, Math.max(0, draft.at + shiftMs));
    const { detail, place } = lane[0]!;
    return { name: text(detail?.[importDetail.host]) ?? node, shiftMs, place };
  });
  noteShifts(shifted, problems);
}

function move(draft: Draft, at: number): void {
  draft.detail = { [importDetail.writtenAt]: draft.at, ...draft.detail };
  draft.at = at;
}

/** An event that is still earlier than one of its causes moves forward by itself: its clock has drifted or jumped. */
function setTimes(ordered: readonly Draft[], toleranceMs: number, problems: Problems): void {
  const start = ordered.find(({ at }) => !Number.isNaN(at))?.at;
  const lanes = new Map<NodeId, number>();
  const sent = new Map<string | undefined, number>();
  for (const draft of ordered) {
    const { node, type, message, at } = draft;
    const send = type === "receive" ? sent.get(message) : undefined;
    const least = Math.max(lanes.get(node) ?? -Infinity, send ?? -Infinity);
    if (Number.isNaN(at)) {
      draft.detail = { ...draft.detail, [importDetail.untimed]: true };
      if (start === undefined) draft.at = Math.max(0, least + stepMs);
      else draft.at = least === -Infinity ? start : least;
    } else if (at < least - toleranceMs - noiseMs) {
      problems.add(
        draft.place,
        "the event has an earlier time than its cause, which no constant offset of a clock explains, so this event alone was moved forward",
      );
      move(draft, least);
    } else if (at < least - toleranceMs) draft.at = least;
    if (type !== "lost") lanes.set(node, draft.at);
    if (type === "send") sent.set(message, draft.at);
  }
}
