/**
 * The stale reads of recordings whose responses lack their context: no replica that answered had a write which was
 * acknowledged before the read began. It finds fewer than ./stale-reads.ts, so its count is the least that there are.
 */
import type { RecordedEvent } from "../../../../events/event.ts";
import { type Copies, isAmong, type KeyState, type Write } from "../../../../trace/outline/copies.ts";
import type { Parts, Watcher } from "../../../../trace/outline/kind.ts";
import { isStrongAsked, valueAsked, valuesRead } from "../../../../trace/keys/requests.ts";
import { leftAt } from "../../../../trace/clients/requests.ts";
import { fieldOf } from "../../../../events/typed.ts";

interface Read {
  readonly asked: RecordedEvent;
  readonly began: KeyState;
  /** The key when each node read its copy, if it had changed by then. */
  readonly later?: ReadonlyMap<string, KeyState>;
}

const heldBy = ({ copies }: KeyState, node: string): string[] =>
  copies.flatMap((copy) => (copy.node === node ? copy.versions : []));

function hasAnsweredWith({ began, later }: Read, node: string, write: Write): boolean {
  const state = later?.get(node) ?? began;
  const followed = state.writes.find(({ asked }) => asked === write.asked);
  if (state.copies.some((copy) => copy.node === node && isAmong(followed ?? write, copy.versions)))
    return true;
  // It was replaced meanwhile, so any new version may stand for it.
  return followed === undefined && heldBy(state, node).join() !== heldBy(began, node).join();
}

/** A lost write has its own row. A read that finds a newer value is not stale for lacking it. */
function isLostAndOutdated(
  { began, later }: Read,
  node: string,
  { gone, asked }: Write,
  copies: Copies,
): boolean {
  const isNewer = (version: string) => (copies.writtenAt(asked.key!, version) ?? -Infinity) > asked.at;
  return gone !== undefined && heldBy(later?.get(node) ?? began, node).some(isNewer);
}

function missedBy(read: Read, reply: RecordedEvent, copies: Copies): Write | undefined {
  const now = copies.of(reply.key!);
  const answered = fieldOf(reply, "answered") ?? [];
  return read.began.writes.findLast((write) => {
    if (!write.acknowledged || write.isDiscarded || answered.length === 0) return false;
    if (leftAt(write.acknowledged) > read.asked.at) return false;
    if (answered.some((node) => hasAnsweredWith(read, node, write))) return false;
    if (answered.some((node) => isLostAndOutdated(read, node, write, copies))) return false;
    if (now.writes.some(({ asked, isDiscarded }) => asked === write.asked && isDiscarded)) return false;
    const [values = [], value] = [valuesRead(reply), valueAsked(write.asked)];
    return value === null ? values.length > 0 : !values.includes(value);
  });
}

export function inferredStaleReadWatcher({ journal, requests, findings }: Parts, copies: Copies): Watcher {
  const reads = journal.table<string, Read>();
  return {
    take(event) {
      const { op, name, type, node, key, request } = event;
      if (op !== "get" || key === undefined || request === undefined) return;
      if (name === "request") {
        if (!isStrongAsked(event)) reads.set(request, { asked: event, began: copies.of(key) });
      } else if (name === "reply") {
        const [read, known] = [reads.delete(request), requests.of(event)];
        if (read === undefined || known?.status !== "ok" || fieldOf(event, "context") !== undefined) return;
        findings.limit("stale read", known.at);
        const missed = missedBy(read, event, copies);
        if (missed !== undefined) findings.staleRead(known, event, missed.asked);
      } else if (type === "send" ? name === "READ" || name === "READ_REPLY" : name === "FORWARD") {
        const [read, state] = [reads.get(request), copies.of(key)];
        if (read !== undefined && state !== read.began)
          reads.set(request, { ...read, later: new Map(read.later).set(node, state) });
      }
    },
    pass: () => reads.deleteIf(({ asked }) => requests.of(asked) === undefined),
  };
}
