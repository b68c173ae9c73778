/** What lay between a write and the read that missed it: faults, held bytes, and a change of the leader. */
import type { NodeId } from "../../../ids.ts";
import { oncePer } from "../../../memoise.ts";
import { type Band, bands } from "../../../trace/bands.ts";
import { faultOn } from "../../../explain/causes/undelivered.ts";
import { ClaimChecker } from "../../../explain/claims/checker.ts";
import { operationOf } from "../../../trace/clients.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import { blindnessOf, isHeartbeat } from "../../../trace/outside.ts";
import { heldBy } from "./held.ts";
import type { Write } from "./missed.ts";
import { chainOf } from "./reach.ts";
import { roleSpans, type RoleSpan } from "./roles.ts";
import { partNameIn, serverOf } from "./session.ts";
import type { Proof, ProofStep } from "../../../trace/proof.ts";

export interface Between {
  /** The nodes that have served the write and the read. */
  readonly writer: NodeId;
  readonly reader: NodeId;
  /** The fault that kept the write at its node, and the end of that node's process. */
  readonly faults: readonly Band[];
  /** The first bytes that the writer sent into that fault after the write began. */
  readonly held: RecordedEvent | undefined;
  /** True when it is certain that nothing from the writer reached the reader in time. */
  readonly isOutOfReach: boolean;
  /** The nodes of which it is certain that nothing from the writer had reached them when it acknowledged. */
  readonly lacking: readonly NodeId[];
  /** Another node that led later, and that nothing from the writer had reached when it took the lead. */
  readonly successor: RoleSpan | undefined;
}

const checkers = oncePer<EventLog, { version?: number; checker?: ClaimChecker }>(() => ({}));

function checkerOf(eventLog: EventLog): ClaimChecker {
  const kept = checkers(eventLog);
  if (kept.version !== eventLog.version)
    kept.checker = new ClaimChecker([...new Set([...eventLog.lasting, ...eventLog.all])]);
  kept.version = eventLog.version;
  return kept.checker!;
}

/** A fault that begins later than this after the reply has not stopped the write. */
const lateMs = 1_000;

export function betweenOf(eventLog: EventLog, { asked, reply = asked }: Write, read: RecordedEvent): Between {
  const [writer, reader] = [serverOf(eventLog, asked), serverOf(eventLog, read)];
  // The labels of the picture rest on this, so the checker of claims must agree.
  const isUnreached = (node: NodeId, { at, id }: RecordedEvent) =>
    blindnessOf(eventLog, asked.at, at) === null &&
    chainOf(eventLog, { node: writer, at: asked.at }, { node, at }) === null &&
    checkerOf(eventLog).refute({ kind: "unreached", cause: asked.id, effect: id, from: writer, to: node }) ===
      null;
  const leaders = roleSpans(eventLog).filter(
    ({ isLeader, part, from }) => isLeader && part === partNameIn(eventLog, writer) && from <= read.at,
  );
  const own = leaders.findLast(({ node, from }) => node === writer && from <= reply.at);
  const next = leaders.find(
    ({ node, from, to }) => node !== writer && from > (own?.from ?? Infinity) && (to ?? Infinity) > asked.at,
  );
  const successor = next !== undefined && isUnreached(next.node, next.event) ? next : undefined;
  const isOutOfReach = isUnreached(reader, read);
  const receiver = isOutOfReach ? reader : (successor?.node ?? reader);
  const way = { sender: writer, receiver, from: asked.at, to: Math.min(read.at, reply.at + lateMs) };
  const fault = receiver === writer ? undefined : faultOn(eventLog, way);
  const until = isOutOfReach ? reply.at : Math.min(read.at, Math.max(successor?.from ?? Infinity, reply.at));
  const end = bands(eventLog).find(
    (band) => band.kind === "down" && band.node === writer && asked.at <= band.from && band.from <= until,
  );
  const waiting = (fault === undefined ? [] : heldBy(eventLog, fault, read.at)).filter(
    ({ node, peer, at }) => node === writer && peer === receiver && at >= asked.at,
  );
  const held = waiting.find((send) => !isHeartbeat(send) && send.at <= reply.at + lateMs);
  const lacking = eventLog.lanes.filter((node) => isUnreached(node, reply));
  const faults = [fault ?? [], end ?? []].flat();
  return { writer, reader, faults, held, isOutOfReach, lacking, successor };
}

export type ProofOperation = Write & Pick<ProofStep, "role" | "label">;

/** The operations that a proof names, in the order in which they began. */
export function operationsIn(eventLog: EventLog, { steps }: Proof): ProofOperation[] {
  const all = steps.flatMap(({ event: id, role, label }): ProofOperation[] => {
    const event = eventLog.event(id);
    const { asked, reply } = event?.request === undefined ? {} : operationOf(eventLog, event);
    return asked === undefined ? [] : [{ asked, reply, role, label }];
  });
  return [...new Map(all.map((each) => [each.asked, each])).values()].sort((a, b) =>
    timeOrder(a.asked, b.asked),
  );
}

/** The first write of a proof that provably had no way on, or else its first one. That may have begun before the fault. */
export const tellingWrite = (
  eventLog: EventLog,
  writes: readonly Write[],
  read: RecordedEvent,
): Write | undefined =>
  writes.find((write) => {
    const { isOutOfReach, successor } = betweenOf(eventLog, write, read);
    return isOutOfReach || successor !== undefined;
  }) ?? writes[0];
