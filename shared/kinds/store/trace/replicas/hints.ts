/** What has become of each hint of a key. The message HINTS does not name its keys, so its arrival tells nothing. */
import type { Key, NodeId } from "../../../../ids.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { type EventLog, timeOrder } from "../../../../trace/event-log.ts";
import { isSeen } from "./contexts.ts";
import type { Hinted, KeyPast } from "./key-history.ts";
import { ledgerOf } from "./ledger.ts";

/** A hint, from its first write until its holder drops it. Later writes of the key are merged into it. */
interface HintLife {
  readonly holder: NodeId;
  readonly target: NodeId;
  /** Its versions in the end. */
  readonly dots: readonly string[];
  /** The events that have stored it. */
  readonly kept: readonly RecordedEvent[];
  /** Where the target has stored it, or else where the holder has got the target's acknowledgement. */
  readonly handoff: RecordedEvent | undefined;
}

/** The acknowledgement may be lost, or find the holder down. The target has the hint all the same. */
function arrivalOf(eventLog: EventLog, key: Key, past: KeyPast, hint: Hinted): RecordedEvent | undefined {
  return ledgerOf(eventLog)
    .mendsBetween(hint.event.at, Infinity)
    .filter((change) => change.by === "hint" && change.key === key && change.from === hint.holder)
    .map(({ event }) => event)
    .filter((event) => event.node === hint.target && timeOrder(hint.event, event) < 0)
    .find((event) => hint.dots.every((dot) => isSeen(dot, past.holdingAt(event).context)));
}

/** `past`: that of the key over the whole history. The hints of one holder for one target are in the order of time. */
export function hintLives(eventLog: EventLog, key: Key, past: KeyPast): HintLife[] {
  const lives: HintLife[] = [];
  for (const changes of Map.groupBy(past.hinted, ({ holder, target }) => `${holder}>${target}`).values()) {
    let kept: RecordedEvent[] = [];
    for (const [index, change] of changes.entries()) {
      const { holder, target, dots, event } = change;
      if (dots.length === 0) continue;
      kept.push(event);
      const next = changes[index + 1];
      if (next !== undefined && next.dots.length > 0) continue;
      const acknowledged = next?.event.name === "hints-delivered" ? next.event : undefined;
      const arrival = arrivalOf(eventLog, key, past, change);
      const isOwn = arrival !== undefined && (next === undefined || timeOrder(arrival, next.event) < 0);
      lives.push({ holder, target, dots, kept, handoff: isOwn ? arrival : acknowledged });
      kept = [];
    }
  }
  return lives;
}
