/**
 * Describes messages for the trace: the operation to which a message belongs, and the details that shared/kinds/store/trace/names
 * promises.
 */
import type { Mutable } from "../../../mutable.ts";
import type { Claim } from "../membership/types.ts";
import { isTracedWhole, tracedValue } from "../../../events/traced-value.ts";
import type { AntiEntropyMessage } from "../replication/anti-entropy/messages.ts";
import type { OperationOutcome } from "../replication/types.ts";
import type { TopologyRecord } from "../replication/rebalance/records.ts";
import type { Detail, Json } from "../../../events/event.ts";
import { valuesShown } from "../replication/shown.ts";
import { aboutStrongMessage, strongMessageDetail } from "../strong/describe.ts";
import { isStrongMessage } from "../strong/types.ts";
import type { About } from "../../../node/types.ts";
import { internal } from "../../../node/outbox.ts";
import type { MessageBody, ReplicaConfig, Restored } from "./types.ts";

export const aboutMembership: About = { op: "membership" };

/** The subject of a message: a key and a client's request, or the cluster itself. */
export function aboutMessage(body: MessageBody): About {
  switch (body.kind) {
    case "PING":
    case "ACK":
    case "GOSSIP":
      return aboutMembership;
    case "FORWARD":
      return { op: body.request.op, key: body.request.key, request: body.request.id };
    case "FORWARD_REPLY":
    case "REPLICATE":
    case "REPLICATE_ACK":
    case "STALE":
      return { op: body.op, key: body.key, request: body.request };
    case "READ":
    case "READ_REPLY":
      return { op: "get", key: body.key, request: body.request };
    case "HANDOVER":
    case "HANDOVER_ACK":
    case "HANDOVER_DONE":
    case "HANDOVER_DONE_ACK":
    case "HINTS":
    case "HINTS_ACK":
    case "REAP_ASK":
    case "REAP_ANSWER":
    case "REAP":
    case "PRUNE_ASK":
    case "PRUNE_ANSWER":
    case "PRUNE":
    case "CATCH_UP":
    case "COMPARE":
    case "COMPARED":
    case "COMPARE_KEYS":
    case "COMPARED_KEYS":
    case "REPAIR":
    case "REPAIRED":
    case "DECLINE":
    case "OFFER":
    case "WANTED":
    case "PART_ASK":
    case "PART_REPLY":
    case "TELL":
    case "BROADCAST":
    case "ORDER":
      return internal;
    default:
      return isStrongMessage(body) ? aboutStrongMessage(body) : aboutMembership;
  }
}

/** The detail of a "send" event. */
export function sentDetail(body: MessageBody): Detail | undefined {
  if (body.kind === "TELL" || body.kind === "BROADCAST") return { text: body.text, ...body.stamp };
  return messageDetail(body);
}

/** The detail of a "receive" event. For a TELL, it needs the stamp of the receipt, which is not in the message. */
export function receivedDetail(body: Exclude<MessageBody, { kind: "TELL" }>): Detail | undefined {
  if (body.kind !== "BROADCAST") return messageDetail(body);
  const { text, order, origin, number } = body;
  return { text, order, origin, number };
}

/** Most hashes and keys in one event. A step with more says how many are left out. */
const listedMax = 1_024;
const shortHash = (hash: string) => hash.slice(0, 8);

/**
 * The details of messages that compare Merkle trees. They are enough to draw both trees and the way through them, live
 * or from a recording. See storeMessages in ../trace/names.ts.
 */
function exchangeDetail(body: AntiEntropyMessage): Detail {
  const { exchange, step, bytes } = body;
  const common = { exchange, step, bytes };
  switch (body.kind) {
    case "COMPARE": {
      const { level, range, nodes } = body;
      const asked = named(nodes.map(([name, hash]) => [name, shortHash(hash)]));
      return { ...common, level, range, asked, ...more(nodes) };
    }
    case "COMPARED": {
      const { level, range } = body;
      const differ = named(body.differ.map(([name, hash]) => [name, shortHash(hash)]));
      const leaves = listed(body.differ.filter(([, , isLeaf]) => isLeaf).map(([name]) => name));
      return { ...common, level, range, differ, leaves, ...more(body.differ) };
    }
    case "COMPARE_KEYS": {
      const { range, prefixes, again } = body;
      const keys = named(body.keys.map(([key, digest]) => [key, shortHash(digest)]));
      return { ...common, range, prefixes, keys, again, ...more(body.keys) };
    }
    case "COMPARED_KEYS": {
      const { range } = body;
      const differ = named(body.differ.map(([key, asked, own]) => [key, [shortHash(asked), shortHash(own)]]));
      return { ...common, range, differ, ...more(body.differ) };
    }
    case "DECLINE":
      return { ...common, reason: body.reason };
    case "REPAIR":
    case "REPAIRED":
      return { ...common, keys: listed(body.items.map(([key]) => key)) };
    case "OFFER":
      return { ...common, keys: listed(body.keys.map(([key]) => key)) };
    case "WANTED":
      return { ...common, keys: listed(body.keys) };
  }
}

const listed = <Item>(items: readonly Item[]) => items.slice(0, listedMax);
const more = ({ length }: readonly unknown[]) => (length > listedMax ? { more: length - listedMax } : {});
/** An object without a prototype, because a key may be any text, even "__proto__". */
const named = (items: readonly (readonly [string, Json])[]): Json => Object.fromEntries(listed(items));

/** The details of messages for rumours, hints and comparisons. */
function messageDetail(body: MessageBody): Detail | undefined {
  switch (body.kind) {
    case "PING":
    case "ACK":
    case "PING_REQ":
    case "NACK":
    case "GOSSIP":
      return body.rumours.length === 0 ? undefined : { rumours: body.rumours.map(describeClaim) };
    case "JOIN":
    case "JOIN_REPLY":
      return { members: body.members.map(describeClaim) };
    case "TOPOLOGY":
      return { epoch: body.epoch, records: body.records.map(describeRecord) };
    case "ORDER":
      return { origin: body.origin, number: body.number, position: body.position };
    case "REPLICATE":
    case "REPLICATE_ACK":
      return body.hintFor === undefined ? undefined : { hintFor: body.hintFor };
    case "COMPARE":
    case "COMPARED":
    case "COMPARE_KEYS":
    case "COMPARED_KEYS":
    case "REPAIR":
    case "REPAIRED":
    case "DECLINE":
    case "OFFER":
    case "WANTED":
      return exchangeDetail(body);
    case "REAP_ASK":
    case "REAP":
    case "PRUNE_ASK":
    case "PRUNE":
    case "CATCH_UP":
      return { keys: body.items.map(([key]) => key) };
    case "REAP_ANSWER":
    case "PRUNE_ANSWER":
      return { keys: body.agreed };
    case "READ":
    case "READ_REPLY":
      return body.insteadOf === undefined ? undefined : { insteadOf: body.insteadOf };
    default:
      return isStrongMessage(body) ? strongMessageDetail(body) : undefined;
  }
}

const describeRecord = ({ node, phase, version }: TopologyRecord) => `${node} ${phase} ${version}`;
const describeClaim = ({ node, status, incarnation }: Claim) => `${node} ${status} ${incarnation}`;

export function replyDetail(outcome: OperationOutcome): Detail {
  if (!outcome.ok) return { ok: false, error: outcome.error.code, answered: outcome.error.successful };
  const { op, hash, successful: answered, raft } = outcome.result;
  const values = valuesShown(outcome.result);
  const detail: Mutable<Detail> = { ok: true, siblings: values.length, hash, answered };
  if (op === "get") detail[values.every(isTracedWhole) ? "values" : "digests"] = values.map(tracedValue);
  return raft === undefined ? detail : { ...detail, ...raft };
}

/** The detail of a "start" event. A clock is "lost" when there was an earlier life but its clock is missing. */
export function startDetail(config: ReplicaConfig, restored: Restored, keys: number): Detail {
  const isFirstLife = keys === 0 && restored.logIndex === 0 && restored.incarnation === 0;
  return {
    address: config.address,
    clock: restored.clock !== null ? "restored" : isFirstLife ? "new" : "lost",
    keys,
    clockStore: config.clockStore ?? "memory",
  };
}
