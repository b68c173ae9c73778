/**
 * Sends only the new marks of a busy key. A put with an Idempotency-Key carries the key's state in up to three kinds of
 * message, and the marks are nearly all of it.
 *
 * Both ends of a connection keep the last marks of a few keys, in numbered slots. The sender alone chooses the slot, and
 * either fills it or sends a delta for it. So the receiver has no rule that could differ from the sender's.
 */
import type { Dot, KeyState } from "../../../../shared/clock/dotted.ts";
import { applyMarkDelta, markDelta, type Marks, wholeMarksMax } from "../../../../shared/clock/mark-delta.ts";
import type { Key } from "../../../../shared/ids.ts";
import type { MessageBody } from "../../../../shared/kinds/store/replica/types.ts";
import type { MessageDeltas, Recode } from "../../../worker/peers/deltas.ts";
import { FrameError } from "../../../worker/peers/frames.ts";

/** A full slot takes about 400 kB. More slots need a new `format`. */
const slotsMax = 16;

interface SentState extends KeyState {
  readonly slot?: number;
  /** Present in a delta, whose `marks` are the added ones. */
  readonly removed?: readonly Dot[];
}

function writer(): Recode {
  /** The key that was sent last is at the end. */
  const sent = new Map<Key, { readonly slot: number; readonly marks: Marks }>();
  const freeSlot = (): number => {
    if (sent.size < slotsMax) return sent.size;
    const [oldest, { slot }] = sent.entries().next().value!;
    sent.delete(oldest);
    return slot;
  };
  return ofStates((state, key) => {
    const { marks } = state;
    if (marks === undefined || marks.length <= wholeMarksMax) return state;
    const before = sent.get(key);
    const slot = before?.slot ?? freeSlot();
    sent.delete(key);
    sent.set(key, { slot, marks });
    const delta = before === undefined ? null : markDelta(before.marks, marks);
    return delta === null
      ? { ...state, slot }
      : { ...state, slot, marks: delta.added, removed: delta.removed };
  });
}

function reader(): Recode {
  const slots = new Map<number, Marks>();
  return ofStates((sent) => {
    if (sent.slot === undefined) return sent;
    const { slot, removed, marks: added = [], ...state } = sent;
    const before = slots.get(slot);
    if (before === undefined && (removed !== undefined || slots.size >= slotsMax))
      throw new FrameError("malformed", `A message refers to the unknown slot ${slot}.`);
    const marks = removed === undefined ? added : applyMarkDelta(before!, { removed, added });
    slots.set(slot, marks);
    return { ...state, marks };
  });
}

/** Changes the state in the messages of a request. */
function ofStates(change: (state: SentState, key: Key) => SentState): Recode {
  return (tagged) => {
    const body = tagged as MessageBody;
    if (body.kind === "REPLICATE" || body.kind === "READ_REPLY") {
      const state = change(body.state, body.key);
      return state === body.state ? body : { ...body, state };
    }
    if (body.kind !== "FORWARD_REPLY" || !body.outcome.ok) return body;
    const { result } = body.outcome;
    const state = change(result.state, body.key);
    return state === result.state
      ? body
      : { ...body, outcome: { ...body.outcome, result: { ...result, state } } };
  };
}

export const deltas: MessageDeltas = { format: 1, writer, reader };
