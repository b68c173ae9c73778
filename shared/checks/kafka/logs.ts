/** The logs as the answers of sends and polls show them, and the anomalies of single messages. */
import { asSentence } from "../../text/phrases.ts";
import { blamed, blamedBoth, processName } from "../describe.ts";
import type { Tick } from "../in-time.ts";
import { placeOf } from "../models/model.ts";
import type { Anomaly, AnomalyKind, History, Operation, Refutation } from "../types.ts";
import { canonical, identityOf, inShort } from "../value.ts";
import {
  acknowledgementOf,
  byOffset,
  isAnsweredPoll,
  type Offset,
  type Placed,
  polledBy,
  sendOf,
} from "./operations.ts";

/** A message at its offset. */
export interface Entry extends Placed {
  readonly key: string;
  /** The first operation whose answer has it there. */
  readonly shownBy: Operation;
  /** The send that was acknowledged with this offset, or else any send of the message. */
  send: Operation | undefined;
  isAcknowledged: boolean;
  /** Of the polls that have it, the one that returned first. */
  poll: Operation | undefined;
}

interface Log {
  readonly sends: Map<number | string, Operation[]>;
  readonly entries: Map<Offset, Entry>;
  /** The entries in the order of their offsets. */
  ordered: readonly Entry[];
}

export type Logs = ReadonlyMap<string, Log>;

export const named = (operation: Operation): string =>
  `the ${operation.f} of ${processName(operation.process)} (${placeOf(operation)})`;

export const located = ({ key, offset, message }: Placed & { readonly key: string }): string =>
  `${inShort(message)} at offset ${offset} of key ${key}`;

export const whoShowed = (entry: Entry, by = entry.shownBy): string =>
  asSentence(`${named(by)} ${by.f === "send" ? "was acknowledged with" : "returned"} ${located(entry)}`);

export const anomalyAt = (kind: AnomalyKind, entry: Entry, saw: Operation, wrote = entry.send): Anomaly => ({
  kind,
  key: entry.key,
  value: entry.message,
  offset: Number(entry.offset),
  saw: saw.id,
  ...(wrote && { wrote: wrote.id }),
});

/** Returns the anomaly instead when two answers have different messages at one offset. */
export function logsOf(history: History, tick: Tick): Logs | Refutation {
  const logs = new Map<string, Log>();
  const logOf = (key: string) => {
    if (!logs.has(key)) logs.set(key, { sends: new Map(), entries: new Map(), ordered: [] });
    return logs.get(key)!;
  };
  const place = (key: string, { offset, message }: Placed, by: Operation): Refutation | null => {
    tick();
    const { entries, sends } = logOf(key);
    const name = identityOf(message);
    const entry = entries.get(offset);
    if (entry !== undefined && identityOf(entry.message) === name) {
      record(entry, by);
      return null;
    }
    const tries = sends.get(name) ?? [];
    const send = tries.find(({ outcome }) => outcome !== "fail") ?? tries[0];
    const added = {
      key,
      offset,
      message,
      shownBy: by,
      send,
      isAcknowledged: false,
      poll: undefined,
    };
    if (entry !== undefined) return conflict(entry, added);
    record(added, by);
    entries.set(offset, added);
    return null;
  };
  for (const send of history.filter(({ f }) => f === "send")) {
    const { key, message, offset } = sendOf(send);
    const { sends } = logOf(key);
    if (!sends.has(identityOf(message))) sends.set(identityOf(message), []);
    sends.get(identityOf(message))!.push(send);
    const found = offset === null ? null : place(key, { offset, message }, send);
    if (found !== null) return found;
  }
  for (const poll of history.filter(isAnsweredPoll)) {
    for (const [key, messages] of polledBy(poll)) {
      for (const placed of messages) {
        const found = place(key, placed, poll);
        if (found !== null) return found;
      }
    }
  }
  for (const log of logs.values())
    log.ordered = [...log.entries.values()].sort((a, b) => byOffset(a.offset, b.offset));
  return logs;
}

function record(entry: Entry, by: Operation): void {
  if (by.f === "send") {
    entry.send = by;
    entry.isAcknowledged = true;
  } else if (by.returned < (entry.poll?.returned ?? Infinity)) entry.poll = by;
}

function conflict(first: Entry, second: Entry): Refutation {
  const { key, offset } = first;
  return {
    summary: `Offset ${offset} of key ${key} holds two messages: ${inShort(first.message)} and ${inShort(second.message)}.`,
    proof: [first.shownBy, second.shownBy],
    why: [whoShowed(first), whoShowed(second), "An offset holds one message for ever."],
    anomaly: { ...anomalyAt("conflict", second, second.shownBy, first.shownBy), expected: first.message },
    blame: blamedBoth(
      second.shownBy,
      `has ${inShort(second.message)} at offset ${offset}, which also holds ${inShort(first.message)}`,
      first.shownBy,
    ),
  };
}

/** Finds a send that was acknowledged with another key or message. */
export function wrongAcknowledgementIn(history: History, tick: Tick): Refutation | null {
  for (const send of history) {
    tick();
    if (send.f !== "send" || send.outcome !== "ok") continue;
    const [{ key, message }, answer] = [sendOf(send), acknowledgementOf(send)];
    if (key === answer.key && canonical(message) === canonical(answer.message)) continue;
    return {
      summary: `A send of ${inShort(message)} to key ${key} was acknowledged with ${located(answer)}.`,
      proof: [send],
      why: [asSentence(`the answer to ${named(send)} does not have the key and the message of the request`)],
      anomaly: {
        kind: "unexpected",
        key: answer.key,
        value: answer.message,
        expected: message,
        saw: send.id,
      },
      blame: blamed(send, `was acknowledged with another message or key: ${located(answer)}`),
    };
  }
  return null;
}

/** Finds a message that is in a log more often than it had been sent. Maelstrom asks only for one that is there twice. */
export function surplusIn(logs: Logs, maelstromRules: boolean, tick: Tick): Refutation | null {
  for (const { ordered, sends } of logs.values()) {
    for (const [name, entries] of Map.groupBy(ordered, ({ message }) => identityOf(message))) {
      tick(entries.length);
      const tries = (sends.get(name) ?? []).filter(({ outcome }) => outcome !== "fail");
      const possible = maelstromRules ? Math.max(1, tries.length) : tries.length;
      if (possible === 0) return unsent(entries[0]!);
      if (entries.length <= possible) {
        const early = maelstromRules ? null : earlyAmong(entries, tries);
        if (early !== null) return early;
        continue;
      }
      const first = entries.find(({ isAcknowledged }) => isAcknowledged) ?? entries[0]!;
      const second = entries.findLast((entry) => entry !== first && !entry.isAcknowledged)!;
      return {
        summary: `Message ${inShort(first.message)} of key ${first.key} is doubled: it is at offsets ${first.offset} and ${second.offset}.`,
        proof: [first.send ?? first.shownBy, first.shownBy, second.shownBy],
        why: [
          whoShowed(first),
          whoShowed(second),
          `It was sent ${possible === 1 ? "once" : `only ${possible} times`}.`,
        ],
        anomaly: anomalyAt("doubled", second, second.shownBy, first.send),
        blame: blamedBoth(
          second.shownBy,
          `has ${inShort(first.message)} at offset ${second.offset}, but it is also at offset ${first.offset} and was sent ${possible === 1 ? "once" : `only ${possible} times`}`,
          first.shownBy,
        ),
      };
    }
  }
  return null;
}

/** For the entries of one message: each time that it shows at a new offset, one more of its sends must have begun. */
function earlyAmong(entries: readonly Entry[], sends: History): Refutation | null {
  const shownAt = ({ poll, send, isAcknowledged }: Entry) =>
    Math.min(poll?.returned ?? Infinity, isAcknowledged ? send!.returned : Infinity);
  const inOrder = entries.toSorted((a, b) => shownAt(a) - shownAt(b));
  const at = inOrder.findIndex((entry, index) => shownAt(entry) < sends[index]!.invoked);
  if (at < 0) return null;
  const entry = inOrder.slice(0, at + 1).findLast(({ poll }) => poll !== undefined)!;
  const [poll, send] = [entry.poll!, sends[at]!];
  return {
    summary: `A poll returned ${located(entry)} before its send began.`,
    proof: [poll, send],
    why: [whoShowed(entry, poll), asSentence(`${named(send)} began only after that`)],
    anomaly: anomalyAt("unexpected", entry, poll, send),
    blame: blamed(poll, `returned ${inShort(entry.message)} before its send began`, send),
  };
}

function unsent(entry: Entry): Refutation {
  const { send, shownBy, message, key } = entry;
  if (send !== undefined) {
    return {
      summary: `A poll returned ${located(entry)}, although its send failed.`,
      proof: [send, shownBy],
      why: [
        asSentence(`${named(send)} failed with an error which says that it had no effect`),
        whoShowed(entry),
      ],
      anomaly: anomalyAt("aborted", entry, shownBy),
      blame: blamedBoth(shownBy, `returned ${inShort(message)}, although its send failed`, send),
    };
  }
  return {
    summary: `A poll returned ${located(entry)}, which nobody sent.`,
    proof: [shownBy],
    why: [whoShowed(entry), `No operation sends ${inShort(message)} to key ${key}.`],
    anomaly: anomalyAt("unexpected", entry, shownBy),
    blame: blamed(shownBy, `returned ${located(entry)}, which nobody sent`),
  };
}
